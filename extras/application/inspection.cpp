#include "extras/application/inspection.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "extras/application/narration.hpp"
#include "lab/report/table.hpp"
#include "sim/kernel/lock_error.hpp"

namespace lockstep::application {
namespace {

constexpr std::string_view exemption = "lockstep: ignore";

/// By place, the first values of `one` that `other` lacks. Concurrent assertions may come in any order.
std::map<std::string, std::string> unmatched(const std::vector<Assertion>& one, const std::vector<Assertion>& other) {
  std::multiset<std::pair<std::string, std::string>> others;
  for (const Assertion& assertion : other) others.emplace(assertion.place, assertion.values);
  std::map<std::string, std::string> left;
  for (const Assertion& assertion : one)
    if (!others.extract({assertion.place, assertion.values})) left.emplace(assertion.place, assertion.values);
  return left;
}

std::string values_at(const std::map<std::string, std::string>& values, const std::string& place) {
  return values.contains(place) ? shortened(plain(values.at(place)), 100) : "not reached";
}

}  // namespace

/// A check that cannot run in that memory, as when a stopped thread holds a mutex, gives only its first assertions.
Inspection::View Inspection::view(const Schedule& schedule, std::size_t process, bool is_varied) const try {
  RunSettings settings = subject_.skipping(schedule, settings_);
  settings.varies_check = is_varied;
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
  const View clean = view(schedule, test.processes.size());
  for (const Assertion& one : clean.assertions)
    if (!one.reads && std::find(unfed_.begin(), unfed_.end(), one.place) == unfed_.end()) unfed_.push_back(one.place);
  for (std::size_t process = 0; process < test.processes.size(); ++process) {
    const View own = view(schedule, process);
    if (clean.has_passed && own.has_passed) compared_.insert(process);
    const auto in_clean = unmatched(clean.assertions, own.assertions),
               in_own = unmatched(own.assertions, clean.assertions);
    std::vector<std::string> places;
    for (const auto& entry : in_clean)
      if (in_own.contains(entry.first)) places.push_back(entry.first);
    if (places.empty()) {
      for (const auto& entry : in_own)
        if (clean.has_passed || clean.has_failed) places.push_back(entry.first);
      for (const auto& entry : in_clean)
        if (own.has_passed) places.push_back(entry.first);
    }
    if (places.empty()) continue;
    // What differs between two clean copies too is random, or comes from outside.
    const View again = view(schedule, test.processes.size(), true);
    const auto random = unmatched(clean.assertions, again.assertions);
    const auto place =
        std::find_if(places.begin(), places.end(), [&](const auto& one) { return !random.contains(one); });
    if (place == places.end()) continue;
    throw RunError(fmt::format(
        "No verdict: the assertion at {0} depends on memory that {1} changes, but processes share no memory.\n"
        "  {2}\n  its values in the final check: {3}\n  in the memory of {1}: {4}\n"
        "Use sim.recorder() or Redis in the place of the fake. If it is each process's own state, add the comment "
        "`{5}` to that line.",
        *place, test.processes[process].name, source_line(*place), values_at(in_clean, *place),
        values_at(in_own, *place), exemption));
  }
}

std::vector<std::string> Inspection::unseen() const {
  std::vector<std::string> names;
  for (std::size_t process = 0; process < subject_.test.processes.size(); ++process)
    if (subject_.test.can_inspect && !compared_.contains(process))
      names.push_back(subject_.test.processes[process].name);
  return names;
}

Json Inspection::warnings() const {
  Json warnings = Json::array();
  for (const std::string& place : unfed_)
    warnings.push_back(
        {{"at", place},
         {"message",
          fmt::format("This assertion reads neither Redis nor a recorder nor PostgreSQL, so no process can change its "
                      "outcome. Use sim.recorder() in the place of a fake, or add the comment `{}`.",
                      exemption)}});
  return warnings;
}

}  // namespace lockstep::application
