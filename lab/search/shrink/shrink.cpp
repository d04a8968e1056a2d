#include "lab/search/shrink/shrink.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "lab/scenario/format/fault_names.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/run_stop.hpp"
#include "lab/search/shrink/edits.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep {
namespace shrinking {
namespace {

std::size_t count_steps(const std::vector<Step>& steps) {
  std::size_t count = steps.size();
  for (const Step& step : steps) count += count_steps(step.body);
  return count;
}

std::size_t count_steps(const Scenario& scenario) {
  std::size_t count = 0;
  for (const ClientSpec& client : scenario.clients) count += count_steps(client.does);
  return count;
}

std::vector<std::string> removed_parts(const Scenario& before, const Scenario& after) {
  std::vector<std::string> parts;
  const auto add = [&](std::size_t was, std::size_t is, std::string_view noun) {
    if (is < was) parts.push_back(fmt::format("{} of {} {}{}", was - is, was, noun, was == 1 ? "" : "s"));
  };
  add(before.faults.size(), after.faults.size(), "fault");
  add(before.choices.size(), after.choices.size(), "recorded choice");
  add(before.clients.size(), after.clients.size(), "client");
  add(before.nodes.size(), after.nodes.size(), "node");
  add(before.stores.size(), after.stores.size(), "store");
  add(count_steps(before), count_steps(after), "step");
  return parts;
}

/// Whether a fault that is meant to end outlasts the run.
bool cuts_a_fault_short(const Scenario& scenario) {
  return std::any_of(scenario.faults.begin(), scenario.faults.end(), [&](const FaultSpec& fault) {
    return fault.lasts && !is_random(fault) &&
           fault.at.value_or(fault.after).base() + fault.lasts->base() >= scenario.duration;
  });
}

class Shrinker {
 public:
  Shrinker(const Scenario& scenario, const Failure& failure, const ShrinkOptions& options)
      : original_(scenario),
        failure_(failure),
        options_(options),
        best_(scenario),
        run_(run(scenario)),
        events_max_(4 * run_.counters.events + 100'000),
        violated_(violated_checks(run_)) {}

  Shrunk shrink() {
    const std::optional<Failure> found = failure_in(run_);
    if (!found) return result(true);
    violation_ = found->violation;
    try {
      reduce();
    } catch (const RunStopped&) {
      is_stopped_ = true;
    }
    return result(!is_stopped_);
  }

 private:
  void reduce() {
    if (!options_.faults_only) {
      best_.expect = {};  // these may name clients and numbers that are about to change
      best_.question.clear();
      needs_faults_ = !best_.faults.empty() && !fails_without_faults(best_);
    }
    for (std::uint64_t before = UINT64_MAX; before != reductions_;) {
      before = reductions_;
      drop_faults();
      if (!options_.faults_only || options_.moves_starts) replace_fault_by_start();
      if (!options_.faults_only) reduce_world();
      if (before != reductions_) continue;  // round last: it uses up the slack that removals need
      round_faults();
      if (!options_.faults_only) round_world();
    }
    if (!options_.faults_only) attempt(Edit::structure, give_usual_names);
  }

  /// Reading costs several runs, so a candidate that is sure to be runnable is read only after it has failed.
  enum class Edit : std::uint8_t { runnable, structure };
  using Change = std::function<void(Scenario&)>;
  using Removal = std::function<void(Scenario&, std::size_t first, std::size_t count)>;
  using Field = std::function<Distribution&(Scenario&)>;

  Shrunk result(bool is_complete) const {
    return {best_, runs_, removed_parts(original_, best_), is_complete, violated_};
  }
  const Violation& violation() const { return run_.violations[violation_]; }
  Duration violation_end() const { return violation().at.since_zero() + violation().lasted; }
  std::size_t own_clients() const { return best_.jobs ? best_.jobs->first_worker : best_.clients.size(); }

  std::optional<Run> try_run(const Scenario& scenario) {
    ++runs_;
    try {
      return run(scenario, {.events_max = events_max_});
    } catch (const RunError&) {
      return std::nullopt;
    }
  }

  std::optional<Failure> failure_in(const Run& run) const {
    for (const Failure& one : failures_in(run))
      if (one.check == failure_.check && one.mechanism == failure_.mechanism) return one;
    return std::nullopt;
  }

  bool fails_without_faults(Scenario scenario) {
    remove_faults(scenario, 0, scenario.faults.size());
    const std::optional<Run> done = try_run(scenario);
    return done && violated_checks(*done)[static_cast<std::size_t>(failure_.check)];
  }

  static std::optional<Scenario> read_back(const Scenario& scenario) {
    std::optional<Scenario> read =
        read_scenario_json(to_json(scenario), scenario.file, "", scenario.lock_command).scenario;
    if (read) read->name = scenario.name;
    return read;
  }

  bool attempt(Edit edit, const Change& change) {
    is_stopped_ = is_stopped_ || (options_.should_stop && options_.should_stop());
    if (is_stopped_) return false;
    std::optional<Scenario> candidate = best_;
    change(*candidate);
    if (*candidate == best_) return false;
    if (edit == Edit::structure) candidate = read_back(*candidate);
    if (!candidate || *candidate == best_ || (options_.allows && !options_.allows(*candidate))) return false;
    if (cuts_a_fault_short(*candidate) && !cuts_a_fault_short(best_) &&
        std::none_of(best_.faults.begin(), best_.faults.end(), is_random))
      return false;

    std::optional<Run> done = try_run(*candidate);
    if (!done) return false;
    const CheckSet violated = violated_checks(*done);
    if ((failure_.checks & ~violated).any() || (violated & ~violated_).any()) return false;
    const std::optional<Failure> found = failure_in(*done);
    if (!found || found->checks != failure_.checks) return false;
    if ((needs_faults_ && fails_without_faults(*candidate)) || (edit == Edit::runnable && !read_back(*candidate)))
      return false;

    best_ = std::move(*candidate);
    run_ = std::move(*done);
    violation_ = found->violation;
    violated_ = violated;
    ++reductions_;
    if (options_.progress) options_.progress(result(false));
    return true;
  }

  /// Delta debugging: removes halves, then quarters, down to single elements, from the end.
  void minimise(std::size_t size, Edit edit, const Removal& remove) {
    for (std::size_t chunk = size; chunk > 0; chunk = chunk == 1 ? 0 : (chunk + 1) / 2)
      for (std::size_t end = size; end > 0;) {
        const std::size_t count = std::min(chunk, end);
        end -= count;
        if (attempt(edit, [&](Scenario& scenario) { remove(scenario, end, count); })) size -= count;
      }
  }

  template <class Element>
  static void erase(std::vector<Element>& list, std::size_t first, std::size_t count) {
    const auto begin = list.begin() + static_cast<std::ptrdiff_t>(first);
    list.erase(begin, begin + static_cast<std::ptrdiff_t>(count));
  }

  void drop_faults() {
    minimise(best_.faults.size(), Edit::runnable, remove_faults);
    minimise(best_.choices.size(), Edit::runnable,
             [](Scenario& s, std::size_t first, std::size_t count) { erase(s.choices, first, count); });
  }

  /// A last fault that only shifts a client in time goes, and the client starts when it sent one of its requests before
  /// the violation.
  void replace_fault_by_start() {
    constexpr std::size_t requests_max = 8;
    if (best_.faults.size() != 1 || run_.fault_begins.front() == TrueTime::max() || !best_.arrivals.empty()) return;
    std::vector<std::pair<std::size_t, Duration>> starts;
    for (std::size_t i = 0; i < own_clients() && !is_crowd(); ++i) {
      const ClientSpec& client = best_.clients[i];
      std::set<Duration> sent;
      for (const Fact& fact : run_.trace.facts().first(violation().fact))
        if (fact.kind == FactKind::message_sent && run_.trace.name_of(fact.process) == client.name)
          sent.insert(fact.at.since_zero());
      const Distribution shift = best_.faults.front().lasts.value_or(Distribution());
      if (!client.starts.is_constant() || sent.empty()) continue;
      starts.emplace_back(i, client.starts.base() + shift.base());
      const Duration lead = *sent.begin() - client.starts.base();
      std::size_t count = 0;
      for (auto at = sent.lower_bound(run_.fault_begins.front().since_zero()); at != sent.end(); ++at)
        if (++count <= requests_max) starts.emplace_back(i, *at - lead);
    }
    const bool needed_faults = std::exchange(needs_faults_, false);
    for (const std::pair<std::size_t, Duration>& start : starts)
      if (start.second != best_.clients[start.first].starts.base() && start.second < best_.duration &&
          attempt(Edit::runnable, [&start](Scenario& s) {
            remove_faults(s, 0, 1);
            s.clients[start.first].starts = Distribution::constant(start.second);
          }))
        return;
    needs_faults_ = needed_faults;
  }

  void reduce_world() {
    shorten_run();
    for (std::size_t i = best_.faults.size(); i-- > 0;)
      if (is_random(best_.faults[i])) pin_fault(i);
    drop_clients();
    drop_nodes();
    minimise(best_.network.links.size(), Edit::structure,
             [](Scenario& s, std::size_t first, std::size_t count) { erase(s.network.links, first, count); });
    for (std::size_t i = 0; i < best_.faults.size(); ++i)
      if (best_.faults[i].processes.size() > 1)
        minimise(
            best_.faults[i].processes.size(), Edit::structure,
            [i](Scenario& s, std::size_t first, std::size_t count) { erase(s.faults[i].processes, first, count); });
    drop_steps();
    minimise(best_.stores.size(), Edit::structure,
             [](Scenario& s, std::size_t first, std::size_t count) { erase(s.stores, first, count); });
  }

  /// The run stays longer than the violation: a shorter one would itself keep things from happening.
  void shorten_run() {
    for (const std::int64_t length : rounder_values(best_.duration.count(), 1'000'000, true))
      if (violation_end() < Duration(length) && Duration(length) < best_.duration &&
          attempt(Edit::structure, [length](Scenario& s) { s.duration = Duration(length); }))
        return;
  }

  /// Tries the last occurrence, the last two, the last four and so on.
  void pin_fault(std::size_t index) {
    for (const Duration until : {violation_end(), best_.duration}) {
      const std::vector<FaultSpec> all = occurrences_of(best_, best_.faults[index], until);
      for (std::size_t count = 1; count < 2 * std::min(all.size(), limits::faults); count *= 2) {
        const auto replace = [&](Scenario& s) {
          remove_faults(s, index, 1);
          s.faults.insert(s.faults.begin() + static_cast<std::ptrdiff_t>(index),
                          all.end() - static_cast<std::ptrdiff_t>(std::min(count, all.size())), all.end());
        };
        if (attempt(Edit::structure, replace)) return;
      }
    }
  }

  void drop_clients() {
    if (!best_.jobs)
      attempt(Edit::structure, [this](Scenario& s) {
        pin_starts(s);
        keep_last_iterations(s, run_, violation());
      });
    attempt(Edit::structure, [](Scenario& s) {
      Scenario pinned = s;
      pin_starts(pinned);
      Names late;
      for (const ClientSpec& client : pinned.clients)
        if (client.starts.base() >= s.duration) late.insert(client.name);
      remove_processes(pinned, late);
      if (!late.empty()) s = std::move(pinned);
    });
    minimise(own_clients(), Edit::structure, [](Scenario& s, std::size_t first, std::size_t count) {
      Names names;
      for (std::size_t i = first; i < first + count; ++i) names.insert(s.clients[i].name);
      pin_starts(s);
      remove_processes(s, names);
    });
    for (std::uint32_t workers = 1; own_clients() + workers < best_.clients.size(); workers += 1 + workers / 4)
      attempt(Edit::structure, [workers](Scenario& s) { s.jobs->workers = workers; });
  }

  /// An odd number of voting nodes stays odd.
  void drop_nodes() {
    const auto drop = [this](const Names& names) {
      return names.size() < best_.nodes.size() &&
             attempt(Edit::structure, [&](Scenario& s) { remove_processes(s, names); });
    };
    constexpr std::size_t partners_max = 6;
    for (std::size_t i = best_.nodes.size(); i-- > 0;) {
      const NodeSpec node = best_.nodes[i];
      if (best_.nodes.size() % 2 == 0 || !original_of(best_, node).empty()) {
        drop({node.name});
        continue;
      }
      for (std::size_t back = 1; back <= std::min(i, partners_max); ++back)
        if (drop({node.name, best_.nodes[i - back].name})) {
          --i;
          break;
        }
    }
  }

  /// A crowd that cannot be thinned out is edited as a whole: client by client would take quadratic time.
  bool is_crowd() const { return own_clients() > 16; }

  void drop_steps() {
    for (std::size_t client = 0; client < own_clients(); ++client) {
      if (is_crowd() && client > 0 && best_.clients[client].does == best_.clients[client - 1].does) continue;
      std::vector<std::vector<Step>> programs = simpler_programs(best_.clients[client].does);
      for (std::size_t i = 0; i < programs.size();) {
        const auto replace = [&](Scenario& s) {
          for (std::size_t other = client; other < (is_crowd() ? own_clients() : client + 1); ++other)
            if (s.clients[other].does == best_.clients[client].does) s.clients[other].does = programs[i];
        };
        if (attempt(Edit::structure, replace))
          programs = simpler_programs(best_.clients[client].does);
        else
          ++i;
      }
    }
  }

  void try_values(const std::vector<std::int64_t>& values, const std::function<void(Scenario&, std::int64_t)>& set) {
    for (const std::int64_t value : values)
      if (attempt(Edit::runnable, [&](Scenario& s) { set(s, value); })) return;
  }

  /// A distribution becomes a constant first.
  void round(const Field& field, bool also_smaller = false) {
    const auto set = [&](Scenario& s, std::int64_t ns) { field(s) = Distribution::constant(Duration(ns)); };
    if (const Distribution& drawn = field(best_); !drawn.is_constant())
      try_values({drawn.quantile(0.5).count(), drawn.quantile(0.9).count(), drawn.quantile(0.999).count()}, set);
    if (field(best_).is_constant())
      try_values(rounder_values(field(best_).base().count(), 1'000'000, also_smaller), set);
  }

  void round_faults() {
    for (std::size_t i = 0; i < best_.faults.size(); ++i) {
      const FaultSpec fault = best_.faults[i];
      if (fault.lasts) round([i](Scenario& s) -> Distribution& { return *s.faults[i].lasts; }, true);
      if (fault.at) round([i](Scenario& s) -> Distribution& { return *s.faults[i].at; });
      attempt(Edit::runnable, [i](Scenario& s) { s.faults[i].after = Distribution(); });
      round([i](Scenario& s) -> Distribution& { return s.faults[i].after; });
      try_values(rounder_values(fault.by.count(), 1'000'000, true),
                 [i](Scenario& s, std::int64_t ns) { s.faults[i].by = Duration(ns); });
      constexpr std::int64_t stopped_ppm = -1'000'000;
      try_values(rounder_values(std::llround(fault.ppm), 100, true), [i](Scenario& s, std::int64_t ppm) {
        if (ppm > stopped_ppm && ppm < -stopped_ppm) s.faults[i].ppm = static_cast<double>(ppm);
      });
      try_values(rounder_values(std::llround(fault.factor), 1, true),
                 [i](Scenario& s, std::int64_t factor) { s.faults[i].factor = static_cast<double>(factor); });
    }
  }

  void round_world() {
    round([](Scenario& s) -> Distribution& { return s.network.one_way_delay; });
    if (is_crowd() || !best_.arrivals.empty()) return;
    Duration first_start = best_.duration;
    for (const ClientSpec& client : best_.clients) first_start = std::min(first_start, client.starts.smallest());
    attempt(Edit::structure, [first_start](Scenario& s) { shift_earlier(s, first_start); });
    for (std::size_t client = 0; client < own_clients(); ++client) {
      round([client](Scenario& s) -> Distribution& { return s.clients[client].starts; });
      for (std::size_t step = 0; step < count_steps(best_.clients[client].does); ++step)
        round([=](Scenario& s) -> Distribution& { return all_steps(s.clients[client].does)[step]->duration; });
    }
    try_values(rounder_values(best_.duration.count(), 1, false), [this](Scenario& s, std::int64_t ns) {
      if (Duration(ns) > violation_end() && Duration(ns) <= original_.duration) s.duration = Duration(ns);
    });
  }

  static void give_usual_names(Scenario& scenario) {
    Json faults = Json::array();
    for (const FaultSpec& fault : scenario.faults) faults.push_back(to_json(fault));
    const std::vector<std::string> names = fault_names(faults);
    for (std::size_t i = 0; i < names.size(); ++i) scenario.faults[i].name = names[i];
  }

  const Scenario& original_;
  const Failure& failure_;
  const ShrinkOptions& options_;
  Scenario best_;
  Run run_;  // of best_
  std::uint64_t events_max_;
  CheckSet violated_;
  std::size_t violation_ = 0;
  std::uint64_t runs_ = 1, reductions_ = 0;
  bool needs_faults_ = false, is_stopped_ = false;
};

}  // namespace
}  // namespace shrinking

Shrunk shrink(const Scenario& scenario, const Failure& failure, const ShrinkOptions& options) {
  return shrinking::Shrinker(scenario, failure, options).shrink();
}

}  // namespace lockstep
