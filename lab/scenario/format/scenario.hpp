// A scenario as plain data: what a scenario file says after reading and validation, names not yet resolved.
// docs/reference/scenario.md explains every key; reader.cpp fills this; build.cpp makes a world of it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/command/child/lock_command.hpp"
#include "sim/check/verdict.hpp"
#include "sim/kernel/choices.hpp"
#include "sim/kernel/distribution.hpp"
#include "sim/lock/options.hpp"
#include "sim/model/fault.hpp"
#include "sim/model/server_death.hpp"
#include "sim/service/deployment.hpp"
#include "lab/scenario/format/claim.hpp"

namespace lockstep {

/// {"storage": {"name": "disk", "registers": {"balance": 0}, "checks_fencing_token": true}}; without
/// "registers" it has one register with its own name and the value 0 (written without the slash in steps).
struct StoreSpec {
  std::string name;
  std::string site;
  bool checks_fencing_token = false;
  std::map<std::string, std::int64_t> registers;
  ClockSpec clock;
  ServiceSpec service;
  bool accepts_equal_tokens = false;  ///< also from another client than the one that showed the token first

  friend bool operator==(const StoreSpec&, const StoreSpec&) = default;
};

struct LinkSpec {
  std::string a, b;  ///< hosts or switches
  bool one_way = false;  ///< only a -> b (key "from"/"to" instead of "between")
  std::optional<Distribution> one_way_delay;
  std::optional<double> loss;
  std::optional<double> duplication;

  friend bool operator==(const LinkSpec&, const LinkSpec&) = default;
};

struct SiteSpec {
  std::string name;
  std::vector<std::string> hosts;
  Distribution one_way_delay;  ///< inside the site

  friend bool operator==(const SiteSpec&, const SiteSpec&) = default;
};

struct BetweenSitesSpec {
  std::string a, b;
  Distribution one_way_delay;

  friend bool operator==(const BetweenSitesSpec&, const BetweenSitesSpec&) = default;
};

struct NetworkSpec {
  Distribution one_way_delay = Distribution::constant(500us);
  double loss = 0;
  double duplication = 0;   ///< datagrams only
  bool datagrams = false;   ///< messages may overtake each other and a lost one is gone
  Duration retransmission_timeout = 200ms;  ///< TCP: first retry of a lost segment; doubles each time
  bool handshake = false;   ///< TCP: a new connection costs a round trip before the first request
  Duration connection_timeout = 1s;  ///< with handshake: how long a client tries to connect
  std::vector<std::string> switches;
  std::vector<SiteSpec> sites;
  std::vector<BetweenSitesSpec> between_sites;
  std::vector<LinkSpec> links;

  friend bool operator==(const NetworkSpec&, const NetworkSpec&) = default;
};

enum class StepKind : std::uint8_t {
  acquire, work, sleep, read, write, take, raise_fence, extend, release, loop
};

/// What a client does when its lock is refused.
enum class IfRefused : std::uint8_t { stop, go_on, next_round };

/// {"name": "row", "count": 1000, "zipf": 0.99}: each acquire draws one of row-1 to row-1000.
struct LockChoice {
  std::uint32_t count = 0;  ///< 0: the name is that of one lock
  double zipf = 0;          ///< the exponent; 0: uniformly

  friend bool operator==(const LockChoice&, const LockChoice&) = default;
};

struct Step {
  StepKind kind{};
  std::string name;                  ///< acquire, extend, release: the lock; read, write, take, raise_fence: "store" or "store/register"
  Distribution duration;             ///< work, sleep
  std::optional<std::int64_t> value; ///< write: this value instead of "what I read, plus one"
  bool if_version = false;           ///< write: compare-and-set on the version that was read
  bool atomic = false;               ///< take: decrement-and-test in the store instead of testing what was read
  bool overwrite = false;            ///< take: writes what was read, less one, instead of having the store subtract
  bool always = false;               ///< release: also when the lock is not ours ("finally")
  IfRefused if_refused = IfRefused::stop;  ///< acquire; take: go_on, unless a file says otherwise
  std::optional<Duration> within;    ///< acquire: stop trying after this long, on the client's monotonic clock
  std::optional<std::uint64_t> times;///< loop: how often; absent: to the end of the run
  std::vector<Step> body;            ///< loop
  bool shared = false;               ///< acquire: in shared mode, as a reader
  LockChoice one_of{};               ///< acquire
  bool joins_previous = false;       ///< acquire: a further lock of the step before; the client gets all of them or none

  friend bool operator==(const Step&, const Step&) = default;
};

/// What a client does when the validity of its lease ends while it is inside.
enum class OnExpiry : std::uint8_t {
  go_on,               ///< "continue": nothing; it never looks
  check_before_write,  ///< it compares its clock before each write, and leaves if too late
  abort                ///< a timer on its own clock makes it leave
};

/// What a client does on bad news of the lease that it has, or when it is told to end.
enum class OnNews : std::uint8_t {
  ignore,  ///< nothing
  act,     ///< it leaves its critical section; or releases, and ends
  by_lock  ///< on_refused_renewal only: it continues, unless the lock's library stops it (client_defaults.hpp)
};

/// Which clock says that it is time for a client to begin.
enum class StartsBy : std::uint8_t { true_time, wall_clock };

/// What becomes of the connection to a node when a request times out.
enum class AfterTimeout : std::uint8_t { reconnect, keep_connection, by_lock };

/// Whom a lock takes for its owner.
enum class OwnerId : std::uint8_t { task, process };

struct ClientSpec {
  std::string name;
  std::string site;
  Distribution starts;
  StartsBy starts_by = StartsBy::true_time;
  ClockSpec clock;
  ServerDeath if_server_dies = ServerDeath::by_lock;
  Distribution reconnect = Distribution::constant(100ms);
  OnExpiry on_expiry = OnExpiry::go_on;
  OnNews on_refused_renewal = OnNews::by_lock;  ///< the lease is over
  OnNews on_failed_renewal = OnNews::ignore;  ///< no answer: it may be over soon
  OnNews on_shutdown = OnNews::act;
  std::vector<std::string> nodes;        ///< those of which its lock knows; none: all
  std::optional<LockOptions> algorithm;  ///< its own, where it differs from the scenario's
  std::vector<Step> does;
  bool is_measured = true;
  AfterTimeout after_timeout = AfterTimeout::by_lock;
  /// Clients with the same one are its tasks, and have the same clock, site and owner_id. Empty: it is a process by itself.
  std::string process{};
  OwnerId owner_id = OwnerId::task;

  friend bool operator==(const ClientSpec&, const ClientSpec&) = default;
};

/// {"interarrival": {"exponential": "2ms"}}: the members of a population begin one after the other.
struct ArrivalsSpec {
  std::string population;
  std::size_t first = 0, count = 0;  ///< among the scenario's clients
  Distribution between;              ///< the members' beginnings; also before the first
  bool is_endless = false;           ///< the members are a pool, whose clients take one arrival after the other

  friend bool operator==(const ArrivalsSpec&, const ArrivalsSpec&) = default;
};

/// Which lock guards a job.
enum class JobLock : std::uint8_t { each, all };
/// What a worker does that is refused the lock.
enum class JobRefused : std::uint8_t { skip, wait };
/// When a job touches what the lock protects.
enum class JobWrites : std::uint8_t { never, at_the_start, read_then_write, at_the_end, throughout };

/// {"jobs": {"rate": "20/min", "takes": {"uniform": ["2s", "40s"]}}}: jobs, and workers that do them, each one at a time.
/// The workers are clients, the last ones of the scenario.
struct JobsSpec {
  std::optional<Duration> between;       ///< "rate": they come at random, on average so long after each other
  std::optional<Duration> every;         ///< instead: they are planned, and each worker begins by its own wall clock
  Distribution takes = Distribution::constant(10s);
  JobLock lock = JobLock::each;
  JobRefused if_refused = JobRefused::skip;
  std::optional<Duration> wait_at_most;  ///< for the lock
  std::optional<Duration> polls;         ///< another worker tries a job that is not done, so often
  std::optional<Duration> lock_at_least_for;  ///< planned jobs: a lock is not given back sooner
  std::optional<Duration> late_at_most;  ///< planned jobs: who comes later leaves the job out
  JobWrites writes = JobWrites::never;
  bool shows_token = false;              ///< before it reads
  std::uint32_t workers = 0;             ///< 0: enough
  Distribution clocks_ahead;             ///< their wall clocks, each by a draw of its own
  ClientSpec worker;                     ///< what they have in common
  std::size_t first_worker = 0;          ///< among the scenario's clients

  /// From one job to the next, on average. Needs: `between` or `every`.
  Duration interval() const { return between ? *between : *every; }
  /// When the last job of a run comes: so early that it can be done twice before the end, but not in the first half.
  Duration last_due(Duration run) const { return run - std::min(run / 2, 2 * takes.quantile(0.99)); }
  friend bool operator==(const JobsSpec&, const JobsSpec&) = default;
};

inline constexpr std::string_view any_write = "any write";

/// {"when": {...}}: a fact of the trace. Empty strings and absent values match anything.
struct TriggerSpec {
  FactKind fact{};
  std::string process;
  std::string peer;
  std::string resource;
  Operation operation = no_operation;  ///< none: any
  std::uint64_t nth = 1;                  ///< the n-th fact that matches
  std::string command{};  ///< instead of `operation`: a Redis command of a user's lock, or any_write

  friend bool operator==(const TriggerSpec&, const TriggerSpec&) = default;
};

struct FaultSpec {
  std::string name;  ///< see fault_names.hpp
  // When: exactly one of at, when, every.
  std::optional<Distribution> at;
  std::optional<TriggerSpec> when;
  std::optional<Distribution> every;  ///< random: time from the end of one to the begin of the next
  std::optional<Duration> rate;       ///< random: mean time from one to the next, of each process by itself
  Distribution after;                 ///< with when
  double probability = 1;             ///< it happens at all with this probability
  // What.
  FaultKind kind{};
  std::vector<std::string> processes;           ///< all kinds but the link kinds; one is meant when random picks from several
  std::vector<std::vector<std::string>> groups; ///< partition, slow_link, loss, stall: two groups of hosts
  bool one_way = false;                         ///< links: only from the first group to the second
  std::optional<Distribution> lasts;            ///< "for"; absent: to the end of the run
  double factor = 1;                            ///< slow, slow_link, slow_server: "times"
  double loss = 0;                              ///< loss: probability
  Duration by{0};                               ///< step_clock, slew_clock
  double ppm = 0;                               ///< drift: new rate; slew_clock: bound on the rate, default 500
  bool wall = true, monotonic = true;           ///< drift: which clocks
  std::optional<bool> data_kept;                ///< crash with "for", restart: does the memory survive? Nothing: its disk says
  // Kinds that only one service knows (sim/service/own_fault.hpp).
  std::string lock;                             ///< if it is aimed at one; `processes` is the node that it befalls
  Values own;                                   ///< its settings
  /// With an aim, `processes` or the first group are those who may have that role when the fault begins.
  FaultAim aim = FaultAim::none;
  bool halts_wall_clock = false;  ///< suspend

  bool has_rate_per_process() const { return rate && !processes.empty() && aim == FaultAim::none; }

  friend bool operator==(const FaultSpec&, const FaultSpec&) = default;
};

/// {"numbers": {"acquisitions": ">= 2"}}
struct NumberExpectation {
  enum class Comparison : std::uint8_t { equal, not_equal, less, less_equal, greater, greater_equal };
  std::string metric;
  Comparison comparison{};
  double value = 0;      ///< durations in ns, shares in billionths
  std::string text;      ///< as written, such as "acquisitions >= 2"

  friend bool operator==(const NumberExpectation&, const NumberExpectation&) = default;
};

/// {"probability": {"mutual_exclusion": "< 1e-3 @ 95%"}}: of a run, whatever its seed. One run says nothing about it;
/// lab/sweep/ decides it.
struct ProbabilityExpectation {
  std::optional<Check> check;  ///< nothing: "any"
  Claim claim;

  friend bool operator==(const ProbabilityExpectation&, const ProbabilityExpectation&) = default;
};

enum class CaveatKind : std::uint8_t;  // caveat_kinds.hpp

/// {"caveats": ["still_waiting:bob"]}
struct IntendedCaveat {
  CaveatKind kind{};
  std::string subject{};  ///< empty: any

  friend bool operator==(const IntendedCaveat&, const IntendedCaveat&) = default;
};

struct Expectations {
  std::vector<Check> never;
  std::vector<Check> sometimes;
  std::vector<NumberExpectation> numbers;
  std::vector<ProbabilityExpectation> probabilities;
  std::uint64_t runs = 100'000;  ///< at most, to decide each of the probabilities
  std::vector<IntendedCaveat> caveats{};

  friend bool operator==(const Expectations&, const Expectations&) = default;
};

/// What the reader understood of the files that a scenario names. It does not affect a run, so it never makes two
/// scenarios differ.
struct ReaderNotes {
  std::vector<std::string> sentences;

  friend bool operator==(const ReaderNotes&, const ReaderNotes&) { return true; }
};

struct Scenario : Deployment {
  std::string file;  ///< where it came from; the stem is its name
  std::string name;
  std::string title, question, source, lesson;
  std::string exercise, answer;  ///< what to try, and a change that does it: "/algorithm/ttl=20s"
  std::uint64_t seed = 1;
  Duration duration = 60s;
  bool shuffle_ties = false;  ///< {"ties": "shuffle"}
  NetworkSpec network;
  LockOptions algorithm;
  std::vector<StoreSpec> stores;
  std::vector<ClientSpec> clients;  ///< populations are expanded into buyer-1, buyer-2, ...
  std::vector<ArrivalsSpec> arrivals;
  std::optional<JobsSpec> jobs;
  std::vector<FaultSpec> faults;
  Bounds bounds;
  Expectations expect;
  std::vector<Choice> choices;  ///< recorded answers
  ReaderNotes notes;
  bool is_counterexample = false;  ///< "counterexample": written by a search, so reports also judge the lock's contract
  Duration warm_up{0};             ///< the metrics of lab/scenario/cost/ leave it out
  /// What runs the lock "command". It has no key in a file: whoever reads the scenario passes it in.
  LockCommand lock_command{};

  /// The lock as this client has it.
  const LockOptions& algorithm_of(const ClientSpec& client) const {
    return client.algorithm ? *client.algorithm : algorithm;
  }
  /// Whether this store is one of the nodes: then it has no server of its own.
  bool is_node(const StoreSpec& store) const {
    return std::any_of(nodes.begin(), nodes.end(), [&store](const NodeSpec& node) { return node.name == store.name; });
  }

  friend bool operator==(const Scenario&, const Scenario&) = default;
};

}  // namespace lockstep
