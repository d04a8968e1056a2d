#include "lab/sweep/report/program_version.hpp"


#include "lab/input/file_reading.hpp"
#include "sim/kernel/random.hpp"
#include "lab/sweep/report/source_fingerprint.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep {
namespace {

std::string added_file;

std::string hash_of_added_file() {
  if (added_file.empty()) return "";
  return "." + to_hex(random::hash(read_bytes(added_file).bytes));
}

}  // namespace

void add_file_to_program_version(std::string path) { added_file = std::move(path); }

std::string program_version() {
  static const std::string version = LOCKSTEP_VERSION "+" LOCKSTEP_SOURCES + hash_of_added_file();
  return version;
}

}  // namespace lockstep
