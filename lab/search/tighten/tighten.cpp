#include "lab/search/tighten/tighten.hpp"

#include <algorithm>

#include "lab/search/tighten/replay.hpp"
#include "sim/kernel/defect.hpp"

namespace lockstep::tightening {
namespace {

/// The narrow gap is wider than the probe's shifts. The wide one covers a lock that rounds to milliseconds.
constexpr Duration narrow_gap = 2us, wide_gap = 1100us;
constexpr int rounds_max = 40, refusals_max = 24;

/// The constraints of the best failing run so far.
class Round {
 public:
  Round(const BoundQuestion& question, TimedRun timed, Constraints constraints)
      : question_(question),
        timed_(std::move(timed)),
        constraints_(std::move(constraints)),
        is_needed_(constraints_.all.size()) {}

  struct Candidate {
    Assumptions assumptions;
    std::optional<std::size_t> last_dropped{};
  };

  /// The least value up to `most` at which the constraints hold. Where they conflict, it turns a clock, raises the
  /// value or drops a constraint, whichever helps first. Nothing: the binding cycle allows no such value.
  std::optional<Candidate> loosen(Amount most) {
    Candidate candidate{at({.signs = std::vector<int>(constraints_.may_drift.size()),
                            .dropped = std::vector<bool>(constraints_.all.size()),
                            .gap = narrow_gap},
                           question_.length_of ? 1 : 0)};
    Assumptions& assumed = candidate.assumptions;
    std::vector<int> turns(assumed.signs.size());
    while (!(binding_ = solve(constraints_, assumed).cycle).empty()) {
      if (turn_clocks(assumed, turns) || raise(assumed, binding_, most)) continue;
      candidate.last_dropped = least_needed();
      signs_ = assumed.signs;
      if (!candidate.last_dropped) return std::nullopt;
      assumed.dropped[*candidate.last_dropped] = true;
    }
    return candidate;
  }

  /// The same with a wider gap. Nothing: that takes more than `most`.
  std::optional<Assumptions> widened(Assumptions assumed, Amount most) const {
    assumed.gap = wide_gap;
    for (std::vector<std::size_t> cycle; !(cycle = solve(constraints_, assumed).cycle).empty();)
      if (!raise(assumed, cycle, most)) return std::nullopt;
    return assumed;
  }

  void keep(std::size_t constraint) { is_needed_[constraint] = true; }

  Amount value_of(const Assumptions& assumed) const {
    return question_.length_of ? assumed.unknown_length / 1us : assumed.drift;
  }

  Assumptions at(Assumptions assumed, Amount value) const {
    assumed.drift = question_.length_of ? question_.drift : value;
    assumed.unknown_length = std::chrono::microseconds(question_.length_of ? value : 0);
    return assumed;
  }

  std::optional<Scenario> scenario_for(const Scenario& scenario, const Assumptions& assumed) const {
    const Solution solution = solve_on_grain(constraints_, assumed);
    if (!solution.cycle.empty()) return std::nullopt;
    return scenario_at(scenario, question_, timed_, constraints_, assumed, solution.times);
  }

  /// Needs: loosen() has given nothing.
  void word_binding(Tightened& result) const {
    for (const std::size_t index : binding_) {
      const Constraint& one = constraints_.all[index];
      const Duration unknown = std::chrono::microseconds(one.times_unknown * result.value);
      add_term(result, {.kind = Term::Kind::unknown, .length = unknown});
      Term term{.length = one.length};
      switch (one.kind) {
        case Constraint::Kind::message:
          term.kind = Term::Kind::messages;
          break;
        case Constraint::Kind::timer:
          term.kind = Term::Kind::timers;
          break;
        case Constraint::Kind::lease:
          term.kind = Term::Kind::lease;
          break;
        case Constraint::Kind::key_alive:
        case Constraint::Kind::key_expired:
          term.kind = Term::Kind::key;
          break;
        case Constraint::Kind::fault:
          term.kind = Term::Kind::fault;
          for (const Fact& fact : timed_.facts_of(std::max(one.from, one.to)))
            if (fact.kind == FactKind::restarted || fact.kind == FactKind::resumed)
              term = {fact.kind == FactKind::resumed ? Term::Kind::pause : Term::Kind::downtime,
                      std::string(timed_.run.trace.name_of(fact.process)), one.length};
          break;
        default:
          continue;  // microseconds
      }
      if (one.process) term.process = timed_.run.trace.name_of(one.process);
      if (one.is_on_clock) term.sign = signs_[one.process.value];
      add_term(result, std::move(term));
    }
  }

 private:
  static void add_term(Tightened& result, Term term) {
    if (term.length == 0ns) return;
    std::vector<Term>& side = term.length > 0ns ? result.shorter : result.longer;
    auto same = std::find_if(side.begin(), side.end(),
                             [&term](const Term& one) { return one.kind == term.kind && one.process == term.process; });
    const Duration length = std::chrono::abs(std::exchange(term.length, 0ns));
    if (same == side.end()) same = side.insert(same, std::move(term));
    same->length += length;
    ++same->count;
  }

  /// A clock that lengthens the cycle becomes fast, and one that shortens it slow. Two cycles may want the opposite,
  /// so each is turned only a few times.
  bool turn_clocks(Assumptions& assumed, std::vector<int>& turns) const {
    constexpr int turns_max = 3;
    std::map<ProcessId, Duration> counted;
    for (const std::size_t index : binding_)
      if (const Constraint& one = constraints_.all[index]; one.is_on_clock) counted[one.process] += one.length;
    bool has_turned = false;
    for (const auto& [process, length] : counted) {
      const int sign = length > 0ns ? 1 : -1;
      if (std::chrono::abs(length) < narrow_gap || assumed.signs[process.value] == sign ||
          ++turns[process.value] > turns_max)
        continue;
      assumed.signs[process.value] = sign;
      has_turned = true;
    }
    return has_turned;
  }

  /// To the least value at which this cycle holds, if that is at most `most`.
  bool raise(Assumptions& assumed, const std::vector<std::size_t>& cycle, Amount most) const {
    Amount low = value_of(assumed), high = most;
    Assumptions tried = assumed;
    const auto holds = [&](Amount value) {
      tried = at(std::move(tried), value);
      return excess_of(cycle, constraints_, tried) <= 0ns;
    };
    if (low >= high || !holds(high)) return false;
    while (high - low > 1) {
      const Amount middle = low + (high - low) / 2;
      (holds(middle) ? high : low) = middle;
    }
    assumed = at(std::move(assumed), high);
    return true;
  }

  /// Of the binding cycle: an order rather than a deadline, and the latest of those.
  std::optional<std::size_t> least_needed() const {
    std::optional<std::size_t> found;
    const auto rank = [this](std::size_t i) { return std::pair(constraints_.all[i].kind, SIZE_MAX - i); };
    for (const std::size_t i : binding_)
      if (constraints_.all[i].may_be_dropped() && !is_needed_[i] && (!found || rank(i) < rank(*found))) found = i;
    return found;
  }

  const BoundQuestion& question_;
  TimedRun timed_;
  Constraints constraints_;
  std::vector<bool> is_needed_;  // a replay without it did not fail
  std::vector<std::size_t> binding_;
  std::vector<int> signs_;  // with which that binds
};

class Tightener {
 public:
  Tightener(const Scenario& failing, const BoundQuestion& question)
      : question_(question),
        best_{unknown_in(failing, question), failing},
        events_max_(10'000 + 20 * run(failing).counters.events) {}

  Tightened tighten() && {
    const DefectsThrow defects_throw;
    try {
      best_.scenario = with_unknown(std::move(best_.scenario), question_, best_.value);
      drop_retries();
      for (int round = 0; round < rounds_max; ++round)
        if (!improve()) break;
    } catch (const RunError&) {
      best_.is_solved = false;  // a replay exceeded a limit
    }
    if (!best_.is_solved) bisect();
    return std::move(best_);
  }

 private:
  /// Only a replay that fails counts.
  bool take_if_failing(std::optional<Scenario> scenario) {
    if (!scenario) return false;
    if (violation_of(run(*scenario, {.events_max = events_max_, .defers_digest = true}), question_.check) == nullptr)
      return false;
    best_.scenario = std::move(*scenario);
    best_.value = unknown_in(best_.scenario, question_);
    return true;
  }

  void drop_retries() {
    for (std::size_t i = 0; i < 2; ++i) {
      const auto recorded = constraints_of(best_.scenario, question_, events_max_);
      const Violation* const violation = recorded ? violation_of(recorded->first.run, question_.check) : nullptr;
      if (violation != nullptr && i < violation->clients.size())
        take_if_failing(without_retries(best_.scenario, question_, recorded->first, violation->clients[i]));
    }
  }

  /// Whether it has found a failure at a lower value. If not, `best_` says why.
  bool improve() {
    // Smaller gains are those of the gaps and of a server's microseconds.
    const Amount most = best_.value - 1 - best_.value / 100'000;
    best_.is_solved = most < (question_.length_of ? 1 : 0);
    if (best_.is_solved) return false;
    auto recorded = constraints_of(best_.scenario, question_, events_max_);
    if (!recorded) return false;
    Round round(question_, std::move(recorded->first), std::move(recorded->second));
    for (int refusals = 0; refusals < refusals_max; ++refusals) {
      const std::optional<Round::Candidate> candidate = round.loosen(most);
      if (!candidate) {
        round.word_binding(best_);
        best_.is_solved = true;
        return false;
      }
      if (replay(round, candidate->assumptions, most)) return true;
      if (!candidate->last_dropped) return false;
      round.keep(*candidate->last_dropped);
    }
    return false;
  }

  /// On the way to the candidate the run may take another course, whose constraints are not known yet.
  bool replay(const Round& round, const Assumptions& assumed, Amount most) {
    const Amount least = round.value_of(assumed);
    const auto fails = [&](const std::optional<Assumptions>& one) {
      return one && take_if_failing(round.scenario_for(best_.scenario, *one));
    };
    if (fails(assumed) || fails(round.widened(assumed, most))) return true;
    const std::array<Amount, 3> divisors = {2, 8, 64};
    return std::any_of(divisors.begin(), divisors.end(), [&](Amount divisor) {
      const Amount value = most - (most - least) / divisor;
      return value != least && value != most && fails(round.at(assumed, value));
    });
  }

  void bisect() {
    for (Amount passes = 0; best_.value - passes > 1;) {
      const Amount middle = passes + (best_.value - passes) / 2;
      try {
        if (!take_if_failing(with_unknown(best_.scenario, question_, middle))) passes = middle;
      } catch (const RunError&) {
        passes = middle;
      }
    }
  }

  const BoundQuestion& question_;
  Tightened best_;
  const std::uint64_t events_max_;
};

}  // namespace

Tightened tighten(const Scenario& failing, const BoundQuestion& question) {
  return Tightener(failing, question).tighten();
}

}  // namespace lockstep::tightening
