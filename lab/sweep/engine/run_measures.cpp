#include "lab/sweep/engine/run_measures.hpp"

#include <algorithm>
#include <utility>

namespace lockstep {
namespace {

/// The requests that were sent while one acquisition waited.
struct Requests {
  std::int64_t round = 0;  // the last round, and how many requests were sent in it
  std::uint64_t in_round = 0;
  std::uint64_t all = 0;
  std::uint64_t without_round = 0;
  std::uint64_t before_last_no = 0;  // of those without a round
};

/// At one instant so many more or fewer wait for a lock, or are inside.
struct LockChange {
  Moment when;
  Resource lock;
  int waiting, inside;
};

class Reader {
 public:
  Reader(const Run& run, int sign, RunMeasures& measures)
      : trace_(run.trace), history_(run.history), sign_(sign), measures_(measures), requests_(history_.acquisitions().size()) {}

  void read() {
    measures_.jobs = static_cast<std::uint64_t>(history_.count(FactKind::job_due));
    count_requests();
    count_grants();
    for (std::size_t i = 0; i < requests_.size(); ++i) {
      const Acquisition& acquisition = history_.acquisitions()[i];
      if (!was_asked(acquisition)) continue;
      const Requests& sent = requests_[i];
      add(measures_.in_vain, !acquisition.granted ? sent.all : sent.round != 0 ? sent.all - sent.in_round : sent.before_last_no);
      if (!acquisition.granted && (acquisition.refused || acquisition.crashed)) add(measures_.refusals, 1);
    }
    measure_idleness();
  }

 private:
  void add(std::uint64_t& sum, std::uint64_t count) const { sum = sign_ > 0 ? sum + count : sum - count; }

  /// A release of what was never asked for has a record too.
  bool was_asked(const Acquisition& acquisition) const {
    return trace_.facts()[acquisition.started.fact].kind == FactKind::acquire_started;
  }

  void count_requests() {
    std::vector<const Acquisition*> latest(trace_.processes().size() + 1, nullptr);  // by client
    std::size_t index = 0;
    for (const Fact& fact : trace_.facts()) {
      if (fact.kind == FactKind::message_sent && fact.outcome == Outcome::none) {
        if (Requests* requests = waiting(history_.find(fact.acquisition), index); requests != nullptr && trace_.role_of(fact.peer) == Role::node)
          sent(fact, *requests);
      } else if (fact.kind == FactKind::message_delivered && fact.outcome == Outcome::no) {
        if (trace_.role_of(fact.process) == Role::client) said_no(history_.find(fact.acquisition), index);
      } else if (fact.kind == FactKind::request_timed_out) {
        // The request's acquisition is not in the fact; a client waits for one lock at a time.
        said_no(latest[fact.process.value], index);
      } else if (fact.kind == FactKind::acquire_started) {
        latest[fact.process.value] = history_.find(fact.acquisition);
      }
      ++index;
    }
  }

  Requests* waiting(const Acquisition* acquisition, std::size_t fact) {
    if (acquisition == nullptr || acquisition->phase_after(fact) != Phase::asking) return nullptr;
    return &requests_[static_cast<std::size_t>(acquisition - history_.acquisitions().data())];
  }

  static void sent(const Fact& fact, Requests& requests) {
    ++requests.all;
    if (fact.extra == 0) {
      ++requests.without_round;
    } else {
      if (fact.extra != requests.round) requests.in_round = 0;
      requests.round = fact.extra;
      ++requests.in_round;
    }
  }

  void said_no(const Acquisition* acquisition, std::size_t fact) {
    if (Requests* requests = waiting(acquisition, fact)) requests->before_last_no = requests->without_round;
  }

  /// In the order of the grants; and how evenly they fell to those who wanted any.
  void count_grants() {
    std::vector<std::uint64_t>& grants = measures_.grants;
    grants.resize(trace_.processes().size() + 1);
    for (const Acquisition& acquisition : history_.acquisitions())
      if (grants[acquisition.client.value] == 0 && was_asked(acquisition)) grants[acquisition.client.value] = 1;
    const std::size_t known = std::exchange(measures_.known_grants, history_.beliefs().size());
    if (sign_ < 0) return fold_waits();
    measures_.waits.reserve(history_.beliefs().size());
    for (const Holding& belief : history_.beliefs().subspan(known)) {
      const Acquisition& acquisition = history_.acquisitions()[belief.acquisition];
      if (!was_asked(acquisition)) continue;
      measures_.waits.push_back((acquisition.granted.at - acquisition.started.at).count());
      ++grants[acquisition.client.value];
    }
    measures_.acquisitions += measures_.waits.size();

    Wide sum = 0, squares = 0, wanting = 0;
    for (std::uint64_t count : grants) {
      if (count-- == 0) continue;
      ++wanting;
      sum += count;
      squares += Wide{count} * count;
    }
    if (squares == 0) return;
    // Rounded to whole billionths, so that runs add up the same in any order.
    measures_.fairness_ppb =
        static_cast<std::uint64_t>((sum * sum * 1'000'000'000 + wanting * squares / 2) / (wanting * squares));
  }

  void fold_waits() {
    RunMeasures::WaitSums& sums = measures_.earlier_waits ? *measures_.earlier_waits : measures_.earlier_waits.emplace(RunMeasures::WaitSums{});
    for (const std::int64_t wait : std::exchange(measures_.waits, {})) {
      sums.latency.add(wait);
      sums.ns += static_cast<Wide>(wait);
      sums.squared += static_cast<Wide>(wait) * static_cast<Wide>(wait) / 1'000'000;
    }
  }

  void measure_idleness() {
    std::vector<LockChange> changes;
    changes.reserve(3 * history_.acquisitions().size());
    std::vector<bool>& is_wanted = measures_.is_wanted;
    is_wanted.resize(history_.resource_count() + 1);
    for (const Acquisition& acquisition : history_.acquisitions()) {
      if (!was_asked(acquisition)) continue;
      is_wanted[acquisition.resource.value] = true;
      changes.push_back({acquisition.started, acquisition.resource, 1, 0});
      changes.push_back({acquisition.wait_ended, acquisition.resource, -1, acquisition.granted ? 1 : 0});
      if (acquisition.granted) changes.push_back({acquisition.belief_ended, acquisition.resource, 0, -1});
    }
    std::stable_sort(changes.begin(), changes.end(), [](const LockChange& a, const LockChange& b) { return a.when < b.when; });
    measures_.locks = static_cast<std::uint64_t>(std::count(is_wanted.begin(), is_wanted.end(), true));

    struct Lock {
      int waiting = 0, inside = 0;
      TrueTime since;
    };
    std::vector<Lock> locks(is_wanted.size());
    for (const LockChange& change : changes) {
      Lock& lock = locks[change.lock.value];
      const std::int64_t passed = sign_ * (change.when.at - lock.since).count();
      if (lock.waiting > 0) measures_.wanted_ns += passed;
      if (lock.waiting > 0 && lock.inside == 0) measures_.idle_ns += passed;
      lock = {lock.waiting + change.waiting, lock.inside + change.inside, change.when.at};
    }
  }

  using Wide = unsigned __int128;

  const Trace& trace_;
  const History& history_;
  int sign_;
  RunMeasures& measures_;
  std::vector<Requests> requests_;  // by acquisition
};

}  // namespace

void RunMeasures::add(const Run& part, int sign) { Reader(part, sign, *this).read(); }

}  // namespace lockstep
