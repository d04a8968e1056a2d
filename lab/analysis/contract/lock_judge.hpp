// The obligations of one lock of a run. claims.cpp has those that an event breaks, waits.cpp those that time does.
#pragma once

#include <set>

#include "lab/analysis/contract/keys.hpp"
#include "lab/analysis/contract/server_data.hpp"
#include "sim/kernel/assert.hpp"

namespace lockstep::analysis {

/// A wait that has lasted longer than its limit.
struct Overdue {
  TrueTime since;
  Duration limit;
};

/// What the locks of one run share.
struct Hearing {
  const Contract& contract;
  const Scenario& scenario;
  const Run& run;
  ObligationSet waived;
  Conditions conditions;
  ExcuseSet denied{}, used{};
  Duration longest_free_wait{0};
  std::size_t index = 0;  ///< of the present fact
  TrueTime now{};
  Resource lock{};  ///< that is being judged
  /// By client: its last request, and the last fact that left the outcome of one unknown.
  PooledVector<std::size_t> last_request{}, last_doubt{};
  std::set<std::pair<ProcessId, ProcessId>> awaited{};  ///< of a quorum lock: a client, and a node whose reply is due
  bool has_stale_grant = false;                         ///< one came when its key was gone already
  std::optional<Breach> breach{};
  PooledVector<std::pair<MessageId, std::size_t>> requests{};  ///< to nodes, with their facts
  std::set<std::size_t> cited{};                               ///< for the next blame()
  std::vector<TrueTime> brief_times{};  ///< of the evidence, when a known breach is worded briefly
  ServerData server_data{};

  const ServerData& servers() { return server_data.before(run.trace, index); }
  std::string_view name_of(ProcessId process) const { return run.trace.name_of(process); }
  Duration read(ProcessId process, ClockKind clock) const { return conditions.clock(process, clock).read(now); }
  /// Up to the present fact, about the lock; without a client, of any.
  std::size_t last(FactKind kind, ProcessId client = {}) const;
  std::size_t last_request_about_lock(ProcessId client) const;
  /// The request of the Redis command that made this change, or no_fact.
  std::size_t command_behind(std::size_t change) const;
  /// Makes the fact evidence, and returns its time in words. A breach states no other times.
  std::string cite(std::size_t fact);
  std::string cite_present() { return cite(index); }
  /// `request`: the index of its fact, or no_fact.
  void blame(Obligation obligation, std::size_t request, std::string what);

  // excuse.cpp. Each returns whether the breach is excused, and then notes the excuse as used.
  bool excuses(Excuse excuse, bool applies);
  /// Counts the wait from the excuse's end.
  bool postpones(Excuse excuse, Overdue& wait, TrueTime end);
  bool postpones_until_calm(Overdue& wait);
  bool excuses_by_clock(TrueTime began);
  /// Whether a lock need not have recovered by then from something with this end.
  bool reaches(std::optional<TrueTime> end, TrueTime then) const { return end && then - *end <= contract.patience; }
};

class LockJudge {
 public:
  explicit LockJudge(Hearing& hearing)
      : hearing_(hearing),
        contract_(hearing.contract),
        conditions_(hearing.conditions),
        keys_(contract_, hearing.run, conditions_) {}

  /// Call it before each of the others: what they change may end a breach that has lasted until now.
  void let_time_pass();
  void on_call(const Fact& fact);
  void on_key(const Fact& fact, std::size_t request);
  /// Before the conditions apply it.
  void on_fault(const Fact& fact);

  const LockKeys& keys() const { return keys_; }
  /// For a breach among acquires since `began`. Notes the excuse as used.
  bool excuses_by_lost_data(TrueTime began);

 private:
  /// An acquire, until it is refused or released.
  struct Call {
    enum class State : std::uint8_t { waiting, held, releasing };

    AcquisitionId id;
    ProcessId client;
    std::int64_t others_max = 0;
    State state = State::waiting;
    std::size_t began = 0;  ///< the fact that began the client's outermost acquire
    TrueTime began_at{};
    TrueTime arrived{};           ///< a client whose acquire has timed out may keep its place in a queue
    TrueTime since{};             ///< its acquire, last claim or release
    bool is_uncontended = false;  ///< nothing stands between it and the lock
    TrueTime had_quorum{};        ///< when its keys were last on enough servers
    // Its last grant or renewal.
    std::size_t claimed = 0, claimed_after = no_fact;  ///< and the request before it
    ClockKind clock{};
    Duration until{0};
    bool is_stated = false;  ///< by the lock, not assumed from the TTL
    bool is_sure = false;    ///< it holds under any fault but those of clocks and disks
    bool is_lost = false;    ///< and the client knows
    bool is_abandoned = false;
  };

  /// A client that is done with the lock.
  struct Done {
    std::size_t began = 0, fact = 0, request = no_fact;
    TrueTime began_at{}, arrived{}, at{};
    bool was_refused = false;
    bool is_in_doubt = false;       ///< a request of that call had no reply
    std::set<ProcessId> awaited{};  ///< nodes on which the call may go on in the background
  };

  bool follows_key() const;
  bool is_valid(const Call& call) const;
  bool is_reentry(const Call& call) const;
  Call* find(AcquisitionId id);
  std::size_t last_request(const Call& call) const { return hearing_.last_request_about_lock(call.client); }
  const Acquisition& record_of(const Call& call) const { return *hearing_.run.history.find(call.id); }
  /// "granted at 2 s", "renewed at 5 s"
  std::string cite_claim(const Call& call);

  // claims.cpp
  void begin(const Fact& fact);
  void claim(Call& call, const Fact& fact);
  void judge_grant(const Call& call);
  void judge_renewal(const Call& call, const Call& before);
  void judge_validity(const Call& call, PooledVector<const LockKey*> keys, std::string_view verb);
  std::size_t last_sent_by(ProcessId client, std::size_t since) const;
  std::string_view failure_of_renewal(std::size_t request) const;
  bool is_outdated(const LockKey& key, const Call& call) const;
  void judge_order(const Call& call);
  void judge_failed_renewal(Call& call, const Fact& fact);
  void judge_own_deletion(const LockKey& key, std::size_t request);
  void finish(const Call& call, const Fact& fact);

  // exclusion.cpp
  void judge_exclusion(const Call& call);
  std::size_t release_since(std::size_t fact) const;
  std::size_t foreign_deletion_of(const Call& call) const;

  // waits.cpp
  bool has_room_for(const Call& call) const;
  std::string cite_room_for(const Call& call);
  const LockKey* blocking_key(const Call& call) const;
  bool has_live_key() const;
  bool outlasts(const LockKey& key, TrueTime due) const;
  void measure_free_wait();
  void judge_holder(const Call& call);
  void judge_waiter(const Call& call);
  void judge_leftover(const LockKey& key);

  // excuse.cpp
  bool may_have_wrong_count(TrueTime then) const;
  bool is_split_by_scenario(const Call& call, TrueTime since) const;
  bool excuses_wait(const Call& call, Overdue wait);
  bool excuses_leftover(const LockKey& key, const Done& done);
  void end_excuses();
  void note_user(ProcessId client);

  Hearing& hearing_;
  const Contract& contract_;
  const Conditions& conditions_;
  LockKeys keys_;
  PooledList<Call> calls_;
  PooledMap<ProcessId, Done> done_;
  TrueTime changed_{};  // when a client last got or gave up the lock
  TrueTime judged_{};
  TrueTime busy_since_{};      // the last acquire that found the lock unused, and recovered from all faults
  TrueTime found_empty_at_{};  // the first such acquire after a data loss that also found Redis without keys
  PooledMap<ProcessId, TrueTime> users_since_;  // of a lock without a known key: each running client's first acquire
  std::optional<TrueTime> old_user_at_;         // the last acquire of a client that had used it before a data loss
  std::optional<TrueTime> refused_;
  std::set<ProcessId> with_late_requests_;  // an acquire of theirs had no reply, and may still create a key
};

}  // namespace lockstep::analysis
