#include "viz/shell/font_files.hpp"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <map>
#include <sstream>

namespace lockstep::viz {
namespace {

using PathsByStem = std::multimap<std::string, std::string>;

void add_files_below(const std::filesystem::path& folder, int depth, PathsByStem& files) {
  constexpr int depth_max = 5;  // links may form a cycle
  std::error_code error;
  std::vector<std::filesystem::directory_entry> entries;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
    entries.push_back(*at);
  std::sort(entries.begin(), entries.end());
  for (const auto& entry : entries) {
    if (entry.is_regular_file(error)) files.emplace(entry.path().stem(), entry.path());
    if (depth < depth_max && entry.is_directory(error)) add_files_below(entry.path(), depth + 1, files);
  }
}

std::string first_font(const PathsByStem& files, std::initializer_list<const char*> stems) {
  for (const char* stem : stems)
    for (auto [at, end] = files.equal_range(stem); at != end; ++at)
      if (is_font_file(at->second)) return at->second;
  return "";
}

}  // namespace

bool is_font_file(const std::string& path) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (error) return false;
  std::ifstream file(path, std::ios::binary);
  const auto tag_at = [&](std::uintmax_t offset) {
    std::string tag(4, '\0');
    file.seekg(static_cast<std::streamoff>(offset)).read(tag.data(), 4);
    return tag;
  };
  const auto number_at = [&](std::uintmax_t offset) {
    std::uintmax_t number = 0;
    for (const char byte : tag_at(offset)) number = number << 8U | static_cast<unsigned char>(byte);
    return number;
  };
  const std::uintmax_t start = tag_at(0) == "ttcf" ? number_at(12) : 0;  // of a collection, the first font
  if (number_at(start) != 0x10000 && tag_at(start) != "OTTO" && tag_at(start) != "true") return false;
  bool has_outlines = false;
  const std::uintmax_t tables = number_at(start + 4) >> 16U;
  for (std::uintmax_t table = 0; table < tables; ++table) {
    const std::uintmax_t record = start + 12 + (16 * table);  // tag, checksum, offset, length
    has_outlines = has_outlines || tag_at(record) == "glyf" || tag_at(record) == "CFF ";
    if (number_at(record + 8) + number_at(record + 12) > size || !file) return false;
  }
  return has_outlines;
}

std::vector<std::string> font_folders() {
  std::vector<std::string> folders = {"/usr/share/fonts", "/usr/local/share/fonts", "/Library/Fonts",
                                      "/System/Library/Fonts"};
  const auto add = [&](const char* variable, const char* below) {
    const char* const value = std::getenv(variable);
    std::istringstream list(value == nullptr ? "" : value);
    for (std::string folder; std::getline(list, folder, ':');)
      if (!folder.empty() && std::find(folders.begin(), folders.end(), folder + below) == folders.end())
        folders.push_back(folder + below);
  };
  for (const char* below : {"/.local/share/fonts", "/.fonts", "/Library/Fonts"}) add("HOME", below);
  for (const char* variable : {"XDG_DATA_HOME", "XDG_DATA_DIRS", "CONDA_PREFIX"}) add(variable, "/fonts");
  return folders;
}

FontFiles find_fonts(const std::string& preferred, const std::vector<std::string>& folders) {
  PathsByStem files;
  for (const std::string& folder : folders) add_files_below(folder, 0, files);
  FontFiles fonts{.text = first_font(files, {"Inter-Regular", "Roboto-Regular", "NotoSans-Regular", "NotoSans[wght]",
                                             "DejaVuSans", "LiberationSans-Regular", "Arial"}),
                  .strong = first_font(files, {"Inter-SemiBold", "Roboto-Medium", "NotoSans-Bold", "DejaVuSans-Bold",
                                               "LiberationSans-Bold", "Arial Bold"}),
                  .mono = first_font(files, {"JetBrainsMono-Regular", "DejaVuSansMono", "NotoSansMono-Regular",
                                             "NotoSansMono[wght]", "LiberationMono-Regular", "Menlo"}),
                  .signs = first_font(files, {"DejaVuSans", "Menlo"})};
  if (is_font_file(preferred)) fonts.text = fonts.strong = preferred;
  if (fonts.strong.empty()) fonts.strong = fonts.text;
  return fonts;
}

}  // namespace lockstep::viz
