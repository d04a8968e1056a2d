#include "sim/application/inspection.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/application/narration.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/report/table.hpp"

namespace lockstep::application {
namespace {

constexpr std::string_view exemption = "lockstep: ignore";

bool are_alike(const Assertion& one, const Assertion& other) {
  return one.place == other.place && one.values == other.values;
}

std::string values_at(const std::vector<Assertion>& assertions, std::size_t index, const std::string& place) {
  return index < assertions.size() && assertions[index].place == place ? shortened(plain(assertions[index].values), 100)
                                                                       : "not reached";
}

}  // namespace

/// A check that cannot run in that memory, as when a stopped thread holds a mutex, gives only its first assertions.
Inspection::View Inspection::view(const Schedule& schedule, std::size_t process, Conversations::Cache cache) const try {
  RunSettings settings = settings_;
  settings.cache = cache;
  settings.inspected = process;
  RunRecord run = run_test(subject_.test, schedule, subject_.adapter, settings);
  const bool has_passed = std::any_of(run.steps.begin(), run.steps.end(), [&](const Step& step) {
    return step.kind == Step::Kind::exit && step.process == subject_.test.processes.size();
  });
  std::map<std::string, bool> is_exempt;
  std::erase_if(run.assertions, [&](const Assertion& one) {
    if (!is_exempt.contains(one.place))
      is_exempt[one.place] = source_line(one.place, SIZE_MAX).find(exemption) != std::string::npos;
    return is_exempt[one.place];
  });
  return {std::move(run.assertions), has_passed, run.failure.has_value()};
} catch (const RunError&) {
  return {};
}

void Inspection::inspect(const Schedule& schedule) {
  const Test& test = subject_.test;
  if (!test.can_inspect) return;
  const View clean = view(schedule, test.processes.size(), settings_.cache);
  for (const Assertion& one : clean.assertions)
    if (!one.reads && std::find(unfed_.begin(), unfed_.end(), one.place) == unfed_.end()) unfed_.push_back(one.place);
  std::optional<View> again;
  for (std::size_t process = 0; process < test.processes.size(); ++process) {
    const View own = view(schedule, process, settings_.cache);
    const std::size_t common = std::min(clean.assertions.size(), own.assertions.size());
    for (std::size_t i = 0; i <= common; ++i) {
      const bool is_in_clean = i < clean.assertions.size(), is_in_own = i < own.assertions.size();
      if (i < common ? are_alike(clean.assertions[i], own.assertions[i])
                     : !(is_in_clean && own.has_passed) && !(is_in_own && (clean.has_passed || clean.has_failed)))
        continue;
      // What differs between two clean copies too comes from outside, such as a file's time.
      if (!again) again = view(schedule, test.processes.size(), Conversations::Cache::unused);
      if (is_in_clean && (i >= again->assertions.size() || !are_alike(clean.assertions[i], again->assertions[i])))
        continue;
      const std::string &place = (is_in_own ? own : clean).assertions[i].place, &name = test.processes[process].name;
      throw RunError(fmt::format(
          "No verdict: the assertion at {0} depends on memory that {1} changes, but processes share no memory.\n"
          "  {2}\n  in the final check: {3}\n  in the memory of {1}: {4}\n"
          "Use sim.recorder() or Redis in the place of the fake. If it is each process's own state, add the comment "
          "`{5}` to that line.",
          place, name, source_line(place), values_at(clean.assertions, i, place), values_at(own.assertions, i, place),
          exemption));
    }
  }
}

Json Inspection::warnings() const {
  Json warnings = Json::array();
  for (const std::string& place : unfed_)
    warnings.push_back(
        {{"at", place},
         {"message", fmt::format("This assertion reads neither Redis nor a recorder, so no process can change its "
                                 "outcome. Use sim.recorder() in the place of a fake, or add the comment `{}`.",
                                 exemption)}});
  return warnings;
}

}  // namespace lockstep::application
