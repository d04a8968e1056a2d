// Checks that a program adds to the built-in ones. They judge every run of the process.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/verdict.hpp"

namespace lockstep {

struct UserCheck {
  std::string name;
  std::string title;        ///< for tables and sentences
  std::string description;  ///< one line
  /// Returns complete violations, apart from their `check`. Runs on several threads call it at once.
  std::function<std::vector<Violation>(const Trace&, const History&)> find;
};

/// Replaces a registered check of the same name. Nothing: `user_checks_max` are registered already.
/// Needs, as remove_user_checks(): no other thread reads or runs a scenario meanwhile.
std::optional<Check> add_user_check(UserCheck check);
void remove_user_checks();

/// Needs: is_user_check(check). One that is not registered has an empty name.
const UserCheck& user_check(Check check);

void run_user_checks(const Trace& trace, const History& history, std::vector<Violation>& violations);

}  // namespace lockstep
