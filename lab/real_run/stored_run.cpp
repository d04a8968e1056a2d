#include "lab/real_run/stored_run.hpp"

#include <filesystem>

#include "lab/input/file_reading.hpp"
#include "lab/scenario/format/reader.hpp"

namespace lockstep::real {

std::optional<StoredRun> read_stored_run(const std::string& path) {
  if (std::error_code error; !std::filesystem::is_regular_file(path, error)) return std::nullopt;
  const ReadValues values = read_values_of_file(path);
  if (values.json)
    return values.json->contains("application_failure") ? std::optional(run_of_saved_failure(*values.json, path))
                                                        : std::nullopt;
  std::string start = read_text(path, std::size_t{1} << 16).value_or("");
  std::erase(start, ' ');
  if (start.find("\"real\":true") == std::string::npos) return std::nullopt;
  return read_run_file(path);
}

}  // namespace lockstep::real
