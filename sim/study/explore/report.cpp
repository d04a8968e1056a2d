#include "sim/study/explore/report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "algorithms/registry.hpp"
#include "sim/analysis/applicable_checks.hpp"
#include "sim/report/table.hpp"
#include "sim/report/text_page.hpp"
#include "sim/story/format/settings.hpp"
#include "sim/story/format/units.hpp"
#include "sim/story/format/user_lock.hpp"
#include "sim/story/format/warnings.hpp"
#include "sim/story/format/write.hpp"
#include "sim/study/chart_text.hpp"
#include "sim/study/variation.hpp"

namespace lockstep::explore {
namespace {

std::string count_of(std::uint64_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string titles_of(const CheckSet& checks, Mechanism mechanism = Mechanism::unknown) {
  std::vector<std::string_view> titles;
  for (const std::size_t i : check_numbers())
    if (checks[i]) titles.push_back(title_of(static_cast<Check>(i), mechanism));
  return fmt::format("{}", fmt::join(titles, ", "));
}

std::string titles_of(const Failure& failure) { return titles_of(failure.checks, failure.mechanism); }

/// The keys in which a counterexample differs from its scenario; always "faults".
Json changes_of(const Scenario& found, const Scenario& scenario) {
  const Json json = to_json(found);
  Json changes = {{"faults", json.value("faults", Json::array())}};
  if (found.choices != scenario.choices) changes["choices"] = json.value("choices", Json::array());
  if (found.duration != scenario.duration) changes["duration"] = json.at("duration");
  return changes;
}

std::vector<std::string> injected_text(const Scenario& found, const Scenario& scenario) {
  std::vector<std::string> lines;
  std::size_t seen = 0;
  for (const SettingLine& line : settings_of(found))
    if (line.name == "fault" && ++seen > scenario.faults.size()) lines.push_back(line.text);
  for (std::size_t i = scenario.choices.size(); i < found.choices.size(); ++i)
    lines.push_back(fmt::format("event {} of {} goes last among simultaneous ones", found.choices[i].ordinal,
                                found.choices[i].stream));
  if (lines.empty()) lines.emplace_back(scenario.faults.empty() ? "none" : "only the scenario's own");
  return lines;
}

std::string headline_of(const Exploration& search) {
  const Result& result = search.result;
  if (result.violations() == 0)
    return result.incidents.empty() ? "No violation found." : "No violation found, but some runs have no verdict.";
  const Finding& first = result.findings.front();
  const auto faults = static_cast<std::uint64_t>(first.size.front());
  return fmt::format("{} {}: {}. {} found.", title_of_lock(search.scenario.algorithm),
                     faults > 0
                         ? "fails with " + count_of(faults, search.scenario.faults.empty() ? "fault" : "further fault")
                         : "already fails in this scenario",
                     titles_of(first.failure), count_of(result.violations(), "cause"));
}

void write_scope(TextPage& page, const Exploration& search) {
  const Result& result = search.result;
  Scenario as_run = search.scenario;
  as_run.duration = result.horizon;
  CheckSet checked = search.options.checks;
  for (const std::size_t i : check_numbers()) {
    const bool applies = is_applicable(static_cast<Check>(i), as_run);
    if (search.options.checks.none()) checked[i] = applies;
    if (search.options.checks[i] && !applies && static_cast<Check>(i) != Check::raft_safety && result.violations() == 0)
      page.hanging("Warning: ", fmt::format("no run of this scenario can violate {}.", name_of(static_cast<Check>(i))));
  }
  for (const std::string& warning : warnings_of(as_run)) page.hanging("Warning: ", warning);
  if (!is_applicable(Check::mutual_exclusion, as_run))
    page.hanging("Warning: ", "fewer than two clients acquire a lock, so mutual exclusion is not tested.");
  const LockOptions& lock = as_run.algorithm;
  if (find_algorithm(lock.name)->uses("ttl") && lock.ttl != LockOptions::no_ttl &&
      lock.ttl + lock.lock_delay >= result.horizon)
    page.hanging("Warning: ", "the runs are too short for the lock to expire; lengthen them with --until.");
  page.heading("Searched");
  page.hanging("menu       ", result.menu.empty() ? "no kind of fault fits" : result.menu);
  page.hanging("checks     ", checked.none() ? "none applies" : titles_of(checked));
  page.hanging(
      "runs       ",
      fmt::format("{} each, with this scenario's programs{} and seed {}{}", format_duration(result.horizon),
                  as_run.faults.empty() ? "" : ", its own " + count_of(as_run.faults.size(), "fault"), as_run.seed,
                  result.is_shuffled ? "; program points in random order, since there are many" : ""));
  page.hanging("lock loss  ", describe_lock_loss(as_run));
}

}  // namespace

std::string Report::file_of(const Finding& finding) const {
  return folder.empty() || finding.only_blocks
             ? ""
             : (std::filesystem::path(folder) / file_name_of(finding, search.scenario)).string();
}

std::string Report::file_of_incident(std::size_t index) const {
  return folder.empty()
             ? ""
             : (std::filesystem::path(folder) / fmt::format("{}.no-verdict-{}.json", search.scenario.name, index + 1))
                   .string();
}

std::string Report::text(const Console& console) const {
  const Result& result = search.result;
  TextPage page(console, page_width_of(console));
  page.heading("Verdict");
  page.paragraph(headline_of(search));
  page.paragraph(coverage_text(result));
  if (result.violations() == 0) write_scope(page, search);
  if (!replays.empty()) page.heading("Saved counterexamples, replayed");
  for (const Replay& one : replays)
    page.hanging(!one.skipped.empty()   ? "skipped      "
                 : one.findings.empty() ? "passes now   "
                                        : "still fails  ",
                 one.file + (one.skipped.empty() ? "" : ": " + one.skipped));
  for (std::size_t i = 0; i < result.findings.size(); ++i) {
    const Finding& finding = result.findings[i];
    const std::vector<std::string> faults = injected_text(finding.scenario, search.scenario);
    if (finding.only_blocks) {
      if (i == result.violations()) page.heading("Clients block while these faults last (not counted as violations)");
      page.hanging("- ", fmt::format("{}", fmt::join(faults, "; ")));
      continue;
    }
    page.heading(fmt::format("{}. {} ({})", i + 1, titles_of(finding.failure),
                             finding.runs == 0 ? "replayed" : count_of(finding.runs, "run")));
    page.hanging("cause  ", finding.failure.cause);
    for (const std::string& fault : faults) page.hanging("fault  ", fault);
    if (!folder.empty()) page.line("file   " + plain(file_of(finding)));
  }
  if (result.violations() == 0) return page.take();
  write_scope(page, search);
  page.raw("");
  page.raw(folder.empty() ? "To save these as scenarios for run, view, shrink and explain, add --out DIR."
                          : "Thresholds and remedies: ./lockstep explain " +
                                plain(shell_word(file_of(result.findings.front())) + lock_command_flag()));
  return page.take();
}

std::string Report::json_lines() const {
  std::string lines;
  for (const Finding& finding : search.result.findings) {
    if (finding.only_blocks) continue;
    Json line = {{"checks", check_names(finding.failure.checks)}};
    line.update(changes_of(finding.scenario, search.scenario));
    line.update({{"runs", std::max<std::uint64_t>(finding.runs, 1)},
                 {"file", folder.empty() ? Json() : Json(file_of(finding))},
                 {"mechanism", name_of(finding.failure.mechanism)},
                 {"cause", finding.failure.cause}});
    lines += compact_text(line) + "\n";
  }
  return lines;
}

std::string Report::incidents_text() const {
  std::string text;
  for (std::size_t i = 0; i < search.result.incidents.size(); ++i) {
    const Incident& one = search.result.incidents[i];
    text += fmt::format(
        "No verdict{}: {}\n  input: {}\n", one.is_defect ? ", a defect of the simulator" : "", plain(one.what),
        folder.empty() ? compact_text(changes_of(one.scenario, search.scenario)) : plain(file_of_incident(i)));
  }
  return text;
}

std::string Report::junit_xml() const {
  const Result& result = search.result;
  const std::string suite = escaped(search.scenario.name);
  std::string cases;
  std::size_t tests = 0, skipped = 0;
  const auto add = [&](const std::string& name, std::string_view element, const std::string& message,
                       const std::string& body) {
    ++tests;
    cases += fmt::format(R"(    <testcase name="{}" classname="{}" time="0.000">)", name, suite);
    if (!element.empty())
      cases += fmt::format(R"(<{0} message="{1}">{2}</{0}>)", element, escaped(message), escaped(body));
    cases += "</testcase>\n";
  };
  for (const Finding& one : result.findings)
    if (!one.only_blocks)
      add(fmt::format("{}: {}", name_of(one.failure.check), name_of(one.failure.mechanism)), "failure",
          titles_of(one.failure) + ": " + one.failure.cause,
          folder.empty() ? compact_text(changes_of(one.scenario, search.scenario))
                         : "./lockstep run " + shell_word(file_of(one)) + lock_command_flag());
  for (const Incident& one : result.incidents)
    add(fmt::format("no verdict {}", tests - result.violations() + 1), "error", one.what,
        compact_text(changes_of(one.scenario, search.scenario)));
  for (std::size_t faults = 1; faults <= result.coverage.size(); ++faults) {
    skipped += result.is_complete(faults) ? 0 : 1;
    add("the search with " + count_of(faults, "fault") + " is complete", result.is_complete(faults) ? "" : "skipped",
        coverage_text(result), "");
  }
  const std::string counts =
      fmt::format(R"(tests="{}" failures="{}" errors="{}")", tests, result.violations(), result.incidents.size());
  return fmt::format(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"lockstep explore\" {0}>\n"
      "  <testsuite name=\"{1}\" {0} skipped=\"{2}\" time=\"0.000\">\n{3}  </testsuite>\n</testsuites>\n",
      counts, suite, skipped, cases);
}

}  // namespace lockstep::explore
