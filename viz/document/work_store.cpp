#include "viz/document/work_store.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <set>
#include <sstream>
#include <utility>

#include "lab/platform/files.hpp"
#include "viz/document/disk.hpp"

namespace lockstep::viz {
namespace {

constexpr const char *drafts_folder = "/drafts", *former_drafts_file = "/drafts-v1.txt",
                     *recent_file = "/recent-v1.txt";

std::vector<std::string> stored_lines(const std::string& path) {
  std::vector<std::string> lines;
  std::istringstream input(bytes_of_file(path).value_or(""));
  for (std::string line; std::getline(input, line);)
    if (!line.empty()) lines.push_back(line);
  return lines;
}

bool lists_draft(const std::map<std::string, std::string>& files, const std::string& line) {
  return std::any_of(files.begin(), files.end(), [&line](const auto& file) { return file.second == line; });
}

}  // namespace

WorkStore::WorkStore(std::string folder) : folder_(std::move(folder)) {
  for (const std::string& line : stored_lines(folder_ + former_drafts_file))
    if (std::string file; !add(line, file).empty()) return;
  std::error_code error;
  std::filesystem::remove(folder_ + former_drafts_file, error);
}

std::string WorkStore::add(const std::string& line, std::string& file) const {
  std::error_code error;
  std::filesystem::create_directories(folder_ + drafts_folder, error);
  if (error) return error.message();
  const std::chrono::nanoseconds now = std::chrono::system_clock::now().time_since_epoch();
  file = unused_path(fmt::format("{}{}/{:020}-{}.draft", folder_, drafts_folder, now.count(), ::getpid()));
  return replace_file(file, line + '\n');
}

std::string WorkStore::store(const std::string& own, const std::deque<std::string>& earlier) {
  for (const std::string& line : earlier) {
    if (lists_draft(listed_, line)) continue;
    std::string file;
    if (std::string reason = add(line, file); !reason.empty()) return reason;
    listed_[file] = line;
  }
  std::error_code error;
  if (own != own_line_) {
    std::string file;
    if (std::string reason = own.empty() ? "" : add(own, file); !reason.empty()) return reason;
    std::filesystem::remove(std::exchange(own_file_, file), error);
    own_line_ = own;
  }
  std::erase_if(listed_, [&](const auto& file) {
    const bool is_given_up = std::find(earlier.begin(), earlier.end(), file.second) == earlier.end();
    if (is_given_up) std::filesystem::remove(file.first, error);
    return is_given_up;
  });
  return "";
}

void WorkStore::refresh(std::deque<std::string>& earlier) {
  std::set<std::string> files;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder_ + drafts_folder, error), end; !error && entry != end;
       entry.increment(error))
    if (entry->path().extension() == ".draft")
      files.insert(folder_ + drafts_folder + '/' + entry->path().filename().string());
  if (files.erase(own_file_) == 0) own_line_.clear();
  const std::map<std::string, std::string> before = std::exchange(listed_, {});
  for (const std::string& file : files) {
    if (const auto known = before.find(file); known != before.end()) {
      listed_.insert(*known);
    } else if (const std::vector<std::string> lines = stored_lines(file); !lines.empty()) {
      listed_[file] = lines.front();
      if (std::find(earlier.begin(), earlier.end(), lines.front()) == earlier.end()) earlier.push_back(lines.front());
    }
  }
  std::erase_if(earlier,
                [&](const std::string& line) { return lists_draft(before, line) && !lists_draft(listed_, line); });
}

std::map<std::string, std::string> WorkStore::draft_times() const {
  std::map<std::string, std::string> times;
  for (const auto& [file, line] : listed_) {
    if (const std::optional<std::tm> at = platform::modification_time(file))
      times[line] = fmt::format("{}-{:02}-{:02} {:02}:{:02}", at->tm_year + 1900, at->tm_mon + 1, at->tm_mday,
                                at->tm_hour, at->tm_min);
  }
  return times;
}

std::vector<std::string> WorkStore::recent_files() const {
  std::vector<std::string> files = stored_lines(folder_ + recent_file);
  std::error_code error;
  std::erase_if(files, [&error](const std::string& file) { return !std::filesystem::is_regular_file(file, error); });
  return files;
}

void WorkStore::note_recent(const std::string& path) const {
  constexpr int recent_max = 10;
  std::string text = absolute_path(path) + '\n';
  int count = 1;
  for (const std::string& file : recent_files())
    if (!is_same_path(file, path) && ++count <= recent_max) text += file + '\n';
  std::error_code error;
  std::filesystem::create_directories(folder_, error);
  replace_file(folder_ + recent_file, text);  // a failure loses no work
}

}  // namespace lockstep::viz
