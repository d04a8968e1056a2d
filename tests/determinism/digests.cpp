// digests FOLDER [--once]: "<scenario> <digest>" for every scenario file of a folder, in order of the names.
//
// Without --once, each is run twice in this process, and must be the same run both times. What builds of other
// compilers and optimisation levels print is compared by compilers_test.sh.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <string>
#include <vector>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/run.hpp"

int main(int count, char** arguments) {
  namespace fs = std::filesystem;
  const bool is_once = count == 3 && std::string(arguments[2]) == "--once";
  if ((count != 2 && !is_once) || !fs::is_directory(arguments[1])) {
    std::fprintf(stderr, "usage: digests FOLDER [--once]\n");
    return 2;
  }
  std::vector<std::string> files;
  for (const auto& entry : fs::recursive_directory_iterator(arguments[1]))
    if (entry.path().extension() == ".json" && entry.path().stem().extension() != ".schema")
      files.push_back(entry.path().string());
  std::sort(files.begin(), files.end());

  int status = 0;
  for (const std::string& file : files) {
    const lockstep::ReadResult read = lockstep::read_scenario_file(file);
    if (!read.scenario) {
      std::fprintf(stderr, "%s is no valid scenario\n", file.c_str());
      status = 1;
      continue;
    }
    const std::uint64_t digest = lockstep::run(*read.scenario).trace.digest();
    if (!is_once && lockstep::run(*read.scenario).trace.digest() != digest) {
      std::fprintf(stderr, "%s: two runs in one process differ\n", file.c_str());
      status = 1;
    }
    std::printf("%s %s\n", read.scenario->name.c_str(), lockstep::to_hex(digest).c_str());
  }
  return status;
}
