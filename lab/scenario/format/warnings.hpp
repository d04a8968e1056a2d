// What is allowed in a scenario, and still cannot do what it seems to.
//
// A problem ends the reading of a file; a warning is told beside the result. A person may want to see what such a setting
// does, and a sweep may pass through it.
#pragma once

#include <string>
#include <vector>

#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

/// A lock option that the servers cap or replace.
struct ReplacedOption {
  std::string_view name;
  Duration asked{0}, in_force{0};
  std::string_view rule;

  friend bool operator==(const ReplacedOption&, const ReplacedOption&) = default;
};
/// Of all clients, each once.
std::vector<ReplacedOption> replaced_options(const Scenario& scenario);

struct OptionWarning {
  std::string option, sentence;

  friend bool operator==(const OptionWarning&, const OptionWarning&) = default;
};
/// Those of `warnings_of` that are about an option of the lock.
std::vector<OptionWarning> option_warnings(const Scenario& scenario);

/// One sentence each; empty when there is nothing to say.
std::vector<std::string> warnings_of(const Scenario& scenario);

}  // namespace lockstep
