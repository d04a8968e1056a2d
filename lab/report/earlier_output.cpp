#include "lab/report/earlier_output.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <iostream>

#include "lab/input/file_reading.hpp"
#include "lab/input/problem.hpp"
#include "lab/platform/files.hpp"
#include "lab/platform/system.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

std::string checksum_of(std::string_view bytes) { return fmt::format("{:016x}", random::hash(bytes)); }

/// Empty without a state folder.
fs::path checksum_file_of(const std::string& path) {
  std::error_code error;
  const fs::path state = platform::state_folder();
  return state.empty() ? state : state / "outputs" / checksum_of(fs::canonical(path, error).string());
}

bool is_stored_file(const std::string& path) {
  std::error_code error;
  return fs::is_regular_file(path, error) && !platform::is_open_stream(path) && fs::file_size(path, error) > 0;
}

}  // namespace

void remember_output(const std::string& path, std::string_view content) {
  const fs::path file = checksum_file_of(path);
  if (file.empty() || !is_stored_file(path)) return;
  std::error_code error;
  fs::create_directories(file.parent_path(), error);
  std::ofstream(file) << checksum_of(content);
}

std::optional<std::string> back_up_unless_remembered(const std::string& path, std::string_view content) {
  if (!is_stored_file(path)) return std::nullopt;
  const std::string old = read_bytes(path).bytes;
  if (old == content || checksum_of(old) == read_bytes(checksum_file_of(path).string()).bytes) return std::nullopt;
  std::error_code error;
  std::string copy;
  for (int number = 1; copy.empty() || exists(fs::symlink_status(copy, error)); ++number)
    copy = fmt::format("{}.~{}~", path, number);
  if (!fs::copy_file(path, copy, error)) return "no copy of it can be kept: " + error.message();
  std::cerr << fmt::format("lockstep: {} may have had your own changes, so it is kept as {}\n", quote_path(path),
                           quote_path(copy));
  return std::nullopt;
}

}  // namespace lockstep
