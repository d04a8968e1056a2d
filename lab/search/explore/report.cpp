#include "lab/search/explore/report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/contract/lua_code.hpp"
#include "lab/analysis/unused_parts.hpp"
#include "lab/input/units.hpp"
#include "lab/report/breach_lines.hpp"
#include "lab/report/junit_writer.hpp"
#include "lab/report/output.hpp"
#include "lab/report/seed_text.hpp"
#include "lab/report/table.hpp"
#include "lab/report/text_page.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/variation.hpp"
#include "lab/search/explore/margins.hpp"
#include "lab/search/tighten/drift.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/duration_text.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::explore {
namespace {

std::string titles_of(const Finding& finding) {
  if (finding.breach && !finding.is_violation) return "broken obligation";
  return finding.expectation ? "expectation " + finding.expectation->text
                             : check_titles(finding.failure.checks, finding.mechanism());
}

/// Without the faults and timings that the search has added.
const Scenario& base_of(const Finding& finding, const Exploration& search) {
  const analysis::Program* of_suite = search.result.program_of(finding);
  return of_suite != nullptr ? of_suite->scenario : search.scenario;
}

/// The keys in which a counterexample differs from its scenario; always "faults".
Json changes_of(const Scenario& found, const Scenario& scenario) {
  const Json json = to_json(found);
  Json changes = {{"faults", json.value("faults", Json::array())}};
  if (found.choices != scenario.choices) changes["choices"] = json.value("choices", Json::array());
  if (found.duration != scenario.duration) changes["duration"] = json.at("duration");
  if (found.clients != scenario.clients) changes["clients"] = json.value("clients", Json::object());
  if (found.network != scenario.network) changes["network"] = json.at("network");
  if (found.nodes != scenario.nodes) changes["nodes"] = json.at("nodes");
  if (found.algorithm != scenario.algorithm) changes["algorithm"] = json.at("algorithm");
  if (found.seed != scenario.seed) changes["seed"] = seed_json(found.seed);
  if (found.bounds != scenario.bounds) changes["bounds"] = json.value("bounds", Json::object());
  return changes;
}

std::vector<std::string> injected_text(const Scenario& found, const Scenario& scenario) {
  std::vector<std::string> lines = fault_texts(found);
  lines.erase(lines.begin(), lines.begin() + std::min(std::ssize(lines), std::ssize(scenario.faults)));
  for (std::size_t i = scenario.choices.size(); i < found.choices.size(); ++i)
    if (is_order(found.choices[i]))
      lines.push_back(fmt::format("event {} of {} goes last among simultaneous ones", found.choices[i].ordinal,
                                  found.choices[i].stream));
  if (lines.empty()) lines.emplace_back(found.faults.empty() ? "none" : "only the scenario's own");
  return lines;
}

bool is_race(const Finding& finding, const Scenario& scenario) {
  return finding.size.front() == 0 && finding.scenario.faults.empty() &&
         !timing_changes(finding.scenario, scenario).empty();
}

/// "fails with 1 fault: two holders"
std::string failure_text(const Finding& finding, const Scenario& scenario) {
  const auto faults = static_cast<std::uint64_t>(finding.size.front());
  const auto drifts = [](const Scenario& one) {
    return std::ranges::count_if(one.faults, tightening::is_drift_of_all);
  };
  const bool has_drift = drifts(finding.scenario) > drifts(scenario);
  return fmt::format("{}: {}",
                     faults > 0 ? (has_drift ? "fails with drift and " : "fails with ") +
                                      counted(faults, scenario.faults.empty() ? "fault" : "further fault")
                     : has_drift                                          ? "fails with drift"
                     : is_race(finding, scenario)                         ? "has a race, which needs no fault"
                     : timing_changes(finding.scenario, scenario).empty() ? "already fails in this scenario"
                                                                          : "fails in this scenario at another timing",
                     titles_of(finding));
}

/// The first line of its error, and the run that has it.
std::string incident_text(const Incident& incident, const Scenario& scenario) {
  std::string error = incident.what.substr(0, incident.what.find('\n'));
  if (error.ends_with('.')) error.pop_back();
  std::vector<std::string> faults;
  for (const FaultSpec& fault : incident.scenario.faults)
    if (is_injected(fault)) faults.push_back(fault_action_text(fault));
  const bool is_retimed = !timing_changes(incident.scenario, scenario).empty();
  return fmt::format("a run has no verdict: {}. {}", error,
                     !faults.empty()
                         ? fmt::format("Its {}: {}.", faults.size() == 1 ? "fault" : "faults", fmt::join(faults, "; "))
                     : is_retimed ? "It has another timing, and no further fault."
                                  : "It has no further fault.");
}

std::string headline_of(const Exploration& search, const analysis::Verdict& verdict) {
  const Result& result = search.result;
  const LockOptions& options = search.scenario.algorithm;
  const std::string lock = options.name == command_algorithm ? "The library's lock" : title_of_lock(options);
  const std::string caveats =
      fmt::format("{}{}", verdict.caveats.empty() ? "" : ", but ", fmt::join(verdict.caveats, ", and "));
  if (verdict.result == analysis::TestResult::not_tested)
    return result.incidents.empty() ? fmt::format("Not tested: {}.", verdict.reason)
                                    : "Not tested: " + incident_text(result.incidents.front(), search.scenario);
  if (result.violations() == 0) return fmt::format("No violation found{}.", caveats);
  const Finding& first = result.findings.front();
  // The findings may not all fit the screen.
  const auto damage = [](const CheckSet& checks, const char* lead) {
    return checks.any() ? lead + check_titles(checks) : "";
  };
  if (first.breach) {
    std::vector<std::string_view> names;
    for (const Finding& one : result.findings)
      if (one.breach) names.push_back(name_of(one.breach->obligation));
    std::vector<std::string> others;
    for (std::size_t i = 0; i < result.broken.size(); ++i)
      if (const std::string_view name = name_of(static_cast<analysis::Obligation>(i));
          result.broken[i] && std::count(names.begin(), names.end(), name) == 0)
        others.emplace_back(name);
    return fmt::format(
        "{} breaks {}: {}.{}", lock, names.size() == 1 ? "an obligation" : counted(names.size(), "obligation"),
        fmt::join(names, ", "), others.empty() ? "" : fmt::format(" Other runs break {} too.", in_a_row(others)));
  }
  const std::string failure = !result.no_progress.empty() && first.size.front() == 0
                                  ? "makes no progress: " + result.no_progress
                                  : failure_text(first, base_of(first, search));
  const std::string causes = counted(result.violations(), "cause") + " found" +
                             damage(result.violated() & ~first.failure.checks, ", which also lead to ");
  if (!first.is_shared())
    return fmt::format("{} {}. {}{}.", lock, failure,
                       first.blame == Blame::scenario && result.program_of(first) == nullptr
                           ? "No obligation was broken: look at the settings and the programs. "
                           : "",
                       causes);
  const bool is_filtered = search.options.checks.any() || search.options.only_expectations;
  const bool is_cut_short = !verdict.passed() && !result.coverage.empty() && !result.is_complete(1);
  const std::string no_own_failure =
      (result.is_judged && !search.options.against
           ? lock + " broke no obligation" + (is_filtered ? " that --check selects (omit it to test all)" : "")
           : fmt::format("{} has no failure that {} lacks", lock, result.reference)) +
      (is_cut_short                               ? ", but the search of single faults is not complete"
       : !verdict.passed() && result.keeps_starts ? ", but no client's start time could be searched"
                                                  : caveats);
  if (search.options.counts_own_only)
    return fmt::format("{}. Faults outside its contract cause {}{}.", no_own_failure,
                       counted(result.violations(), "failure"), damage(result.violated(), ", of these kinds: "));
  return fmt::format("{}. Even so, it {}. {}.", no_own_failure, failure, causes);
}

std::string stop_text(bool is_interrupted) {
  return is_interrupted ? "The search was interrupted."
                        : "The time budget ended the search, so its runs depend on the machine's speed.";
}

/// The headline, and the warnings about it.
std::vector<std::string> opening_of(const Exploration& search, const analysis::Verdict& verdict, bool is_interrupted,
                                    double seconds) {
  std::vector<std::string> lines = {headline_of(search, verdict)};
  if (search.result.is_cut_short && !is_interrupted && verdict.result == analysis::TestResult::not_tested)
    lines.push_back(fmt::format("The time budget ended the search{}. Raise it with --budget, or search fewer --faults.",
                                seconds < 1 ? "" : fmt::format(" after {:.0f} s", seconds)));
  else if (search.result.is_cut_short)
    lines.push_back(stop_text(is_interrupted));
  for (const std::string& warning : search.result.warnings) lines.push_back("Warning: " + warning);
  for (const Margin& margin : search.result.margins) lines.push_back(text_of(margin));
  return lines;
}

std::vector<int> lines_of(const analysis::Breach& breach) {
  std::vector<int> lines;
  for (const analysis::SourcePlace& place : breach.places)
    for (const int line : place.lines)
      if (std::count(lines.begin(), lines.end(), line) == 0) lines.push_back(line);
  return lines;
}

bool has_searched(const Result& result) { return result.no_progress.empty() || result.runs() > 0; }

/// The checks, and the functions of the lock, that no run exercised.
std::vector<std::string> omissions_of(const Exploration& search, const analysis::Verdict& verdict) {
  std::vector<std::string> lines;
  if (const std::string idle = verdict.not_exercised_text(); !idle.empty())
    lines.push_back("Not exercised: " + idle + ".");
  const Result& result = search.result;
  if (std::string note = analysis::note_on_equal_tokens(result.observed); !note.empty())
    lines.push_back(std::move(note));
  if (result.is_judged && !result.programs.empty() && result.own_failures() == 0 &&
      result.observed.has(analysis::Observation::grant))
    if (const auto idle =
            analysis::unexercised_obligations(result.programs.front().contract, result.used, result.observed);
        !idle.empty())
      lines.push_back(fmt::format("Obligations not exercised: {}.", fmt::join(idle, "; ")));
  if (result.is_judged && !result.programs.empty() && !search.options.has_suite && result.own_failures() == 0 &&
      (search.options.counts_own_only || find_algorithm(search.scenario.algorithm.name)->terms_are_declared))
    if (const auto unused = analysis::unused_text(result.programs.front().contract, result.used); !unused.empty())
      lines.push_back(fmt::format("In these programs, {}: add --suite.", fmt::join(unused, ", ")));
  return lines;
}

/// What limits the news that no obligation was broken.
std::vector<std::string> allowances_of(const Result& result) {
  if (!result.longest_free_wait || result.own_failures() > 0) return {};
  std::vector<std::string> counts;
  counts.reserve(result.excuses.size());
  for (const auto& [name, runs] : result.excuses) counts.push_back(fmt::format("{} {}", plain(name), runs));
  return {counts.empty() ? "No run needed an excuse." : fmt::format("Runs excused: {}.", fmt::join(counts, ", ")),
          fmt::format("Longest wait for a free lock without a fault: {}.",
                      words_of(Duration(std::chrono::round<std::chrono::milliseconds>(*result.longest_free_wait))))};
}

/// What else than the lock's code may be wrong.
std::string_view hint_for(const Finding& finding, const analysis::Contract& contract) {
  using enum analysis::Obligation;
  const analysis::Obligation broken = finding.breach.value().obligation;
  const LockOptions& lock = finding.scenario.algorithm;
  if (broken == availability && contract.voters > 1 && !lock.backoff && lock.retry_delay.is_constant())
    return "with a constant \"retry_delay\", clients that have split the nodes between them meet again";
  if (!find_algorithm(lock.name)->terms_are_declared) return "";
  if (broken == exclusion && contract.is_exclusive() && finding.scenario.faults.empty() && contract.warnings.empty())
    return "a semaphore or read-write lock declares the term permits or shared";
  if (broken == ownership && analysis::program_of(finding.scenario) == analysis::nested_acquire)
    return "a lock that is not meant to be nested declares the term reentrant = false";
  const LuaSource* script = lua_source_of(lock);
  if (broken == renewal && finding.breach->lacks_loss_signal &&
      (script == nullptr || !analysis::has_lua_code(script->text, "lost(")))
    return "a lock that promises no signal declares the term loss_signal = false";
  return "";
}

void write_finding(TextPage& page, std::size_t number, const Finding& finding, const Exploration& search) {
  const Scenario& scenario = base_of(finding, search);
  const std::string runs = finding.runs == 0 ? "replayed" : counted(finding.runs, "run");
  const std::string& cause = finding.failure.cause;
  if (const std::optional<analysis::Breach>& breach = finding.breach) {
    page.heading(fmt::format("{}. {} ({})", number, name_of(breach->obligation), runs));
    write_breach(page, *breach, scenario);
    if (finding.is_violation)
      page.hanging("damage ",
                   fmt::format("{}: {}", titles_of(finding), breach->damage.empty() ? cause : breach->damage));
    if (!finding.is_violation) page.hanging("risk   ", risk_of(breach->obligation));
  } else {
    page.heading(
        fmt::format("{}. {}{} ({})", number, is_race(finding, scenario) ? "race: " : "", titles_of(finding), runs));
    std::string brief = finding.failure.steps.reason;
    for (std::size_t i = 0; i < finding.failure.steps.steps.size(); ++i)
      brief += fmt::format("{}({}) {}",
                           i > 0           ? "; "
                           : brief.empty() ? ""
                                           : " ",
                           i + 1, finding.failure.steps.steps[i].brief);
    page.hanging("cause  ", page.wording(cause, brief));
  }
  const analysis::Program* of_suite = search.result.program_of(finding);
  if (of_suite != nullptr) page.hanging("suite  ", of_suite->name);
  for (const std::string& fault : injected_text(finding.scenario, scenario)) page.hanging("fault  ", fault);
  if (const std::vector<std::string> timing = timing_changes(finding.scenario, scenario); !timing.empty())
    page.hanging("timing ", fmt::format("{}", fmt::join(timing, "; ")));
  if (!finding.breach || search.result.programs.empty()) return;
  if (const std::string_view hint = hint_for(finding, search.result.programs.front().contract); !hint.empty())
    page.hanging("note   ", hint);
}

/// "two holders, lost update: pause alice, for 9s (paused_past_expiry)"
std::string limit_text(const Finding& finding, const Scenario& scenario) {
  std::vector<std::string> faults = injected_text(finding.scenario, scenario);
  for (std::size_t i = scenario.faults.size(); i < finding.scenario.faults.size(); ++i)
    faults[i - scenario.faults.size()] = fault_action_text(finding.scenario.faults[i]);
  std::string text = fmt::format("{}: {}", titles_of(finding), fmt::join(faults, "; "));
  if (finding.mechanism() != Mechanism::unknown) return fmt::format("{} ({})", text, name_of(finding.mechanism()));
  return finding.failure.mechanism == Mechanism::unknown ? fmt::format("{} ({})", text, finding.failure.cause) : text;
}

/// From the finding with this index on.
void write_limits(TextPage& page, std::size_t first, const Exploration& search) {
  const Result& result = search.result;
  const std::size_t end = result.violations();
  if (first == end) return;
  // Until a bug is fixed, it may have a part in any of them.
  const Shown shown =
      result.findings.front().breach && search.options.counts_own_only ? Shown::in_details : Shown::if_room;
  page.part(shown);
  page.heading((result.is_judged && !search.options.against ? "Other failures, not traced to a broken obligation"
                                                            : "Limits that " + result.reference + " shares") +
               fmt::format(" ({} in all)", end - first));
  for (std::size_t i = first; i < end; ++i) {
    page.hanging("- ", limit_text(result.findings[i], base_of(result.findings[i], search)));
    page.part(shown);
  }
}

void write_coverage(TextPage& page, const Result& result, bool is_good_news, double seconds, RunCounts counts) {
  // A headline that clears the lock says itself whether the search was complete.
  const bool clears_lock = result.own_failures() == 0;
  // The lines of a mistake take the room of what else was searched.
  const bool has_lines = !clears_lock && result.findings.front().breach.value_or(analysis::Breach()).places.size() > 1;
  const bool may_have_more = !clears_lock && !has_lines && !result.is_complete(1);
  page.part(clears_lock || may_have_more ? Shown::always : Shown::in_details);
  page.heading("Searched");
  page.hanging("Fault menu: ", result.menu.empty() ? "no kind of fault fits" : result.menu);
  if (!has_searched(result)) return;
  page.part(clears_lock ? Shown::always : Shown::in_details);
  for (const std::string& line : timing_lines(result, counts)) page.paragraph(line);
  const Shown otherwise = clears_lock ? Shown::if_room : Shown::in_details;
  page.part(is_good_news || may_have_more ? Shown::always : otherwise);
  for (const std::string& line : coverage_lines(result, counts)) page.paragraph(line);
  page.part(is_good_news ? Shown::always : otherwise);
  page.paragraph(remaining_text(result, seconds));
}

void write_scope(TextPage& page, const Exploration& search, const analysis::Verdict& verdict, double seconds,
                 RunCounts counts) {
  const Result& result = search.result;
  Scenario as_run = search.scenario;
  as_run.duration = result.horizon;
  std::vector<std::string> checked, left_out;
  for (const analysis::CheckVerdict& one : verdict.checks)
    if (one.is_relevant && one.status != analysis::CheckStatus::not_exercised)
      checked.emplace_back(title_of(one.check));
  for (const NumberExpectation& one : as_run.expect.numbers)
    (std::count(search.options.expectations.begin(), search.options.expectations.end(), one) > 0 ? checked : left_out)
        .push_back(one.text);
  page.part(Shown::always);
  for (const std::string& warning : analysis::setup_warnings(as_run)) page.hanging("Warning: ", warning);
  const LockOptions& lock = as_run.algorithm;
  if (find_algorithm(lock.name)->uses("ttl") && lock.ttl != LockOptions::no_ttl &&
      lock.ttl + lock.lock_delay >= result.horizon)
    page.hanging("Warning: ", "the runs are too short for the lock to expire; lengthen them with --until.");
  // It limits good news.
  const Shown shown = result.violations() == 0 || verdict.passed() ? Shown::always : Shown::in_details;
  write_coverage(page, result, shown == Shown::always, seconds, counts);
  page.part(result.violations() == 0 ? shown : Shown::in_details);
  page.hanging("Checks: ", checked.empty() ? "none was exercised" : fmt::format("{}", fmt::join(checked, ", ")));
  page.part(shown);
  if (!left_out.empty())
    page.hanging("Left out: ", fmt::format("the expectation{} {}; add --check expect", left_out.size() == 1 ? "" : "s",
                                           fmt::join(left_out, ", ")));
  page.hanging("Runs: ",
               fmt::format("{} each, with this scenario's programs{}{}{}", format_duration(result.horizon),
                           as_run.faults.empty() ? "" : ", its own " + counted(as_run.faults.size(), "fault"),
                           varies_seed(search.options.timing, as_run) ? "" : fmt::format(" and seed {}", as_run.seed),
                           result.is_shuffled ? "; program points in random order, since there are many" : ""));
  std::vector<std::string_view> suite;
  for (const analysis::Program& program : result.programs)
    if (!program.name.empty() && !program.is_pair) suite.push_back(program.name);
  const auto pairs =
      std::count_if(result.programs.begin(), result.programs.end(), [](auto& one) { return one.is_pair; });
  if (!suite.empty())
    page.hanging("Suite: ",
                 fmt::format("{}{}", fmt::join(suite, ", "),
                             pairs == 0 ? "" : "; " + counted(pairs, "pair") + " of these, with random faults only"));
  if (result.is_judged && !result.programs.empty()) {
    const analysis::Contract& contract = result.programs.front().contract;
    page.hanging("Contract: ", contract.text() + (contract.key == analysis::Contract::Key::none
                                                      ? "; judged by what its clients see, not by its keys"
                                                      : ""));
    for (const std::string& line : allowances_of(result)) page.paragraph(line);
  } else if (search.options.compares && result.reference.empty() &&
             (result.violations() > 0 || search.options.has_suite)) {
    page.hanging("Contract: ", "no contract fits these clients and their lock, so every failure counts");
  }
  page.part(Shown::in_details);
  if (suite.empty()) page.hanging("Lock loss: ", describe_lock_loss(as_run));
}

}  // namespace

static std::string file_in(const std::string& folder, const std::string& name) {
  return folder.empty() ? "" : replaceable_name((std::filesystem::path(folder) / name).string(), FileKind::scenario);
}

std::string Report::file_of(const Finding& finding) const {
  return finding.only_blocks ? "" : file_in(folder, file_name_of(finding, search.scenario));
}

std::string Report::file_of_incident(std::size_t index) const {
  return file_in(folder, fmt::format("{}.no-verdict-{}.json", search.scenario.name, index + 1));
}

std::vector<std::string> Report::summary() const {
  const analysis::Verdict found = verdict();
  std::vector<std::string> lines = opening_of(search, found, is_interrupted, seconds);
  if (has_searched(search.result))
    lines.insert(lines.end(), {timing_text(search.result), coverage_text(search.result)});
  if (std::string rest = remaining_text(search.result, seconds); !rest.empty()) lines.push_back(std::move(rest));
  for (std::string& line : allowances_of(search.result)) lines.push_back(std::move(line));
  for (std::string& line : omissions_of(search, found)) lines.push_back(std::move(line));
  return lines;
}

TextPage Report::page_for(const Console& console) const {
  const Result& result = search.result;
  TextPage page(console, page_width_of(console));
  page.heading("Verdict");
  const analysis::Verdict found = verdict();
  const RunCounts counts = console.is_brief ? RunCounts::total : RunCounts::each;
  for (const std::string& line : opening_of(search, found, is_interrupted, seconds)) page.paragraph(line);
  if (result.violations() > 0 && result.findings.front().breach) page.part(Shown::in_details);  // no good news to limit
  for (const std::string& line : omissions_of(search, found)) page.paragraph(line);
  if (result.violations() == 0) write_scope(page, search, found, seconds, counts);
  page.part(Shown::always);
  if (!replays.empty()) {
    const auto skipped =
        std::count_if(replays.begin(), replays.end(), [](const Replay& one) { return !one.skipped.empty(); });
    const auto failing =
        std::count_if(replays.begin(), replays.end(), [](const Replay& one) { return !one.findings.empty(); });
    page.heading(fmt::format("Saved counterexamples, replayed: {} of {} failed{}", failing,
                             std::ssize(replays) - skipped,
                             skipped == 0 ? "" : fmt::format(", and {} more could not be run", skipped)));
  }
  page.part(Shown::if_room);
  for (const Replay& one : replays)
    page.hanging(!one.skipped.empty()   ? "skipped      "
                 : one.findings.empty() ? "passes now   "
                                        : "still fails  ",
                 one.file + (one.skipped.empty() ? "" : ": " + one.skipped));
  const bool counts_limits = !search.options.counts_own_only && result.own_failures() == 0;
  const std::size_t in_full = counts_limits ? std::min<std::size_t>(result.violations(), 1) : result.own_failures();
  for (std::size_t i = 0; i < in_full; ++i) {
    page.part(i == 0 ? Shown::always : Shown::if_room);
    write_finding(page, i + 1, result.findings[i], search);
    if (!folder.empty()) page.line("file   " + plain(file_of(result.findings[i])));
    page.part(Shown::in_details);
    if (const std::optional<analysis::Breach>& breach = result.findings[i].breach)
      for (const std::string& event : breach->events) page.hanging("event  ", event);
  }
  if (result.violations() > 0) write_scope(page, search, found, seconds, counts);
  write_limits(page, in_full, search);
  page.part(Shown::in_details);
  std::set<std::vector<std::string>> listed_as_blocking;
  for (std::size_t i = result.violations(); counts_limits && i < result.findings.size(); ++i) {
    const std::vector<std::string> faults =
        injected_text(result.findings[i].scenario, base_of(result.findings[i], search));
    if (i == result.violations()) page.heading("Clients block while these faults last (not counted as violations)");
    if (listed_as_blocking.insert(faults).second) page.hanging("- ", fmt::format("{}", fmt::join(faults, "; ")));
  }
  return page;
}

std::string Report::findings_text(const Console& console) const { return page_for(console).take(); }

std::string Report::text(const Console& console) const {
  TextPage page = page_for(console);
  if (search.result.violations() == 0) return page.take();
  page.part(Shown::always);
  page.heading("Next");
  const Finding& first = search.result.findings.front();
  std::string command = program_name() + (first.is_violation ? " explain" : " run");
  // The run has other failures too, of which `explain` would take the worst.
  if (first.is_violation && (!first.is_worst || first.scenario.expect.sometimes != listed_checks(first.failure.checks)))
    command +=
        fmt::format(" --check {}", first.failure.mechanism == Mechanism::unknown ? name_of(first.failure.check)
                                                                                 : name_of(first.failure.mechanism));
  if (folder.empty())
    page.paragraph("To save these as scenarios for run, view, shrink and explain, add --out DIR.");
  else
    page.command(first.is_violation ? "Thresholds and remedies: " : "The run: ",
                 command + ' ' + shell_word(file_of(first)) + lock_command_flag(search.scenario.lock_command),
                 command + (!search.scenario.lock_command ? " FILE" : " FILE, with the same --lock-command") +
                     ", where FILE is " + file_of(first));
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
                 {"mechanism", name_of(finding.mechanism())},
                 {"cause", finding.failure.cause}});
    if (!search.result.reference.empty())
      line.update({{"reference", search.result.reference}, {"shared", finding.is_shared()}});
    if (const std::optional<analysis::Breach>& breach = finding.breach)
      line.update({{"obligation", name_of(breach->obligation)},
                   {"broken", breach->what},
                   {"request", breach->request.empty() ? Json() : Json(breach->request)},
                   {"line", breach->line == 0 ? Json() : Json(breach->line)},
                   {"lines", lines_of(*breach)},
                   {"at", place_of(*breach, finding.scenario)},
                   {"evidence", breach->events}});
    if (const analysis::Program* of_suite = search.result.program_of(finding)) line["program"] = of_suite->name;
    if (finding.expectation) line["expectation"] = finding.expectation->text;
    lines += compact_text(line) + "\n";
  }
  return lines;
}

std::string Report::json_line_of_pass() const {
  const Result& result = search.result;
  Json line = Json::object();
  if (result.longest_free_wait && result.own_failures() == 0)
    line = {{"excuses", result.excuses}, {"longest_free_wait_ns", result.longest_free_wait->count()}};
  for (const Margin& margin : result.margins) {
    Json entry = {{"of", margin.subject}};
    const auto put = [&](const std::string& name, Amount value) {
      entry[name + (margin.quantity == Quantity::drift ? "_ppm" : "_ns")] =
          std::llround(number_of(margin.quantity, value));
    };
    put("searched_to", margin.searched_to);
    if (const std::optional<tightening::Tightened>& nearest = margin.nearest) {
      put("fails", nearest->run.value);
      entry.update({{"check", name_of(nearest->run.check)}, {"solved", nearest->is_solved}});
    }
    line["margins"].push_back(std::move(entry));
  }
  return line.empty() ? "" : compact_text(line) + "\n";
}

std::string Report::incidents_text() const {
  std::string text;
  for (std::size_t i = 0; i < search.result.incidents.size(); ++i) {
    const Incident& one = search.result.incidents[i];
    if (i > 0 && one.what == search.result.incidents[i - 1].what) continue;
    text += fmt::format("No verdict{}: {}\n", one.is_defect ? ", a defect of the simulator" : "", plain(one.what));
    text += fmt::format("  input: {}\n", folder.empty() ? compact_text(changes_of(one.scenario, search.scenario))
                                                        : plain(file_of_incident(i)));
  }
  return text;
}

std::string Report::junit_xml() const {
  using Outcome = junit::Case::Outcome;
  const Result& result = search.result;
  junit::Suite suite{.name = search.scenario.name};
  for (const Finding& one : result.findings) {
    if (one.only_blocks) continue;
    std::string name = one.name();
    name.replace(name.find('.'), 1, ": ");
    const std::string blame =
        one.breach        ? fmt::format(" (it breaks {}: {})", name_of(one.breach->obligation), one.breach->what)
        : one.is_shared() ? " (not the lock's own mistake)"
                          : "";
    suite.cases.push_back(
        {name, one.is_shared() && search.options.counts_own_only ? Outcome::skipped : Outcome::failure,
         titles_of(one) + ": " + one.failure.cause + blame,
         folder.empty()
             ? compact_text(changes_of(one.scenario, search.scenario))
             : program_name() + " run " + shell_word(file_of(one)) + lock_command_flag(search.scenario.lock_command)});
  }
  for (std::size_t i = 0; i < result.incidents.size(); ++i)
    suite.cases.push_back({fmt::format("no verdict {}", i + 1), Outcome::error, result.incidents[i].what,
                           compact_text(changes_of(result.incidents[i].scenario, search.scenario))});
  suite.cases.push_back({"the search for races is complete",
                         result.races.parents > 0 && result.races.is_complete() ? Outcome::pass : Outcome::skipped,
                         timing_text(result)});
  for (std::size_t faults = 1; faults <= result.coverage.size(); ++faults)
    suite.cases.push_back({"the search with " + counted(faults, "fault") + " is complete",
                           result.is_complete(faults)                 ? Outcome::pass
                           : faults <= search.options.required_faults ? Outcome::error
                                                                      : Outcome::skipped,
                           coverage_text(result)});
  if (result.is_cut_short)
    suite.cases.push_back({"the search ran to its end", Outcome::skipped, stop_text(is_interrupted)});
  const analysis::Verdict found = verdict();
  if (!found.reason.empty() && result.incidents.empty() && result.is_complete(search.options.required_faults))
    suite.cases.push_back({"the search has a verdict", Outcome::error, found.reason});
  for (const analysis::CheckVerdict& one : found.checks)
    if (one.is_relevant && one.status == analysis::CheckStatus::not_exercised)
      suite.cases.push_back({std::string(name_of(one.check)) + " is exercised", Outcome::skipped, one.reason});
  return junit::xml_of("lockstep explore", {suite});
}

}  // namespace lockstep::explore
