#include "lab/scenario/format/lessons.hpp"

#include <algorithm>
#include <filesystem>
#include <sstream>

#include "lab/input/file_reading.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

/// "Whose lock is it? (2-whose-lock)".
Topic topic_in(const std::string& line) {
  const std::size_t open = line.rfind(" ("), close = line.rfind(')');
  if (open == std::string::npos || close != line.size() - 1) return {.title = line};
  return {.title = line.substr(0, open), .folder = line.substr(open + 2, close - open - 2)};
}

Topic& topic_for(const std::string& folder, std::vector<Topic>& topics) {
  for (Topic& topic : topics)
    if (!topic.folder.empty() && topic.folder == folder) return topic;
  topics.push_back({.title = folder, .folder = folder});
  return topics.back();
}

}  // namespace

std::vector<Topic> topics_of(const std::string& folder) {
  std::vector<std::string> files = scenarios_below(folder).files;

  std::vector<Topic> topics;
  std::istringstream order(read_text((fs::path(folder) / "lessons.txt").string()).value_or(""));
  for (std::string line; std::getline(order, line);) {
    if (line.find_first_not_of(' ') == std::string::npos || line.front() == '#') continue;
    if (line.front() != ' ') {
      topics.push_back(topic_in(line));
      continue;
    }
    const std::string name = line.substr(line.find_first_not_of(' '));
    const auto story =
        std::find_if(files.begin(), files.end(), [&name](const std::string& file) { return stem_of(file) == name; });
    if (topics.empty() || story == files.end()) continue;
    topics.back().files.push_back(*story);
    files.erase(story);
  }
  for (const std::string& file : files)
    topic_for(fs::path(file).parent_path().filename().string(), topics).files.push_back(file);
  topics.erase(std::remove_if(topics.begin(), topics.end(), [](const Topic& topic) { return topic.files.empty(); }),
               topics.end());
  return topics;
}

}  // namespace lockstep
