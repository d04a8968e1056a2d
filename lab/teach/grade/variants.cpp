#include "lab/teach/grade/variants.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/analysis/contract/judge.hpp"
#include "lab/analysis/contract/suite.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/search/explore/explore.hpp"
#include "lab/teach/grade/contract_rules.hpp"
#include "lab/teach/grade/simplify.hpp"
#include "sim/trace/clock_history.hpp"

namespace lockstep::grading {
namespace {

constexpr std::uint64_t runs_with_one_fault = 200'000, runs_with_two_faults = 1'000'000;
/// A search may make all its runs if the first takes at most this fraction of the events allowed, and else fewer.
constexpr std::uint64_t usual_events_divisor = 40;
/// Without a fault model, timings are tried until they have taken so many events, if one run takes a small part of it.
constexpr std::uint64_t race_events = 500'000, race_runs_min = 25;

Scenario without_faults(Scenario scenario) {
  scenario.faults.clear();
  scenario.choices.clear();
  return scenario;
}

explore::Menu menu_of(const Exercise& exercise) {
  std::vector<std::string> checked_before;
  return exercise.fault_model.empty() ? explore::Menu() : explore::parse_menu(exercise.fault_model, checked_before);
}

std::optional<Objection> objection_to_one_run(const Exercise& exercise, const Scenario& scenario, Effort& effort) {
  effort.count_run();
  return objection_to_variant(exercise, effort.contract, scenario, run(scenario, {.events_max = exercise.events_max}));
}

Objection no_verdict(std::string reason, std::optional<Scenario> shown_by, bool is_defect) {
  const bool has_circumstances = shown_by.has_value();
  return {"",
          (has_circumstances ? "with a fault: " : "") + reason,
          has_circumstances ? fmt::format("the lock stops with an error ({})", reason)
                            : "the lock takes so many steps that it cannot be tested completely",
          std::move(shown_by),
          has_circumstances,
          is_defect ? Grade::Result::defect : Grade::Result::error};
}

/// One search judges the whole goal, and ends at the first objection.
std::optional<Objection> search_with(const Exercise& exercise, const Scenario& scenario, std::size_t faults,
                                     const explore::Timing& timing, Effort& effort) {
  const bool has_model = !exercise.fault_model.empty();
  const std::uint64_t usual_events = exercise.events_max / usual_events_divisor;
  const std::uint64_t runs_max =
      effort.runs() + (exercise.max_faults == 1 ? runs_with_one_fault : runs_with_two_faults) * usual_events /
                          std::max(usual_events, run(scenario, {.events_max = exercise.events_max}).counters.events);
  std::optional<Objection> found;
  std::uint64_t events = 0;
  bool has_incident = false;
  explore::Options options{.menu = menu_of(exercise), .max_faults = faults, .timing = timing};
  for (const Check check : exercise.goal.never) options.checks.set(static_cast<std::size_t>(check));
  options.only_expectations = true;  // no findings, whose causes take longer than their runs
  options.finishes = options.compares = false;
  options.events_max = exercise.events_max * (has_model ? 1 : 20);
  options.inspects = [&](const Scenario& variant, const Run& run) {
    effort.count_run();
    events += run.counters.events;
    if (!found) found = objection_to_variant(exercise, effort.contract, variant, run);
  };
  options.progress = [&](const explore::Result& so_far) { has_incident = !so_far.incidents.empty(); };
  options.should_stop = [&] {
    return found || has_incident || (has_model ? effort.runs() > runs_max : events > race_events) ||
           effort.should_stop();
  };
  const explore::Result result = explore::search(scenario, options);
  if (found) return found;
  if (!result.incidents.empty()) {
    const explore::Incident& incident = result.incidents.front();
    return no_verdict(incident.what, incident.scenario, incident.is_defect);
  }
  if (has_model && !result.is_complete(faults))
    return no_verdict(fmt::format("the search is not complete after {} runs", result.runs()), std::nullopt, false);
  return std::nullopt;
}

/// Other timings, and then the faults of the model.
std::optional<Objection> search_variants(const Exercise& exercise, const Scenario& scenario, Effort& effort) {
  const std::size_t faults = exercise.fault_model.empty() ? 0 : exercise.max_faults;
  if (faults == 0 || scenario.nodes.size() > 1) return search_with(exercise, scenario, faults, {}, effort);
  // A single server has no votes to split, and other start times give the orders of requests that other delays give.
  // So faults need only the scenario's own delays, which halves the work.
  std::optional<Objection> found = search_with(exercise, scenario, 0, {}, effort);
  return found ? found : search_with(exercise, scenario, faults, {.varies_delays = false, .others_max = 3}, effort);
}

/// When the first holder's lease and keys have all expired if it does nothing more; nothing: never.
std::optional<Duration> last_expiry(const Acquisition& holder, const Run& run) {
  const ClockHistory clocks(run.trace);
  std::optional<TrueTime> last;
  for (const std::size_t index : run.history.key_facts()) {
    const Fact& fact = run.trace.facts()[index];
    if (fact.resource != holder.resource || fact.peer != holder.client || index > holder.belief_ended.fact ||
        (fact.kind != FactKind::key_set && fact.kind != FactKind::key_retimed))
      continue;
    if (fact.value > 0)
      last = std::max(last.value_or(TrueTime()),
                      clocks.first_at(fact.process, ClockKind::wall, Duration(fact.value), fact.at));
  }
  if (!last && holder.valid_to != TrueTime::max()) last = holder.valid_to;
  if (!last || last->since_zero() > limits::duration * 9 / 10) return std::nullopt;
  return std::chrono::ceil<std::chrono::seconds>(last->since_zero());
}

/// The search's runs are too short for a TTL of hours. So the first holder is paused until its key has expired, and the
/// others start only then. A key without a TTL may hold a timestamp instead, so its holder is paused for a month.
std::optional<Objection> pause_past_expiry(const Exercise& exercise, const Scenario& scenario, Effort& effort) {
  Scenario probe = without_faults(scenario);
  const Run calm = run(probe, {.events_max = exercise.events_max});
  if (calm.history.beliefs().empty() || scenario.jobs || !scenario.arrivals.empty()) return std::nullopt;
  const Acquisition& holder = calm.history.acquisitions()[calm.history.beliefs().front().acquisition];
  const Duration expiry = last_expiry(holder, calm).value_or(30 * 24h);
  if (expiry < scenario.duration / 2) return std::nullopt;
  const std::string name(calm.trace.name_of(holder.client));
  for (ClientSpec& client : probe.clients)
    if (client.name != name) client.starts = Distribution::constant(expiry + 1s);
  probe.duration = expiry + 2 * scenario.duration;
  for (const FactKind moment : {FactKind::granted, FactKind::write_started}) {
    probe.faults = {{.name = std::string(explore::injected_prefix) + "1",
                     .when = TriggerSpec{.fact = moment, .process = name},
                     .kind = FaultKind::stop,
                     .processes = {name},
                     .lasts = Distribution::constant(expiry + scenario.duration)}};
    if (!explore::is_on_menu(probe.faults.front(), menu_of(exercise), probe)) break;
    try {
      if (std::optional<Objection> found = objection_to_one_run(exercise, probe, effort)) return found;
    } catch (const TooMuchWork&) {
      break;  // servers that exchange heartbeats for hours
    }
  }
  return std::nullopt;
}

/// The standard programs without faults, and under the fault model the one whose mistake needs a fault to show.
std::optional<Objection> objection_in_suite(const Exercise& exercise, const Scenario& scenario, Effort& effort) {
  for (const analysis::Program& program : analysis::suite_for(scenario, effort.contract)) {
    if (program.scenario.algorithm.extension != scenario.algorithm.extension || effort.should_stop()) continue;
    std::optional<Objection> found;
    explore::Options options{.menu = menu_of(exercise),
                             .finishes = false,
                             .only_expectations = true,
                             .timing = explore::fixed_timing,
                             .compares = false};
    options.inspects = [&](const Scenario& variant, const Run& done) {
      effort.count_run();
      if (!found) found = broken_obligation(exercise, program.contract, variant, done);
    };
    options.should_stop = [&] { return found || effort.should_stop(); };
    options.max_faults = program.name == analysis::colliding_tokens && !options.menu.empty() ? 1 : 0;
    options.inspects(program.scenario, run(program.scenario, {.events_max = 20 * exercise.events_max}));
    if (!found && options.max_faults > 0) explore::search(program.scenario, options);
    if (!found) continue;
    found->has_circumstances = false;
    found->missed += fmt::format(", in the standard program \"{}\"", program.name);
    found->reason += fmt::format(" (standard program: {})", program.name);
    return found;
  }
  return std::nullopt;
}

Reach reach_of_answer(const Exercise& exercise, bool has_own_faults, Effort& effort) {
  const Scenario& solved = exercise.answer ? exercise.answer->scenario : exercise.scenario;
  const Scenario variant = has_own_faults ? solved : without_faults(solved);
  Reach reach = Reach::none;
  try {
    const Run first = run(variant, {.events_max = exercise.events_max});
    if (exercise.answer && objection_to_variant(exercise, effort.contract, variant, first)) return reach;
    reach = Reach::one_run;
    if (first.counters.events * race_runs_min > race_events) return reach;
    return exercise.answer && search_variants(exercise, variant, effort) ? reach : Reach::timing;
  } catch (const RunError&) {
    return reach;
  }
}

}  // namespace

void Effort::count_run() {
  ++runs_;
  lua_steps_.add(lua_steps_per_run);
}

bool Effort::should_stop() {
  if (!is_stopped_ && !computes_too_much()) {
    const LuaStepBudget::Suspension suspension;
    if (options_.progress) options_.progress(runs_);
    is_stopped_ = options_.should_stop && options_.should_stop();
  }
  return is_stopped_ || computes_too_much();
}

Reach reach_of(const Exercise& exercise, bool has_own_faults, const GradeOptions& options) {
  if (!exercise.is_fix) return Reach::none;
  if (!exercise.fault_model.empty()) return Reach::timing;
  std::atomic<std::uint8_t>& known = exercise.known_scope->at(has_own_faults ? 1 : 0);
  if (known != 0) return static_cast<Reach>(known.load());
  const GradeOptions without_progress{.should_stop = options.should_stop};
  Effort effort(without_progress);
  const Reach reach = reach_of_answer(exercise, has_own_faults, effort);
  if (!effort.is_stopped()) known = static_cast<std::uint8_t>(reach);
  return reach;
}

std::optional<Objection> failing_variant(const Exercise& exercise, const Scenario& scenario, Effort& effort) {
  const auto reaches = [&](bool has_own_faults, Reach needed) {
    return !effort.should_stop() && reach_of(exercise, has_own_faults, effort.options()) >= needed;
  };
  const Scenario calm = without_faults(scenario);
  const bool has_faults = !scenario.faults.empty();
  std::optional<Objection> found;
  if (has_faults && reaches(false, Reach::one_run)) found = objection_to_one_run(exercise, calm, effort);
  if (!found && reaches(false, Reach::timing)) found = search_variants(exercise, calm, effort);
  if (!found && has_faults && reaches(true, Reach::timing)) found = search_variants(exercise, scenario, effort);
  if (!found && !exercise.fault_model.empty() && !effort.should_stop())
    found = pause_past_expiry(exercise, scenario, effort);
  if (!found) return objection_in_suite(exercise, scenario, effort);
  if (found->result != Grade::Result::fail) return found;
  found = simplified(exercise, effort.contract, std::move(*found), scenario);
  const Scenario& shown = *found->shown_by;
  const std::vector<std::string> faults = fault_texts(shown);
  if (has_faults && std::all_of(shown.faults.begin(), shown.faults.end(), explore::is_injected))
    found->reason += " (without the exercise's own faults)";
  for (std::size_t i = 0; i < faults.size(); ++i)
    if (explore::is_injected(shown.faults[i])) found->reason += " (fault " + faults[i] + ")";
  for (const std::string& change : explore::timing_changes(shown, scenario)) found->reason += " (" + change + ")";
  return found;
}

}  // namespace lockstep::grading
