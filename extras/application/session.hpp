// An application test from its setup to its verdicts: README.md.
#pragma once

#include <iosfwd>

#include "extras/application/subject.hpp"

namespace lockstep::application {

struct Session {
  std::string command;
  std::string replay;  ///< a saved failure, instead of the search
  std::size_t jobs = 1;
  std::ostream& out;
  std::ostream& err;
  bool shows_progress = false;
  std::function<bool()> is_interrupted;
  /// The HTML page of a saved failure.
  std::string (*page_of)(const std::string& file, const std::string& path) = nullptr;
  /// If given, a failure is confirmed.
  std::function<std::unique_ptr<RealRedis>()> start_redis{};
  postgres::Installation* postgres = nullptr;
};

/// Prints each result, and returns them.
std::vector<Json> run_session(const Session& session);

}  // namespace lockstep::application
