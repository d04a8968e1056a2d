#include "lab/analysis/metrics.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <utility>

#include "lab/analysis/availability.hpp"
#include "lab/analysis/whole_run.hpp"
#include "sim/check/lost_update.hpp"
#include "sim/check/overlap.hpp"
#include "sim/check/progress.hpp"
#include "sim/check/words.hpp"
#include "lab/scenario/cost/costs.hpp"
#include "sim/services/list/words.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep {
namespace {

inline bool starts_with(std::string_view text, std::string_view prefix) {
  if (text.size() < prefix.size()) return false;
  // Names of one family differ at their ends: the last letter saves most calls of memcmp.
  return prefix.empty() || (text[prefix.size() - 1] == prefix.back() && text.starts_with(prefix));
}

/// Most different clients that were inside one lock at the same time.
std::int64_t holders_max(const History& history) {
  std::vector<std::vector<const Holding*>> open(history.resource_count() + 1);
  std::size_t most = 0;
  for (const Holding& holding : history.critical_sections()) {
    if (holding.is_void) continue;
    std::vector<const Holding*>& inside = open[holding.resource.value];
    inside.erase(std::remove_if(inside.begin(), inside.end(),
                                [&](const Holding* other) {
                                  // A client that asks again for what it has is still one client.
                                  return other->end <= holding.begin || other->client == holding.client;
                                }),
                 inside.end());
    inside.push_back(&holding);
    most = std::max(most, inside.size());
  }
  return static_cast<std::int64_t>(most);
}

/// The register that a fact of the store is about, as metrics name it.
std::string register_of(std::string_view store, std::string_view resource) {
  if (resource.starts_with(store) && resource.substr(store.size()).starts_with('/'))
    resource.remove_prefix(store.size() + 1);
  return register_name(store, resource);
}

/// There can be thousands of these locks, and nobody asks for a number of each.
bool is_of_one_job(std::string_view lock, const Scenario& scenario) {
  return scenario.jobs && scenario.jobs->lock == JobLock::each && starts_with(lock, "job-");
}

}  // namespace

std::int64_t percentile(const std::vector<std::int64_t>& sorted, std::int64_t percent) {
  const auto size = static_cast<std::int64_t>(sorted.size());
  const std::int64_t rank = (size * percent + 99) / 100;
  return sorted[static_cast<std::size_t>(std::max<std::int64_t>(rank, 1) - 1)];
}

Metrics::Metrics(std::vector<std::string> wanted) : wanted_(std::move(wanted)) {
  for (const std::string_view name : wanted_) {
    initials_.set(static_cast<unsigned char>(name[0]));
    lengths_.set(name.size() % lengths_.size());
    lengths_.set(std::min(name.rfind('/'), name.size()) % lengths_.size());  // value() reads "final.a/a" as "final.a"
  }
}

void Metrics::add_sums(const Run& part, const Scenario& scenario, std::vector<std::string> wanted, int sign, Sums& sums) {
  Metrics metrics(std::move(wanted));
  metrics.collected_ = &sums;
  metrics.sign_ = sign;
  metrics.count_facts(part);
  metrics.measure_overlaps(part.history);
  metrics.measure_holds(part);
  metrics.measure_stores(part, scenario);
  metrics.add_sum("abandoned", part.history.count(FactKind::lease_abandoned));
  metrics.add_sum("entered_without_lock", part.history.count(FactKind::entered_without_lock));
}

std::int64_t Metrics::summed(std::string_view name, std::int64_t value) {
  if (collected_ != nullptr) (*collected_)[std::string(name)] += sign_ * value;
  if (retired_ == nullptr) return value;
  const auto found = retired_->find(name);
  return found == retired_->end() ? value : value + found->second;
}

std::int64_t Metrics::largest(std::string_view name, std::int64_t value) {
  if (collected_ == nullptr) return std::max(value, summed(name, 0));
  std::int64_t& most = (*collected_)[std::string(name)];
  return most = std::max(most, value);
}

void Metrics::count_facts(const Run& run) {
  using enum FactKind;
  for (const auto& [name, kind] : {std::pair<std::string_view, FactKind>("jobs", job_due), {"acquisitions", granted}, {"refusals", refused},
                                   {"releases", release_started}, {"extensions", extended}})
    add_sum(name, run.history.count(kind));
  for (const std::string_view name : {"failovers", "elections", "dropped_values"})
    if (wants(name)) add_sum(name, count_own(run.trace, name));
  add_sum("evicted_keys", run.history.count(key_evicted));
}

Metrics::Metrics(const Run& run, const Scenario& scenario, std::vector<std::string> wanted,
                 std::shared_ptr<const cost::Costs> costs)
    : Metrics(std::move(wanted)) {
  costs_ = std::move(costs);
  if (run.retired != nullptr) retired_ = &run.retired->sums;
  all_.reserve(wanted_.size() + 4);
  add("simulated", run.trace.end().ns());
  add("events", static_cast<std::int64_t>(run.counters.events));
  add("messages", static_cast<std::int64_t>(run.counters.messages));
  add("requests", static_cast<std::int64_t>(run.counters.requests));
  add("timeouts", static_cast<std::int64_t>(run.counters.timeouts));
  count_facts(run);
  count_violations(run);
  const std::int64_t jobs = run.history.count(FactKind::job_due);
  const auto found_by = [&](Check check) {
    return std::count_if(run.violations.begin(), run.violations.end(),
                         [&](const Violation& violation) { return violation.check == check; });
  };
  if (jobs > 0) {
    add_share("share.ran_twice", found_by(Check::ran_twice), jobs);
    add_share("share.never_ran", found_by(Check::never_ran), jobs);
  }
  measure_overlaps(run.history);
  measure_costs(run, scenario);
  measure_holds(run);
  measure_locks(run, scenario);
  measure_stores(run, scenario);
  measure_servers(run);
  add_sum("abandoned", run.history.count(FactKind::lease_abandoned));
  add_sum("entered_without_lock", run.history.count(FactKind::entered_without_lock));
  if (wants("lost_updates")) add("lost_updates", found_by(Check::lost_update) == 0 ? 0 : count_lost_updates(run.trace));
}

/// How many facts of a service's own kinds its words count as this.
std::int64_t Metrics::count_own(const Trace& trace, std::string_view metric) {
  std::array<bool, fact_kinds_max> counts{};
  for (const FactKind kind : all_fact_kinds()) counts[static_cast<std::size_t>(kind)] = words_of(kind).metric == metric;
  std::int64_t count = 0;
  std::set<std::pair<std::uint32_t, std::uint64_t>> values;  // of whatever node: a replica drops what its master does
  for (const Fact& fact : trace.facts())
    if (counts[static_cast<std::size_t>(fact.kind)] &&
        (fact.token == 0 || values.insert({fact.resource.value, fact.token}).second))
      ++count;
  return count;
}

/// Called for every number of every run of a sweep, so the first letter is compared before the rest.
bool Metrics::wants(std::string_view prefix) const {
  if (!initials_[static_cast<unsigned char>(prefix[0])]) return wanted_.empty();
  for (const std::string& name : wanted_)
    if (name[0] == prefix[0] && starts_with(name, prefix)) return true;
  return false;
}

void Metrics::add(std::string_view name, std::int64_t value) {
  if (!wants(name) || collected_ != nullptr) return;
  if (wanted_.empty()) index_.emplace(name, all_.size());
  all_.push_back({.name = std::string(name), .value = value});
}

void Metrics::add_of(std::string_view family, std::string_view subject, std::int64_t value, std::string_view suffix) {
  if (collected_ != nullptr) return;
  const std::size_t length = family.size() + subject.size() + suffix.size();
  const auto is_it = [&](std::string_view wanted) {
    return wanted.size() >= length && starts_with(wanted.substr(family.size()), subject) && starts_with(wanted, family);
  };
  if (!wanted_.empty() && !(lengths_[length % lengths_.size()] && std::ranges::any_of(wanted_, is_it))) return;
  std::string name;
  name.reserve(length);
  name.append(family).append(subject).append(suffix);
  if (wanted_.empty()) index_.emplace(name, all_.size());
  all_.push_back({.name = std::move(name), .value = value});
}

void Metrics::add_share(std::string_view name, std::int64_t part, std::int64_t whole) {
  if (whole == 0 || !wants(name) || collected_ != nullptr) return;
  add(name, static_cast<std::int64_t>(std::llround(1e9 * static_cast<double>(part) / static_cast<double>(whole))));
  all_.back().is_share = true;
}

void Metrics::measure_overlaps(const History& history) {
  if (!wants("overlaps") && !wants("time_overlapped") && !wants("late_releases") && !wants("share.")) return;
  std::vector<bool> is_overlapped(history.acquisitions().size(), false);
  std::vector<TrueTime> counted_to(history.resource_count() + 1);  // by lock; a third one adds no time
  Duration overlapped{0};
  for_each_overlap(history, history.critical_sections(), [&](const Holding& earlier, const Holding& later, TrueTime until) {
    is_overlapped[earlier.acquisition] = is_overlapped[later.acquisition] = true;
    TrueTime& counted = counted_to[later.resource.value];
    const TrueTime begin = std::max(later.begin, counted);
    if (until <= begin) return;
    overlapped += until - begin;
    counted = until;
  });
  std::int64_t releases = 0, late = 0;
  for (const Acquisition& acquisition : history.acquisitions()) {
    if (!acquisition.granted || !acquisition.release_started) continue;
    ++releases;
    if (acquisition.valid_to <= acquisition.release_started.at) ++late;
  }
  const std::int64_t overlaps = summed("overlaps", std::count(is_overlapped.begin(), is_overlapped.end(), true));
  late = summed("late_releases", late);
  add("overlaps", overlaps);
  add_share("share.overlaps", overlaps, summed("critical sections", std::ssize(history.critical_sections())));
  add_sum("time_overlapped", overlapped.count());
  add("late_releases", late);
  add_share("share.late_releases", late, summed("releases of grants", releases));
}

void Metrics::count_violations(const Run& run) {
  const bool wants_counts = wants("violations"), wants_longest = wants("longest."), wants_first = wants("first_violation."), wants_last = wants("last_violation.");
  if (!wants_counts && !wants_longest && !wants_first && !wants_last) return;
  std::int64_t all = 0;
  struct OfOneCheck {
    std::int64_t count = 0;
    Duration longest{0};
    std::optional<TrueTime> first, last;
  };
  std::array<OfOneCheck, check_slots> by_check{};
  std::optional<TrueTime> first, last;
  for (const Violation& violation : run.violations) {
    OfOneCheck& entry = by_check[static_cast<std::size_t>(violation.check)];
    entry.count += 1 + static_cast<std::int64_t>(violation.omitted);
    all += 1 + static_cast<std::int64_t>(violation.omitted);
    entry.longest = std::max(entry.longest, violation.lasted);
    entry.first = std::min(entry.first.value_or(violation.at), violation.at);
    first = std::min(first.value_or(violation.at), violation.at);
    const TrueTime over = violation.at + violation.lasted;
    entry.last = std::max(entry.last.value_or(over), over);
    last = std::max(last.value_or(over), over);
  }

  add("violations", all);
  if (first) add("first_violation.at", first->ns());
  if (last) add("last_violation.at", last->ns());
  for (const std::size_t i : check_numbers()) {
    const std::string_view name = name_of(static_cast<Check>(i));
    if (wants_counts) add_of("violations.", name, by_check[i].count);
    if (wants_longest) add_of("longest.", name, by_check[i].longest.count());
    if (wants_first && by_check[i].first) add_of("first_violation.", name, by_check[i].first->ns(), ".at");
    if (wants_last && by_check[i].last) add_of("last_violation.", name, by_check[i].last->ns(), ".at");
  }
}

void Metrics::measure_costs(const Run& run, const Scenario& scenario) {
  std::vector<std::string> usual;
  if (wanted_.empty()) {
    usual = {"acquire_latency.p50", "acquire_latency.p90", "acquire_latency.p99", "acquire_latency.max",
             "acquire_latency.mean", "throughput", "served", "fairness", "messages_per_grant", "longest_outage", "makespan"};
    for (const NumberExpectation& bound : scenario.expect.numbers)
      if (std::count(usual.begin(), usual.end(), bound.metric) == 0) usual.push_back(bound.metric);
  }
  const std::vector<std::string>& names = wanted_.empty() ? usual : wanted_;
  const auto measure = [&] {
    if (costs_ != nullptr) return;
    cost::Query query;
    for (const std::string& name : names) query.add(name);
    costs_ = cost::costs_of(run, scenario, query);
  };
  if (wants("acquire_latency.count")) {
    measure();
    add("acquire_latency.count", static_cast<std::int64_t>(costs_->granted.count()));
  }
  for (const std::string& name : names) {
    const std::optional<CostMetric> metric = cost_metric(name);
    if (!metric) continue;
    measure();
    const std::optional<std::int64_t> value = costs_->value(*metric);
    if (!value) continue;
    add(name, *value);
    all_.back().is_share = metric->unit() == MetricUnit::share;
    all_.back().is_in_millionths = metric->unit() == MetricUnit::ratio || metric->unit() == MetricUnit::rate;
  }
}

void Metrics::measure_holds(const Run& run) {
  const std::int64_t length = run.trace.end().ns();
  if (wants("holders_max")) add("holders_max", largest("holders_max", holders_max(run.history)));
  if (wants("availability"))
    add_share("availability", length - std::min(length, summed("unavailable", unavailable_time(run.trace, run.history).count())), length);
  Duration inside{0};
  for (const Holding& holding : run.history.critical_sections()) inside += holding.end - holding.begin;
  add_sum("time_inside", inside.count());
}

void Metrics::measure_locks(const Run& run, const Scenario& scenario) {
  const Duration patience = scenario.bounds.stuck_lock;
  const Trace& trace = run.trace;
  const History& history = run.history;

  std::vector<TrueTime> first_grant(wants("first_grant.") ? trace.processes().size() + 1 : 0, TrueTime::max());
  for (const Holding& grant : first_grant.empty() ? std::span<const Holding>() : history.beliefs())
    first_grant[grant.client.value] = std::min(first_grant[grant.client.value], grant.begin);
  for (std::uint32_t i = 1; i < first_grant.size(); ++i) {
    const TrueTime first = first_grant[i];
    if (first != TrueTime::max()) add_of("first_grant.", trace.name_of(ProcessId(i)), first.ns());
  }
  if (!wants("stuck_at_end.")) return;
  // A client that was refused may still come back, but not for ever.
  std::map<Resource, Duration> stuck_at_end;
  const TrueTime end = history.end().at;
  for (const StuckLock& stuck : stuck_locks(history, Duration(0)))
    if (!stuck.was_granted && end - stuck.refused_until <= patience) stuck_at_end[stuck.lock] = end - stuck.begin;
  for (std::uint32_t i = 1; i <= trace.resource_count(); ++i)
    if (history.is_lock(Resource(i)) && !is_of_one_job(trace.name_of(Resource(i)), scenario))
      add_of("stuck_at_end.", trace.name_of(Resource(i)), stuck_at_end[Resource(i)].count());
}

void Metrics::measure_stores(const Run& run, const Scenario& scenario) {
  const auto count_writes = [&run](std::span<const std::size_t> facts) {
    // Raising the fence changes no value; it is the store's answer to it that counts, and that is in the writes.
    return std::ranges::count_if(facts, [&run](std::size_t index) {
      const Fact& fact = run.trace.facts()[index];
      return fact.kind != FactKind::store_read && fact.operation != store::op::raise_fence;
    });
  };
  if (wants("accepted_writes")) add_sum("accepted_writes", count_writes(run.history.store_facts()));
  if (wants("rejected_writes")) add_sum("rejected_writes", count_writes(run.history.rejections()));
  if (!wants("final.") && !wants("taken.") && !wants("oversold.")) return;

  struct Register {
    std::int64_t last = 0;
    std::int64_t least = 0;
    std::int64_t taken = 0;
  };
  std::map<std::string, Register> registers;
  for (const StoreSpec& store : scenario.stores) {
    if (store.registers.empty()) registers[store.name];
    for (const auto& entry : store.registers)
      registers[register_name(store.name, entry.first)] = {.last = entry.second, .least = entry.second};
  }
  const Fact* before = nullptr;
  auto found = registers.end();
  for (const std::size_t index : run.history.store_facts()) {
    const Fact& fact = run.trace.facts()[index];
    if (fact.kind != FactKind::store_written || fact.operation == store::op::raise_fence) continue;
    if (const Fact* const last = std::exchange(before, &fact); last == nullptr || last->process != fact.process || last->resource != fact.resource)
      found = registers.find(register_of(run.trace.name_of(fact.process), run.trace.name_of(fact.resource)));
    if (found == registers.end()) continue;  // a job's own
    Register& entry = found->second;
    entry.last = fact.value;
    entry.least = std::min(entry.least, fact.value);
    if (fact.operation == store::op::add || fact.operation == store::op::decrement) ++entry.taken;
  }
  for (const auto& [name, entry] : registers) {
    add_of("final.", name, entry.last);
    if (wants("taken.")) add_of("taken.", name, summed("taken." + name, entry.taken));
    if (wants("oversold.")) add_of("oversold.", name, largest("oversold." + name, std::max<std::int64_t>(0, -entry.least)));
  }
}

void Metrics::measure_servers(const Run& run) {
  if (!wants("commands.") && !wants("busy.") && !wants("waited.")) return;
  for (const ServerLoad& server : run.servers) {
    add_of("commands.", server.name, static_cast<std::int64_t>(server.commands));
    add_of("busy.", server.name, server.busy.count());
    add_of("waited.", server.name, server.waited.count());
  }
}

const Metric* Metrics::find(std::string_view name) const {
  if (wanted_.empty()) {
    const auto found = index_.find(name);
    return found == index_.end() ? nullptr : &all_[found->second];
  }
  for (const Metric& one : all_)
    if (one.name == name) return &one;
  return nullptr;
}

std::optional<std::int64_t> Metrics::value(std::string_view name) const {
  const Metric* found = find(name);
  if (found == nullptr) {
    // "final.disk/disk" is the long way to write "final.disk".
    const std::size_t dot = name.find('.');
    const std::size_t slash = name.rfind('/');
    if (dot == std::string_view::npos || slash == std::string_view::npos || slash < dot) return std::nullopt;
    if (name.substr(dot + 1, slash - dot - 1) != name.substr(slash + 1)) return std::nullopt;
    found = find(name.substr(0, slash));
    if (found == nullptr) return std::nullopt;
  }
  return found->value;
}

std::optional<double> metric(const Run& run, const Scenario& scenario, std::string_view name) {
  const std::optional<std::int64_t> value = Metrics(run, scenario, {std::string(name)}).value(name);
  if (!value) return std::nullopt;
  return static_cast<double>(*value);
}

std::string words_of_share(std::int64_t billionths) {
  return fmt::format("{:.3g} %", static_cast<double>(billionths) * 1e-7);
}

std::string words_of_metric(const Scenario& scenario, std::string_view name, std::int64_t value) {
  const std::optional<MetricUnit> unit = known_metric(name, scenario);
  if (unit == MetricUnit::share) return words_of_share(value);
  if (unit == MetricUnit::ratio || unit == MetricUnit::rate) {
    const double number = static_cast<double>(value) / units_per_one(*unit);
    return (number >= 100 ? fmt::format("{:.0f}", number) : fmt::format("{:.3g}", number)) + (unit == MetricUnit::rate ? "/s" : "");
  }
  return unit == MetricUnit::duration ? words_of(Duration(value)) : fmt::format("{}", value);
}

}  // namespace lockstep
