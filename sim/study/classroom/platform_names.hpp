// The names that learning platforms give to the files and folders of an export.
#pragma once

#include <optional>
#include <string>

namespace lockstep::grading {

struct PlatformName {
  std::string student;
  std::string id;  ///< tells namesakes apart; may be empty
};

/// Moodle: "Ada King_123_assignsubmission_file_...". Canvas: "kingada_LATE_123_456_lock.lua".
/// Blackboard: "Homework 3_aking_attempt_2025-03-01-12-00-00_lock.lua". Nothing: any other name.
std::optional<PlatformName> platform_name(const std::string& name);

}  // namespace lockstep::grading
