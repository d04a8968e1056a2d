// Causes that lie in one library's own code or configuration, which its model leaves out. They come from the library's
// source and issues, and the answer says that they were not simulated.
#pragma once

#include <span>

#include "extras/choose/job_system.hpp"

namespace lockstep::choose {

struct Pitfall {
  std::string_view library;  ///< what LibraryTerms::library begins with; empty: any lock whose acquire waits
  Symptom symptom{};
  std::string_view name, signs;
  double weight = 1;  ///< as of a Candidate
  std::string_view condition, look_for, fix;
};

std::span<const Pitfall> pitfalls();

}  // namespace lockstep::choose
