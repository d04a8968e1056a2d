#include "extras/choose/advice_tables.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "extras/choose/advice_words.hpp"
#include "extras/choose/quantities.hpp"
#include "lab/sweep/engine/answer.hpp"

namespace lockstep::choose {
namespace {

using Cells = std::vector<std::string>;

std::string renew_cell(const Option& option) {
  if (const auto period = renewal_period(option)) return about(*period);
  return is_renewed(option) ? "auto" : "-";
}

Cells outcome_cells(const Findings& found) {
  const Option& option = found.option;
  // A holder that watches can still lose the race with its write, however rarely the trials see it.
  const bool is_bound = found.harmed.value == 0 && found.doubled.value > 0 && found.harmed.high >= 0.01;
  const bool has_token = found.fenced && !terms_of(option).hides_token;
  return {has_ttl(option) ? setting_words(option.ttl) : "-",
          renew_cell(option),
          recovery_words(found),
          number_cell(found.doubled),
          is_bound ? "<" + count_words(found.harmed.high) : number_cell(found.harmed),
          has_token ? number_cell(found.fenced.value_or(Monthly())) : "-"};
}

Cells cause_cells(const Findings& found, std::size_t causes) {
  Cells cells;
  for (std::size_t i = 0; i < causes; ++i) cells.push_back(number_cell({.value = found.by_cause.at(i)}));
  return cells;
}

Cells load_cells(const Load& load) {
  const auto wait = [](std::optional<Duration> length) { return length ? about(*length) : "unbounded"; };
  return {count_words(load.throughput), wait(load.wait_p50), wait(load.wait_p99)};
}

}  // namespace

std::string duplicates_name(const JobSystem& system) {
  return system.shape == Workload::leader ? "Split brains" : "Duplicates";
}

std::string lock_label(const Option& option) {
  std::string label(title_of(option));
  if (option.is_elsewhere && option.setup->servers == Servers::replica) label += " (HA)";
  if (option.has_fixed_lease) label += " (fixed lease)";
  if (option.waits > 0s) label += " +wait";
  if (option.once_per_tick) label += " +once";
  if (option.durable) label += " +fsync";
  if (option.hold_at_least > 0s) label += " +hold";
  if (option.watch && can_watch(option)) label += " +watch";
  return label;
}

std::vector<AdviceTable> tables_of(const JobSystem& system, const Advice& advice, bool all) {
  const bool counts_jobs = system.shape == Workload::jobs || system.shape == Workload::scheduled;
  AdviceTable outcomes{
      duplicates_name(system) + " a month" +
          (counts_jobs ? " (jobs a month: " + count_words(system.jobs_a_month()) + ")" : ""),
      {{"", "lock", "TTL", "renew", "recovery", "total", "stale", "fenced"}},
      std::string(system.has_guessed_ttl ? "* with a guessed TTL." : "* in use.") +
          " recovery: the longest wait for the lock after its holder dies; other locks get the TTL that matches "
          "line 1, if they can. "
          "stale: those with a stale write or lost update. fenced: the same with fencing tokens. 0: in no trial."};
  const std::size_t cause_count = cause_names.size() - (system.shape == Workload::scheduled ? 0 : 2);
  AdviceTable causes{"By cause", {{"", "lock"}}, "overrun: the job outlasts the TTL. failover: a lock server crashes."};
  causes.rows.front().insert(causes.rows.front().end(), cause_names.begin(), cause_names.begin() + cause_count);
  AdviceTable servers{
      "Uncontended acquire latency (round trip: 0.7 ms) and servers", {{"", "lock", "p50", "p99", "servers"}}, ""};
  AdviceTable load{"Throughput limit and queueing delay, without faults",
                   {{"", "lock", "jobs/s", "p50", "p99"}},
                   "Duplicates are counted among the jobs that get through."};

  AdviceTable skips{"Skipped runs a month, without faults", {{"", "lock", "skipped"}}, ""};
  std::vector<std::pair<std::string, const Setup*>> locks;
  for (std::size_t i = 0; i < advice.findings.size(); ++i) {
    const Findings& found = advice.findings[i];
    const Option& option = found.option;
    const bool is_first = std::find(locks.begin(), locks.end(), std::pair(option.lock, option.setup)) == locks.end();
    locks.emplace_back(option.lock, option.setup);
    const auto add = [&](AdviceTable& table, Cells cells) {
      cells.insert(cells.begin(), {std::to_string(i + 1), lock_label(option) + (option.is_present ? " *" : "")});
      table.rows.push_back(std::move(cells));
    };
    add(outcomes, outcome_cells(found));
    if (all || is_first || option.lock == system.lock) add(causes, cause_cells(found, cause_count));
    if (found.skipped > 0) add(skips, {count_words(found.skipped)});
    if (is_first) add(servers, {about(found.wait_p50), about(found.wait_p99), std::string(option.setup->text)});
    if (is_first && found.load) add(load, load_cells(*found.load));
  }
  if (system.shape == Workload::hot_key) return {load, outcomes, causes, servers};
  if (skips.rows.size() > 1) return {outcomes, skips, causes, servers};
  return {outcomes, causes, servers};
}

std::string_view causes_title(const JobSystem& system) {
  return system.symptom == Symptom::none ? "What would still break it" : "Causes, the likeliest first";
}

std::string cause_sentence(const PossibleCause& cause) {
  const bool has_rate = cause.a_month >= 0.01;
  return fmt::format("{}{}.", capitalised(cause.condition),
                     has_rate         ? " (" + number_words({.value = *cause.a_month}) + " a month)"
                     : cause.scenario ? ""
                                      : " (from bug reports, not simulated)");
}

std::string method_words(const Advice& advice) {
  std::uint64_t runs = 0;
  for (const Findings& found : advice.searched) runs += found.runs;
  std::string text =
      fmt::format("From about {} simulated runs of {} configuration{}.", count_words(static_cast<double>(runs)),
                  advice.searched.size(), advice.searched.size() == 1 ? "" : "s");
  if (advice.findings.front().race == "") text += " A search of start times and delays found no race in line 1.";
  text += fmt::format(" {}", not_simulated);
  if (!advice.left_out.empty())
    text += fmt::format(" Left out as invalid or too costly to simulate: {}.", fmt::join(advice.left_out, ", "));
  return text;
}

}  // namespace lockstep::choose
