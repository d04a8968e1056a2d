#include "lab/teach/classroom/handed_file.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <filesystem>

#include "lab/input/file_reading.hpp"
#include "lab/input/limits.hpp"
#include "lab/input/plain_text.hpp"

namespace lockstep::grading {

bool is_zip_name(const std::string& name) { return boost::iends_with(name, ".zip"); }

bool may_be_text(const std::string& name) {
  constexpr std::array<std::string_view, 20> others = {".pdf", ".doc", ".docx", ".odt", ".pages", ".pptx", ".xlsx",
                                                       ".png", ".jpg", ".jpeg", ".gif", ".heic",  ".svg",  ".mp4",
                                                       ".mov", ".rar", ".7z",   ".gz",  ".tgz",   ".tar"};
  return std::none_of(others.begin(), others.end(),
                      [&name](std::string_view extension) { return boost::iends_with(name, extension); });
}

std::string text_of(const HandedFile& file) {
  std::string bytes = file.bytes.value_or("");
  std::error_code error;
  if (!file.bytes && std::filesystem::is_regular_file(std::filesystem::symlink_status(file.path, error)) &&
      std::filesystem::file_size(file.path, error) <= limits::scenario_bytes)
    bytes = read_input(file.path).bytes;
  return boost::trim_copy(measuring::plain_text(bytes));
}

std::string name_below(const HandedFile& file, std::size_t skipped) {
  const auto first = file.place.begin() + static_cast<std::ptrdiff_t>(std::min(skipped, file.place.size() - 1));
  return fmt::format("{}", fmt::join(first, file.place.end(), "/"));
}

}  // namespace lockstep::grading
