#include "lab/report/local_paths.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <filesystem>

#include "lab/platform/system.hpp"
#include "lab/report/exports/markup.hpp"
#include "lab/scenario/program_name.hpp"

namespace lockstep {

std::string without_local_paths(std::string page, std::vector<std::string> files) {
  const auto replace = [&page](const std::string& path, const std::string& name) {
    boost::replace_all(page, markup::xml_escaped(path), markup::xml_escaped(name));
  };
  replace(program_name() + ' ', "lockstep ");
  // One path may be the end of a longer one.
  std::sort(files.begin(), files.end(), [](const auto& one, const auto& other) { return one.size() > other.size(); });
  for (const std::string& file : files) {
    const std::string name = std::filesystem::path(file).filename().string();
    if (name == file) continue;
    replace(platform::shell_word(file), platform::shell_word(name));
    replace(file, name);
  }
  return page;
}

}  // namespace lockstep
