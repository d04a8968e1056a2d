#include "lab/teach/classroom/students.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "lab/teach/classroom/candidates.hpp"
#include "lab/teach/classroom/platform_names.hpp"
#include "lab/teach/classroom/saved_views.hpp"

namespace lockstep::grading {
namespace {

bool has_one_top_folder(const HandedFiles& files) {
  return !files.empty() && std::all_of(files.begin(), files.end(), [&files](const HandedFile& file) {
    return file.place.size() > 1 && file.place.front() == files.front().place.front();
  });
}

HandedFiles below_top(HandedFiles files) {
  for (HandedFile& file : files) file.place.erase(file.place.begin());
  std::erase_if(files, [](const HandedFile& file) { return file.place.front().empty(); });
  return files;
}

}  // namespace

std::vector<Student> students_of(HandedFiles files) {
  using Known = Student::Known;
  const std::map<std::string, PlatformName> platform = platform_names(files);
  std::vector<Student> students;
  std::vector<std::string> ids;
  std::map<std::string, std::size_t> indices, owners, uses;
  std::set<std::string> loose;
  for (const HandedFile& file : files)
    if (file.place.size() == 1 && !platform.contains(file.place.front())) loose.insert(file.place.front());
  HandedFiles views;
  for (HandedFile& file : files) {
    if (const std::string& name = file.place.front();
        file.place.size() == 1 && scenario_name_for(name) != name && loose.contains(scenario_name_for(name))) {
      views.push_back(std::move(file));
      continue;
    }
    const std::string top = file.place.front(), stem = std::filesystem::path(top).stem().string();
    const auto named = platform.find(top);
    const Known known = named != platform.end() ? Known::by_platform
                        : file.place.size() > 1 ? Known::by_folder
                                                : Known::by_file;
    const PlatformName name = known == Known::by_platform
                                  ? named->second
                                  : PlatformName{top, known == Known::by_file || is_zip_name(top) ? stem : top};
    // An archive may have two files of one name.
    const std::size_t index =
        known == Known::by_file ? students.size() : indices.try_emplace(name.key, students.size()).first->second;
    if (known == Known::by_file) owners[top] = index;
    if (index == students.size()) {
      students.push_back({name.student, known});
      ids.push_back(name.id);
      ++uses[name.student];
    }
    students[index].attempts[name.attempt].push_back(std::move(file));
  }
  for (HandedFile& view : views)
    students[owners.at(scenario_name_for(view.place.front()))].attempts.begin()->second.push_back(std::move(view));
  for (std::size_t i = 0; i < students.size(); ++i)
    if (uses[students[i].name] > 1 && !ids[i].empty()) students[i].name += " (" + ids[i] + ")";
  return students;
}

HandedFiles unwrapped(const Exercise& exercise, HandedFiles files) {
  while (has_one_top_folder(files)) {
    const Platform platform = platform_of(files.front().place.front());
    if (platform != Platform::none && (platform != Platform::canvas || !is_class(exercise, below_top(files)))) break;
    files = below_top(std::move(files));
  }
  return files;
}

bool is_class(const Exercise& exercise, const HandedFiles& files) {
  std::map<std::string, HandedFiles> folders;
  std::set<std::string> with_work;
  for (const HandedFile& file : files) {
    const std::string& top = file.place.front();
    if (platform_of(top) != Platform::none) return true;
    if (file.place.size() > 1) folders[top].push_back(file);
    if (is_zip_name(top) || is_own_work(exercise, file)) with_work.insert(scenario_name_for(top));
  }
  const auto has_candidate = [&exercise](const auto& folder) {
    return !best_candidates(exercise, folder.second).empty();
  };
  std::multiset<std::string> answers;
  for (const HandedFile* const file : best_candidates(exercise, files)) answers.insert(file->path);
  std::erase_if(answers, [&answers](const std::string& path) {
    return scenario_name_for(path) != path && answers.contains(scenario_name_for(path));
  });
  return with_work.size() > 1 || answers.size() > 1 || std::count_if(folders.begin(), folders.end(), has_candidate) > 1;
}

bool is_platform_export(const HandedFiles& files) {
  std::set<std::string> keys;
  for (const auto& [top, name] : platform_names(files)) keys.insert(name.key);
  return keys.size() > 1;
}

}  // namespace lockstep::grading
