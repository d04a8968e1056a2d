// Which files belong to one student.
#pragma once

#include <map>

#include "lab/teach/classroom/handed_file.hpp"
#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::grading {

struct Student {
  enum class Known : std::uint8_t { by_platform, by_folder, by_file };

  std::string name;
  Known known = Known::by_folder;                 ///< an archive is a folder
  std::map<std::string, HandedFiles> attempts{};  ///< by time, which is empty unless a platform gives it
};

/// Each file, folder or archive at the top is a student's, unless a platform's names say which belong together.
/// NAME.view.json goes with NAME.json.
std::vector<Student> students_of(HandedFiles files);

/// Without the folders that hold everything.
HandedFiles unwrapped(const Exercise& exercise, HandedFiles files);

/// Whether these may be the files of several students. Needs: they are unwrapped.
bool is_class(const Exercise& exercise, const HandedFiles& files);
/// Whether a platform names several students in them. Needs: they are unwrapped.
bool is_platform_export(const HandedFiles& files);

}  // namespace lockstep::grading
