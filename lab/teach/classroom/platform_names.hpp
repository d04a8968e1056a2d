// Whose files are these? The names that learning platforms give to the files and folders of an export.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "lab/teach/classroom/handed_file.hpp"

namespace lockstep::grading {

enum class Platform : std::uint8_t {
  none,
  moodle,      ///< "Ada King_123_assignsubmission_file_..."
  blackboard,  ///< "Homework 3_aking_attempt_2025-03-01-12-00-00_lock.lua", with "attempt" in any language
  canvas       ///< "kingada_LATE_123_456_lock.lua", or "LATE_anon_aB3xZ_456_lock.lua"
};

/// By its form alone. People also give names of Canvas's form: "cs_425_2025_ada.lua".
Platform platform_of(const std::string& name);

struct PlatformName {
  std::string key;  ///< all that the name says about its owner: equal for the files of one student only
  std::string student;
  std::string id{};       ///< tells namesakes apart; may be empty
  std::string attempt{};  ///< its time, as "2025-03-01 12:00:00"; empty if the platform exports only one
};

/// By the names at the top of `files`. Leaves out those of no platform, and those that may be of several students.
std::map<std::string, PlatformName> platform_names(const HandedFiles& files);

}  // namespace lockstep::grading
