// A damaged archive gives a problem, or the bytes that were packed.
#include "lab/teach/classroom/archive.hpp"

#include <unistd.h>
#include <zip.h>

#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace lockstep::grading {
namespace {

std::string zipped(const std::string& path, const char* name, const std::string& bytes) {
  zip_t* const zip = zip_open(path.c_str(), ZIP_CREATE | ZIP_TRUNCATE, nullptr);
  REQUIRE(zip_file_add(zip, name, zip_source_buffer(zip, bytes.data(), bytes.size(), 0), 0) == 0);
  REQUIRE(zip_close(zip) == 0);
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

}  // namespace

TEST_CASE("an archive in an archive, damaged at any byte, never gives another answer than was handed in") {
  const std::string path = std::filesystem::temp_directory_path() / ("lockstep-" + std::to_string(getpid()) + ".zip");
  const std::string answer = "function acquire() return nil end -- " + std::string(200, 'x');
  const std::string whole = zipped(path, "ada/hw.zip", zipped(path, "lock.lua", answer));
  REQUIRE(unpack(path, class_archive_limits, "").files.at(0).bytes == answer);
  CHECK_FALSE(unpack(path, {.entries = 10, .bytes = 20}, "").problem.empty());

  std::size_t refused = 0;
  for (std::size_t at = 0; at < whole.size(); ++at)
    for (const bool is_cut : {false, true}) {
      CAPTURE(at, is_cut);
      std::string damaged = whole.substr(0, is_cut ? at : whole.size());
      if (!is_cut) damaged[at] = static_cast<char>(~damaged[at]);
      std::ofstream(path, std::ios::binary) << damaged;
      const Unpacked unpacked = unpack(path, class_archive_limits, "");
      refused += unpacked.problem.empty() ? 0U : 1U;
      for (const HandedFile& file : unpacked.files)
        if (file.problem.empty() && file.path.ends_with("lock.lua")) CHECK(file.bytes == answer);
    }
  CHECK(refused >= whole.size() - 1);
  std::filesystem::remove(path);
}

}  // namespace lockstep::grading
