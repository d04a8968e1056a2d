#include "extras/confirm/report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "extras/confirm/program_events.hpp"
#include "extras/confirm/real_verdict.hpp"
#include "extras/confirm/recipes.hpp"
#include "lab/analysis/failure.hpp"
#include "lab/analysis/progress.hpp"
#include "lab/input/json_text.hpp"
#include "lab/report/report.hpp"
#include "lab/report/text_page.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/duration_text.hpp"

namespace lockstep::confirm {
namespace {

/// Two holders imply the rest of the story, so they come first.
std::string titles_of(const CheckSet& set) {
  std::vector<Check> checks = listed_checks(set);
  std::stable_partition(checks.begin(), checks.end(), [](Check check) { return check != Check::lease_overlap; });
  std::string text = checks.empty() ? "no violation" : "";
  for (std::size_t i = 0; i < checks.size(); ++i)
    text += std::string(i == 0 ? "" : i + 1 == checks.size() ? " and " : ", ") + std::string(title_of(checks[i]));
  return text;
}

std::string seconds_text(Duration length) { return decimal_seconds(length + 50ms, 1) + " s"; }

std::string share_text(std::size_t part, std::size_t whole) {
  return fmt::format("{} of {} real run{}", part, whole, whole == 1 ? "" : "s");
}

/// What makes a result without a violation worth little.
std::string reservation_of(const Plan& plan, const Run& real) {
  const auto has_contention = [](const Run& run) {
    return analysis::Observations(run).has(analysis::Observation::contention);
  };
  if (order_of_grants(real.trace).empty()) return " But nobody got a lock.";
  if (const std::optional<analysis::Breach> breach = first_breach(plan.contract, plan.scenario, plan.simulated))
    return fmt::format(
        " But the simulation breaks the obligation {}{}.", name_of(breach->obligation),
        is_observable(breach->obligation) && runs_on_redis(plan.scenario) ? "" : ", which a real run cannot show");
  if (const auto unserved = analysis::unserved_attempts(plan.scenario, plan.simulated); !unserved.empty())
    return fmt::format(" But in the simulation {} does not get its lock.",
                       plan.simulated.trace.name_of(unserved.front()->client));
  if (leaves_keys(real.trace) && leaves_keys(plan.simulated.trace))
    return " But in both, no release deletes the lock's key.";
  return has_contention(real) ? "" : " But no two clients competed.";
}

std::string headline(const Plan& plan, const Confirmation& confirmation) {
  const JudgedRun& typical = confirmation.typical();
  const std::size_t counted = confirmation.counted(), followed = confirmation.followed();
  const std::string predicted = titles_of(confirmation.predicted);
  switch (confirmation.result) {
    case Result::confirmed:
      if (confirmation.predicted.none() && typical.breach)
        return fmt::format("Confirmed: the lock breaks the obligation {} in {}: {}.",
                           name_of(typical.breach->obligation),
                           share_text(static_cast<std::size_t>(std::count_if(
                                          confirmation.runs.begin(), confirmation.runs.end(),
                                          [](const JudgedRun& run) { return run.not_counted.empty() && run.breach; })),
                                      followed),
                           typical.breach->what);
      return fmt::format("Confirmed: {} in {}.", predicted, share_text(confirmation.agreeing(), followed));
    case Result::agreed:
      return fmt::format("Agreed: no violation in the simulation, nor in {}.{}", share_text(counted, followed),
                         reservation_of(plan, typical.real.run));
    case Result::inconclusive:
      if (followed > counted)
        return fmt::format("Inconclusive: {} agreed with the simulation, and timing may explain {} of the others.",
                           share_text(confirmation.agreeing(), followed), followed - counted);
      return fmt::format("Inconclusive: {} did not follow the scenario, and {} had to.",
                         share_text(confirmation.runs.size() - counted, confirmation.runs.size()), confirmation.wanted);
    case Result::differs:
      break;
  }
  const auto alike =
      std::count_if(confirmation.runs.begin(), confirmation.runs.end(), [&typical](const JudgedRun& run) {
        return run.not_counted.empty() && !run.agrees && run.violated == typical.violated &&
               run.shortfall.empty() == typical.shortfall.empty();
      });
  const std::string share = share_text(static_cast<std::size_t>(alike), followed);
  if (typical.violated == confirmation.predicted)
    return fmt::format("Differs: no violation, but in {} {}, unlike in the simulation.", share, typical.shortfall);
  return fmt::format("Differs: the simulation has {}, but {} had {}.", predicted, share, titles_of(typical.violated));
}

std::string simulated_lock(const Scenario& scenario) {
  if (scenario.algorithm.name == command_algorithm) return "the lock command itself";
  const std::string_view version = find_algorithm(scenario.algorithm.name)->version;
  return title_of_lock(scenario.algorithm) + (version.empty() ? "" : fmt::format(", a port of {}", version));
}

/// What decides the result besides the runs themselves.
std::vector<std::string> limits_of(const Plan& plan, const Confirmation& confirmation) {
  std::vector<std::string> limits;
  const Scenario& scenario = plan.scenario;
  if (plan.simulated.violations.empty()) {
    const analysis::Verdict verdict = analysis::verdict_of(scenario, plan.simulated);
    if (!verdict.is_clean()) limits.push_back("In the simulation: " + verdict.conclusion);
    if (const std::string unexercised = verdict.not_exercised_text(); !unexercised.empty())
      limits.push_back(fmt::format("Not exercised: {}.", unexercised));
    limits.emplace_back("This is one schedule. Another timing or fault may break the lock: `explore` searches for it.");
  }
  for (std::size_t i = 0; i < scenario.faults.size(); ++i)
    if (plan.simulated.fault_begins[i] == TrueTime::max() &&
        confirmation.typical().real.run.fault_begins[i] == TrueTime::max())
      limits.push_back(fmt::format("Fault {} never happens, in the simulation either.", i + 1));
  if (confirmation.unobserved[static_cast<std::size_t>(Check::lease_overlap)])
    limits.emplace_back("Lease overlap is not checked: the library does not tell when a lease expires.");
  if (confirmation.unobserved[static_cast<std::size_t>(Check::foreign_release)])
    limits.emplace_back(runs_on_redis(scenario)
                            ? "Foreign release is not checked: no key of a lock was seen."
                            : "Foreign release is not checked: only on Redis are the locks' records watched.");
  Duration restart{0}, shortest = scenario.duration;
  for (const JudgedRun& run : confirmation.runs) {
    restart = std::max(restart, run.real.slowest_restart);
    shortest = std::min(shortest, run.real.run.trace.end().since_zero());
  }
  if (restart > 100ms)
    limits.push_back(
        fmt::format("A server took up to {} to restart, so it was down for that much longer.", seconds_text(restart)));
  if (shortest < scenario.duration)
    limits.push_back(
        fmt::format("A run ended after {} of the scenario's {}; the simulated programs and faults are done by {}.",
                    seconds_text(shortest), words_of(scenario.duration), seconds_text(length_of(plan.simulated))));
  return limits;
}

std::string run_text(const JudgedRun& judged) {
  if (!judged.not_counted.empty())
    return fmt::format("not counted ({}): {}", titles_of(judged.violated), judged.not_counted);
  const Run& run = judged.real.run;
  const std::size_t grants = order_of_grants(run.trace).size();
  return fmt::format("{}; {} grant{} in {}", titles_of(judged.violated), grants, grants == 1 ? "" : "s",
                     seconds_text(run.trace.end().since_zero()));
}

Json json_or_null(const std::string& text) { return text.empty() ? Json() : Json(text); }

/// Those of `run --json` that a real run has.
Json fields_of(const Scenario& scenario, const Run& run) {
  const Json all = Json::parse(json_line(summarise(scenario, run), {}));
  Json fields;
  for (const char* name :
       {"violations", "first_violation", "conclusion", "acquisitions", "refusals", "releases", "unmet"})
    fields[name] = all.at(name);
  fields["end_ns"] = run.trace.end().ns();
  return fields;
}

}  // namespace

std::string confirmation_page(const Console& console, const Plan& plan, const Confirmation& confirmation,
                              const std::vector<std::string>& changes, const std::string& view_command) {
  TextPage page(console, page_width_of(console));
  const JudgedRun& typical = confirmation.typical();
  page.raw(styled(console, Style::strong, headline(plan, confirmation)));
  if (!typical.not_counted.empty()) page.paragraph(fmt::format("In the first, {}.", typical.not_counted));
  if (!typical.difference.empty())
    page.paragraph(fmt::format(
        "{}: {}.", typical.agrees ? "The verdicts agree, but not all events" : "First difference", typical.difference));
  if (!typical.agrees && !typical.real.first_error.empty())
    page.paragraph("The library's first error: " + typical.real.first_error);

  CheckSet shown = violated_checks(plan.simulated);
  for (const JudgedRun& run : confirmation.runs)
    if (run.not_counted.empty()) shown |= run.violated;
  if (shown.any() && confirmation.counted() > 0) {
    page.part(Shown::if_room);
    page.heading("Violations");
    std::vector<std::vector<std::string>> rows;
    for (const Check check : listed_checks(shown)) {
      const auto number = static_cast<std::size_t>(check);
      rows.push_back({std::string(title_of(check)), violated_checks(plan.simulated)[number] ? "yes" : "no",
                      confirmation.unobserved[number]
                          ? "not checked"
                          : fmt::format("{} of {}", confirmation.runs_violating(check), confirmation.followed())});
    }
    page.table({"", "simulated", "real runs"}, rows, 1);
    page.part(Shown::if_room);
    for (const Violation& violation : typical.real.run.violations) {
      const auto number = static_cast<std::size_t>(violation.check);
      if (shown[number]) page.hanging(fmt::format("Run {}: ", &typical - confirmation.runs.data() + 1), violation.text);
      shown.reset(number);
    }
  }

  page.part(Shown::in_details);
  page.heading("Real runs");
  for (std::size_t i = 0; i < confirmation.runs.size(); ++i)
    page.hanging(fmt::format("{:>2}  ", i + 1), run_text(confirmation.runs[i]));

  page.part(Shown::always);
  page.heading("Scope");
  page.paragraph(fmt::format("Simulated: {}. Real: the lock command on {}. Nothing after {} was tested.",
                             simulated_lock(plan.scenario), typical.real.server, seconds_text(plan.scenario.duration)));
  if (!changes.empty())
    page.paragraph(fmt::format("To leave room for jitter, both have these changes (--exact: none): {}.",
                               fmt::join(changes, "; ")));
  for (const std::string& limit : limits_of(plan, confirmation)) page.paragraph(limit);
  page.heading("Timelines");
  if (view_command.empty())
    page.line("--out FOLDER saves both, as pictures and for the viewer.");
  else
    page.command("Compare them: ", view_command, "in the folder of --out, `view scenario.json --real real.jsonl`");
  return page.take();
}

std::string confirmation_json(const Plan& plan, const Confirmation& confirmation,
                              const std::vector<std::string>& changes) {
  Json runs = Json::array();
  for (const JudgedRun& run : confirmation.runs) {
    Json& one = runs.emplace_back(fields_of(plan.scenario, run.real.run));
    one["counts"] = run.not_counted.empty();
    one["why_not"] = json_or_null(run.not_counted);
    one["agrees"] = run.agrees;
    one["first_difference"] = json_or_null(run.difference);
  }
  const Json object = {{"scenario", plan.scenario.name},
                       {"result", name_of(confirmation.result)},
                       {"conclusion", headline(plan, confirmation)},
                       {"counted", confirmation.counted()},
                       {"followed", confirmation.followed()},
                       {"agreeing", confirmation.agreeing()},
                       {"simulated", fields_of(plan.scenario, plan.simulated)},
                       {"real", runs[static_cast<std::size_t>(&confirmation.typical() - confirmation.runs.data())]},
                       {"runs", runs},
                       {"simulated_lock", plan.scenario.algorithm.name},
                       {"server", confirmation.typical().real.server},
                       {"not_checked", check_names(confirmation.unobserved)},
                       {"changes", changes},
                       {"caveats", limits_of(plan, confirmation)}};
  return compact_text(object);
}

}  // namespace lockstep::confirm
