#include "sim/analysis/needed_faults.hpp"

#include "algorithms/user/user_locks.hpp"
#include "sim/analysis/cause/cause_observed.hpp"
#include "sim/analysis/timeout_in_cause.hpp"
#include "sim/scenario/format/settings.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep {
namespace exports {
namespace {

class FaultTest {
 public:
  FaultTest(const Scenario& scenario, const Run& run, const Violation& violation)
      : scenario_(scenario), run_(run), violation_(violation), story_(run.trace, run.history) {
    for (std::size_t i = 0; i < run.fault_begins.size(); ++i)
      if (run.fault_begins[i] <= violation.at + violation.lasted) fired_.push_back(i);
  }

  Cause find() {
    Cause cause = with_tested_faults();
    if (std::optional<Cause> observed = of_script(cause.mechanism)) return *observed;
    add_node_timeout(scenario_, run_.trace, story_, violation_.resource, cause);
    return cause;
  }

  /// After find(): a violation of the same mechanism that needs a fault which this one does not, or nullptr.
  const Violation* dependent() const { return dependent_; }

 private:
  using Faults = std::bitset<tested_faults_max>;  // indexed like fired_
  using Kinds = std::initializer_list<FaultKind>;

  bool is_testable() const {
    return !fired_.empty() && fired_.size() <= tested_faults_max && run_.counters.events <= tested_events_max;
  }

  std::optional<Cause> of_script(Mechanism inferred) const {
    if (lua_source_of(scenario_.algorithm) == nullptr) return std::nullopt;
    const bool needs_no_fault = needless_.count() == fired_.size();
    if (needs_no_fault ? violation_.check != Check::token_order : !is_testable()) return std::nullopt;
    // Of a recurring fault, the test does not tell which occurrence matters.
    for (std::size_t i = 0; i < fired_.size(); ++i)
      if (!needless_[i] && (spec(i).every || spec(i).rate)) return std::nullopt;
    const CauseIndex index(run_.trace, story_);
    Cause faults;
    add_unnamed(index, ~needless_, faults);
    std::erase_if(faults.evidence, [](const Evidence& one) { return one.pattern.ends_with(' '); });  // conjunctions
    return observed_cause(index, violation_, std::move(faults.evidence), inferred);
  }

  Cause with_tested_faults() {
    Cause cause = cause_of(run_.trace, story_, violation_);
    if (!is_testable()) return cause;
    // Needless faults stay out of later runs. So of two that would each suffice, the one that is named remains.
    const Faults named = named_in(CauseIndex(run_.trace, story_), cause);
    for (const bool is_named : {false, true})
      for (std::size_t i = 0; i < fired_.size(); ++i)
        if (named[i] == is_named) test(i);
    if ((named & needless_).any()) {
      find_dependent(cause.mechanism);
      cause = without_needless();
    }
    add_unnamed(CauseIndex(run_.trace, story_), needed_, cause);
    return cause;
  }

  void add_unnamed(const CauseIndex& index, Faults faults, Cause& cause) const {
    const Faults missing = faults & ~named_in(index, cause);
    std::vector<std::string> untraced;
    for (std::size_t i = 0; i < fired_.size(); ++i)
      if (missing[i] && !add_traced(index, i, cause) && needed_[i])
        untraced.push_back('"' + fault_texts(scenario_)[fired_[i]] + '"');
    if (!untraced.empty())
      cause.evidence.push_back({.pattern = "the failure needs {detail}", .detail = listed(untraced)});
  }

  const FaultSpec& spec(std::size_t i) const { return scenario_.faults[fired_[i]]; }

  static bool is_same(const Violation& a, const Violation& b) {
    return a.check == b.check && a.clients == b.clients && std::chrono::abs(a.at - b.at) < 100ms &&
           std::chrono::abs(a.lasted - b.lasted) < 100ms;
  }

  /// A fault that only changes how the check is violated is neither needed nor needless.
  void test(std::size_t fault) {
    Scenario fewer = scenario_;
    for (std::size_t i = 0; i < fired_.size(); ++i)
      if (i == fault || needless_[i]) fewer.faults[fired_[i]].probability = 0;
    Run again;
    try {
      again =
          run(fewer, {.seed = run_.seed, .until = run_.trace.end().since_zero(), .events_max = 4 * tested_events_max});
    } catch (const RunError&) {
      return;
    }
    if (again.fault_begins[fired_[fault]] != TrueTime::max()) return;  // a recorded choice makes it happen
    needed_[fault] = true;
    for (const Violation& one : again.violations) {
      if (one.check != violation_.check) continue;
      const auto is_this = [&one](const Violation& other) { return is_same(one, other); };
      if (is_this(violation_)) {
        needed_[fault] = false;
        needless_[fault] = true;
        recurrence_ = one;
        without_needless_ = std::move(again);
        return;
      }
      const auto from = [this](TrueTime at) {
        return std::partition_point(run_.violations.begin(), run_.violations.end(),
                                    [at](const Violation& other) { return other.at < at; });
      };
      if (needed_[fault] && std::none_of(from(one.at - 100ms), from(one.at + 100ms), is_this)) needed_[fault] = false;
    }
  }

  void find_dependent(Mechanism mechanism) {
    CheckSet seen = violated_checks(without_needless_);
    for (const Violation& other : run_.violations) {
      if (seen[static_cast<std::size_t>(other.check)] || dependent_ != nullptr) continue;
      seen.set(static_cast<std::size_t>(other.check));
      if (cause_of(run_.trace, story_, other).mechanism == mechanism) dependent_ = &other;
    }
  }

  /// The faults of these kinds that were in force within `span` at this process, or on its link to `peer`.
  Faults sources(Kinds kinds, TimeSpan span, ProcessId process, ProcessId peer = {}) const {
    const auto has = [this](const std::vector<std::string>& names, ProcessId one) {
      return std::count(names.begin(), names.end(), run_.trace.name_of(one)) > 0;
    };
    Faults found;
    for (std::size_t i = 0; i < fired_.size(); ++i) {
      const FaultSpec& fault = spec(i);
      const TrueTime begin = run_.fault_begins[fired_[i]];
      const bool has_ended = fault.lasts ? fault.lasts->is_constant() && begin + fault.lasts->base() < span.begin
                                         : fault.kind == FaultKind::restart && begin < span.begin;
      if (std::count(kinds.begin(), kinds.end(), fault.kind) == 0 || begin > span.end ||
          (has_ended && !fault.every && !fault.rate))
        continue;
      const auto joins = [&](ProcessId a, ProcessId b) {
        const auto has_b = [&](const std::vector<std::string>& group) { return has(group, b); };
        return has(fault.groups[0], a) &&
               (fault.groups.size() == 1 ? !has_b(fault.groups[0])
                                         : std::any_of(fault.groups.begin() + 1, fault.groups.end(), has_b));
      };
      found[i] =
          peer ? joins(process, peer) || (!fault.one_way && joins(peer, process)) : has(fault.processes, process);
    }
    return found;
  }
  Faults sources(const Condition& one) const {
    using enum FaultKind;
    const Kinds by_trouble[] = {{stop}, {suspend}, {slow}, {crash, restart, power_loss, shutdown}, {slow_command}};
    Faults found = sources(by_trouble[static_cast<std::size_t>(one.kind)], one.span, one.process);
    // A service's own fault, such as a slow script, may occupy its server.
    for (std::size_t i = 0; i < fired_.size() && one.kind == Condition::Trouble::occupied && found.none(); ++i)
      if (own_fault(spec(i).kind) != nullptr)
        found = sources({spec(i).kind}, {one.span.begin, one.span.begin}, one.process);
    return found;
  }
  Faults sources(Kinds kinds, TimeSpan span, std::span<const Cut::Link> links) const {
    Faults found;
    for (const Cut::Link& link : links) found |= sources(kinds, span, link.from, link.to);
    return found;
  }
  Faults sources(const Cut& one) const {
    return sources({one.is_held ? FaultKind::stall : FaultKind::partition}, one.span, one.links);
  }
  Faults sources(const LinkChange& one) const {
    return sources({FaultKind::slow_link, FaultKind::loss}, one.span, one.links);
  }
  Faults sources(const InjectedFault& fault) const {
    Faults found;
    for (const Condition& one : story_.conditions)
      if (fault.is(one.kind) && fault.hits(one.process) && one.span == fault.span) found |= sources(one);
    for (const Cut& one : story_.cuts)
      if (one.links.data() == fault.links.data()) found |= sources(one);
    for (const LinkChange& one : story_.link_changes)
      if (one.links.data() == fault.links.data()) found |= sources(one);
    return found;
  }
  Faults clock_sources(ProcessId process) const {
    return sources({FaultKind::step_clock, FaultKind::slew_clock, FaultKind::drift}, {TrueTime(), story_.end}, process);
  }

  Faults named_in(const CauseIndex& index, const Cause& cause) const {
    Faults named;
    for (const Evidence& one : cause.evidence)
      if (one.fault != 0)
        named |= one.fault > index.faults().size() ? clock_sources(one.who) : sources(index.faults()[one.fault - 1]);
    return named;
  }

  /// What the needless faults did to clients and keys stays in the index; they themselves can no longer be blamed.
  Cause without_needless() {
    const auto is_needless = [this](const auto& one) {
      const Faults found = sources(one);
      return found.any() && (found & ~needless_).none();
    };
    std::erase_if(story_.conditions, is_needless);
    for (Cut& cut : story_.cuts)  // link by link, since simultaneous faults make one cut
      std::erase_if(cut.links, [&, one = cut](const Cut::Link& link) mutable {
        one.links = {link};
        return is_needless(one);
      });
    std::erase_if(story_.cuts, [](const Cut& cut) { return cut.links.empty(); });
    std::erase_if(story_.link_changes, is_needless);
    const Story other(without_needless_.trace, without_needless_.history);
    story_.clocks = other.clocks;
    story_.clock_steps = other.clock_steps;
    Cause cause = cause_of(run_.trace, story_, violation_);
    if (names_fault(cause) || cause.mechanism == cause_of(without_needless_.trace, other, recurrence_).mechanism)
      return cause;
    // The lock would be blamed for what a hidden fault did.
    const std::string seen = violation_.text.substr(0, violation_.text.find_last_not_of('.') + 1);
    return {Mechanism::unknown, {{.pattern = "{detail}", .detail = seen}}};
  }

  /// Names the fault as the trace shows it. False: it recurs, or is of a kind that the index does not know.
  bool add_traced(const CauseIndex& index, std::size_t i, Cause& cause) const {
    const FaultSpec& fault = spec(i);
    if (fault.every || fault.rate) return false;
    for (const InjectedFault& one : index.faults())
      if (sources(one)[i]) add_fault(cause, index.evidence_of(one), tested_faults_max);
    const bool gains = fault.kind == FaultKind::drift ? fault.ppm > 0 : fault.by > 0s;
    for (std::uint32_t number = 1; number <= run_.trace.processes().size(); ++number)
      if (const ProcessId who(number); clock_sources(who)[i])
        add_fault(cause,
                  {.pattern = fault.kind != FaultKind::step_clock ? "{who}'s clock ran {detail}"
                              : gains                             ? "{who}'s clock jumped {length} ahead"
                                                                  : "{who}'s clock jumped back by {length}",
                   .who = who,
                   .length = std::chrono::abs(fault.by),
                   .detail = gains ? "fast" : "slow",
                   .fault = index.clock_number(who)},
                  tested_faults_max);
    return named_in(index, cause)[i];
  }

  const Scenario& scenario_;
  const Run& run_;
  const Violation& violation_;
  Story story_;
  std::vector<std::size_t> fired_;  // by the end of the violation; indices into Scenario::faults
  Faults needed_, needless_;
  Run without_needless_;
  Violation recurrence_;  // in that run
  const Violation* dependent_ = nullptr;
};

}  // namespace
}  // namespace exports

Cause tested_cause_of(const Scenario& scenario, const Run& run, const Violation& violation) {
  exports::FaultTest test(scenario, run, violation);
  Cause cause = test.find();
  if (const Violation* other = test.dependent()) {
    cause.evidence.push_back({.pattern = "as for {detail}: ", .detail = std::string(name_of(other->check))});
    for (Evidence& one : exports::FaultTest(scenario, run, *other).find().evidence)
      cause.evidence.push_back(std::move(one));
  }
  return cause;
}

Failure with_needed_faults(const Scenario& scenario, const Run& run, Failure failure) {
  const Cause cause = tested_cause_of(scenario, run, run.violations.at(failure.violation));
  failure.mechanism = cause.mechanism;
  failure.cause = describe(run.trace, cause);
  failure.brief_cause = describe_briefly(run.trace, cause);
  return failure;
}

}  // namespace lockstep
