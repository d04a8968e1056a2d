// Whether the final check can see what the processes do. It runs in a clean copy of the setup, so it would miss a fake
// that a process changes in its own memory, and pass whatever happens. Two principles find that for any library:
//
// - The check runs again in each process's memory. An assertion whose values differ there stops the test.
// - An assertion that reads nothing simulated has the same outcome in every run. That may be harmless: a warning.
#pragma once

#include "extras/application/subject.hpp"

namespace lockstep::application {

class Inspection {
 public:
  Inspection(const Subject& subject, RunSettings settings) : subject_(subject), settings_(std::move(settings)) {}

  /// Errors: RunError, if an assertion's values differ.
  void inspect(const Schedule& schedule);
  // For all schedules so far.
  /// The field of the result.
  Json warnings() const;
  /// The processes in whose memory the check has never run to its end.
  std::vector<std::string> unseen() const;

 private:
  struct View {
    std::vector<Assertion> assertions;
    bool has_passed = false, has_failed = false;
  };

  View view(const Schedule& schedule, std::size_t process, bool is_varied = false) const;

  const Subject& subject_;
  RunSettings settings_;
  std::set<std::size_t> compared_;
  std::vector<std::string> unfed_;  // the places of assertions that have read nothing simulated
};

}  // namespace lockstep::application
