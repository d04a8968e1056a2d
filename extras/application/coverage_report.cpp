#include <fmt/ranges.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <utility>

#include "extras/application/leases.hpp"
#include "extras/application/narration.hpp"
#include "extras/application/report.hpp"
#include "lab/report/plain_numbers.hpp"
#include "lab/report/table.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

std::string some_of(std::vector<std::string> phrases) {
  constexpr std::size_t most = 3;
  if (const std::size_t count = phrases.size(); count > most) {
    phrases.resize(most);
    phrases.push_back(fmt::format("{} more", count - most));
  }
  return in_a_row(phrases);
}

std::string faults_text(const Subject& subject, const Coverage& coverage) {
  std::vector<std::string> kinds;
  for (const auto& [kind, bound] : subject.test.menu) {
    if (!coverage.faults.contains(kind)) continue;
    std::string text = boost::replace_all_copy(std::string(name_of(kind)), "_", " ");
    if (kind == Fault::Kind::pause) text += " up to " + length_text(subject.longest(kind));
    Duration downtime = -1ns;
    for (std::size_t i = 0; i < subject.test.processes.size() && kind == Fault::Kind::crash; ++i)
      if (subject.test.processes[i].restarts) downtime = std::max(downtime, subject.lengths_of({kind, {i}}).second);
    if (kind == Fault::Kind::crash)
      text += downtime < 0ns ? " without restart" : " with restart within " + length_text(downtime);
    kinds.push_back(std::move(text));
  }
  return in_a_row(kinds);
}

std::string horizon_text(const Subject& subject, const Coverage& coverage) {
  const Test& test = subject.test;
  const MeasuredLease& lease = coverage.lease;
  std::vector<std::string> sentences;
  if (lease.writes > 0)
    sentences.push_back(fmt::format(
        "Looked {} ahead after a crash at {}{}: {}.", length_text(horizon), counted(lease.writes, "write"),
        lease.is_complete ? "" : ", not complete",
        lease.length > 0ns ? "recovery takes up to " + length_text(lease.length) : "no late recovery was seen"));
  if (test.lease < lease.length)
    sentences.emplace_back("The test's assertions depend on time, and cannot wait for that.");
  if (test.has_daemon())
    sentences.push_back(
        fmt::format("Daemons ran for {}{}.", length_text(test.duration),
                    lease.writes == 0 ? "" : ", or " + length_text(test.duration_of_daemons(true)) + " after a fault"));
  if (coverage.excused)
    sentences.push_back(fmt::format("In {} the final check failed at first, and held within {}.",
                                    counted(coverage.excused_runs, "run"), length_text(coverage.excused->holds_with)));
  if (lease.needs_each_poll)
    sentences.emplace_back("Recovery needs each poll, so the search skipped no idle time.");
  else if (lease.exact_for > 0ns)
    sentences.push_back("A crash left writes undone, also when each poll was made for " +
                        length_text(lease.exact_for / 1s * 1s) + ". Beyond that, idle time was skipped.");
  else if (test.skips_idle_time() || lease.has_skipped)
    sentences.emplace_back("Idle time was skipped.");
  if (coverage.failing_duration)
    sentences.push_back("With a duration of " + length_text(coverage.failing_duration->duration) +
                        ", the test fails without any fault.");
  return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace

std::string coverage_report(const Subject& subject, const RunRecord& plain, const Coverage& coverage,
                            const std::vector<std::string>& uninspected, const std::string& time) {
  const Test& test = subject.test;
  std::set<std::string> checked;
  for (const Step& step : plain.steps)
    for (const Access& access : step.accesses)
      if (const std::string& key = access.key;
          step.process == test.processes.size() && (!key.starts_with(sql_key("")) || key.starts_with(table_key(""))))
        checked.insert(abbreviated(boost::trim_left_copy_if(key, std::logical_not()), 40));
  std::string text = test.has_check ? "" : " There is no final check.";
  for (const auto& [name, recorder] : test.recorders)
    if (!coverage.effects.contains(name)) text += fmt::format(" No process ever called {}.", name);
  if (plain.rejected_statement != none)
    text += fmt::format(" Even without a fault, {} got {}.", plain.steps[plain.rejected_statement].place,
                        plain.steps[plain.rejected_statement].reply);
  for (const auto& [key, use] : coverage.keys)
    if (use.is_claimed && use.expired == 0 && use.ttl > subject.longest(Fault::Kind::crash) && use.ttl <= 15min + 1s &&
        !test.menu.empty()) {
      text += fmt::format(" No fault outlasted {0}: for that, use \"crash<={1}s,pause<={1}s\".", abbreviated(key, 40),
                          use.ttl / 1s + 10);
      break;
    }
  if (!coverage.has_write) text += " No process ever changed anything.";
  text += '\n';
  const auto line = [&text](std::string_view label, const std::string& words) {
    for (const std::string& part : wrapped(words, 96))
      text += fmt::format("  {:<11} {}\n", std::exchange(label, ""), part);
  };
  const auto tier = [&](Coverage::Tier one) {
    if (coverage.runs[one] == 0 && !coverage.is_complete[one]) return std::string("not begun");
    return counted(coverage.runs[one], "run") + (coverage.is_complete[one] ? "" : ", not complete");
  };
  const bool has_sql = plain.count(Step::Kind::statement) > 0,
             has_redis = plain.count(Step::Kind::command) > 0 || !has_sql;
  std::vector<std::string> requests;
  if (has_redis) requests.push_back(counted(plain.count(Step::Kind::command), "command"));
  if (has_sql) requests.push_back(counted(plain.count(Step::Kind::statement), "SQL statement"));
  requests.push_back(counted(plain.count(Step::Kind::effect), "effect"));
  line("Plain run",
       fmt::format("{} in {}.{}", in_a_row(requests), short_time(static_cast<double>(plain.end.count())),
                   checked.empty() ? "" : " The final check read " + some_of({checked.begin(), checked.end()}) + '.'));
  line("Races", fmt::format("{}, by late starts and by delays of up to {}. One at a time: {}. Several: {}.",
                            counted(coverage.orders, "order"), length_text(jitter), tier(Coverage::reordered),
                            tier(Coverage::races)));
  if (const std::string faults = faults_text(subject, coverage); !faults.empty())
    line("Faults", fmt::format("{}. At every step: {}. With other lengths and orders: {}.{}", faults,
                               tier(Coverage::single), tier(Coverage::retimed),
                               test.max_faults > 1
                                   ? fmt::format(" Up to {} in a run: {}.", test.max_faults, tier(Coverage::several))
                                   : ""));
  line("Random", tier(Coverage::random) + '.');
  if (const std::string words = horizon_text(subject, coverage); !words.empty()) line("Horizon", words);

  std::vector<std::string> locks, claims, lasting, untested;
  for (const auto& [key, use] : coverage.keys) {
    const std::string name = abbreviated(key, 40);
    if (subject.locks.contains(key))
      locks.push_back(
          fmt::format("{} (contended in {}, expired in {})", name, counted(use.contended, "run"), use.expired));
    else if (use.is_claimed)
      claims.push_back(name);
    if (use.ttl > 0ns && use.expired == 0)
      lasting.push_back(fmt::format("{} (TTL {})", name,
                                    length_text(use.ttl > 10s ? std::chrono::round<std::chrono::seconds>(use.ttl)
                                                              : (use.ttl + 5ms) / 10ms * 10ms)));
  }
  if (has_redis)
    line("Locks", (locks.empty() ? "none recognised."
                                 : some_of(locks) + " kept the obligations ownership, expiry and release.") +
                      (claims.empty() ? "" : " Not judged as a lock: " + some_of(claims) + '.'));
  using enum Fault::Kind;
  for (const Fault::Kind kind : {crash, pause, disconnect, data_loss})
    if (!coverage.faults.contains(kind) && (kind != data_loss || has_redis) &&
        (kind != disconnect || !test.menu.contains(kind) || !coverage.faults.contains(failed_effect)))
      untested.emplace_back(name_of(kind));
  if (test.max_faults == 1 && !test.menu.empty()) untested.emplace_back("two faults in a run");
  untested.emplace_back("clock skew and other times of day");
  if (test.has_daemon())
    untested.push_back("daemons beyond the duration of " +
                       length_text(test.duration_of_daemons(!coverage.faults.empty() && !test.menu.empty())));
  if (!lasting.empty()) untested.push_back("the expiry of " + some_of(lasting));
  if (plain.hosts.size() > 1)
    untested.push_back("separate servers for " + some_of({plain.hosts.begin(), plain.hosts.end()}));
  if (has_sql)
    untested.emplace_back("races within an SQL statement or function, other than at its waits and its commit");
  if (coverage.faults.contains(pause) && coverage.lease.length > subject.longest(pause))
    untested.push_back("the expiry of a lease during a pause of more than " + length_text(subject.longest(pause)));
  std::vector<std::string> reliable;
  for (const auto& [name, recorder] : test.recorders)
    if (!recorder.fails) reliable.push_back(name);
  if (!reliable.empty()) untested.push_back("a failure of " + some_of(reliable) + " (the option fails)");
  if (!plain.batches.empty())
    untested.push_back("races between the statements that are sent together at " +
                       some_of({plain.batches.begin(), plain.batches.end()}));
  if (plain.merged_databases.size() > 1)
    untested.push_back("separate databases for " +
                       some_of({plain.merged_databases.begin(), plain.merged_databases.end()}));
  if (!uninspected.empty())
    untested.push_back("fakes in the memory of " + some_of(uninspected) + ", where the final check could not run");
  if (coverage.too_long > 0)
    untested.push_back(fmt::format("{} of over {} steps", counted(coverage.too_long, "run"), grouped(steps_max)));
  line("Not tested", fmt::format("{}.", fmt::join(untested, "; ")));
  if (!time.empty()) line("Time", time);
  return text;
}

std::string late_pass_warning(const Coverage& coverage) {
  const std::optional<ExcusedFailure>& excused = coverage.excused;
  if (!excused) return "";
  return fmt::format(
      "This test passed, but in {} the final check failed and only held later: it failed when daemons ran for {} ({}), "
      "and held with {}. Other runs may have failed differently. Unless a later write only hides that, set the option "
      "duration to the time that a recovery may take.",
      counted(coverage.excused_runs, "run"), length_text(excused->fails_with),
      abbreviated(excused->failure.message, 120), length_text(excused->holds_with));
}

std::string doubts_about_pass(const Test& test, const Coverage& coverage, const std::string& limit) {
  std::vector<std::string> doubts;
  std::set<Caveat> undeclared;
  const auto add = [&](Caveat caveat, std::string text) {
    if (test.declared_caveats.contains(caveat)) return;
    doubts.push_back(doubts.empty() ? std::move(text) : "Also, " + text);
    undeclared.insert(caveat);
  };
  if (!coverage.is_complete[Coverage::reordered])
    add(Caveat::untried_races, fmt::format("{} ended the search after {}, before each single reordering was tried.",
                                           limit, counted(coverage.all_runs(), "run")));
  if (!coverage.has_write)
    add(Caveat::no_writes, "no process wrote anything in any run. Does the code swallow an error?");
  if (coverage.omits_delayed_work)
    add(Caveat::late_recovery,
        "the runs end before the daemons have done their delayed work. Set the option duration.");
  if (!coverage.lease.is_complete && !test.has_own_duration)
    add(Caveat::late_recovery,
        "the time to recover from a crash could not be measured after each write. Set the option duration.");
  if (test.lease < coverage.lease.length && !test.has_own_duration)
    add(Caveat::late_recovery,
        fmt::format(
            "the runs end before a recovery of up to {}, since the test's assertions depend on time. Record the "
            "effect with a recorder, or set the option duration.",
            length_text(coverage.lease.length)));
  if (coverage.failing_duration && !test.has_own_duration)
    add(Caveat::late_recovery,
        fmt::format("with a duration of {} the test fails without any fault ({}). If that is no bug, set the option "
                    "duration.",
                    length_text(coverage.failing_duration->duration),
                    abbreviated(coverage.failing_duration->message, 120)));
  if (doubts.empty()) return "";
  std::vector<std::string_view> names;
  names.reserve(undeclared.size());
  for (const Caveat caveat : undeclared) names.push_back(caveat_names[static_cast<std::size_t>(caveat)]);
  return fmt::format(R"({} If the test means this, list "{}" in the option caveats.)", fmt::join(doubts, " "),
                     fmt::join(names, R"(" and ")"));
}

}  // namespace lockstep::application
