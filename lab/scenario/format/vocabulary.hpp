// The words of a scenario file in one place: every key of every object with its shape, default and meaning, every kind
// of fault, step and distribution, every metric.
//
// The reader checks files against these tables, schema.cpp makes the JSON Schema of them, `lockstep list` prints them,
// and a test holds the reference documentation to them; so they cannot drift apart.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/service/settings.hpp"
#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

/// What a value looks like that code of its own reads.
enum class Shape : std::uint8_t {
  text,
  lines,
  name,
  flag,
  natural,
  seed,
  integer,
  number,
  probability,
  ppm,
  factor,
  duration,
  signed_duration,
  positive_duration,
  distribution,
  rate,
  ties,
  clock_or_both,
  if_refused,
  data,
  service,
  lock,
  register_,
  store,
  process,
  processes,
  groups,
  names,
  lock_name,
  operation,
  fact,
  checks,
  numbers,
  metric_bound,
  probabilities,
  nodes,
  node_overrides,
  store_object,
  stores,
  clients,
  populations,
  jobs,
  network,
  sites,
  between_sites,
  links,
  pair,
  algorithm,
  own_algorithm,
  algorithm_name,
  place,
  steps,
  faults,
  trigger,
  bounds,
  expect,
  choices,
  durations,
  two_durations,
  exponential,
  normal,
  lognormal,
  pareto,
  empirical,
  column,
  unit,
  lock_or_set,  ///< or an array of them
  locks,        ///< one name, or an array
};

/// The kinds of objects that a scenario is made of.
enum class ObjectKind : std::uint8_t {
  scenario,
  nodes,
  store,
  network,
  site,
  between_sites,
  link,
  algorithm,
  own_algorithm,
  client,
  population,
  jobs,
  step_acquire,
  step_work,
  step_sleep,
  step_read,
  step_write,
  step_take,
  step_raise_fence,
  step_extend,
  step_release,
  step_loop,
  fault,
  trigger,
  bounds,
  expect,
  choice,
  distribution,
  normal,
  lognormal,
  exponential,
  pareto,
  empirical,
  lock_set,
  count
};

/// Its name in the schema, what it describes, and the rows of its keys.
const ObjectSettings& object_of(ObjectKind kind);

// Those whose keys are all members of one struct, or most of them; see plain_objects.cpp.
extern const ObjectSettings nodes_settings;
extern const ObjectSettings store_settings;
extern const ObjectSettings network_settings;
extern const ObjectSettings client_settings;  ///< of ClientSpec, without its steps; also the keys of a population
extern const ObjectSettings jobs_settings;
extern const ObjectSettings bounds_settings;

/// Every key of an object, also those that it includes: of clocks, and of all lock services and locks.
std::vector<const Setting*> keys_of(const ObjectSettings& object);
/// The same, each with the object whose row it is, which knows its default.
struct DescribedKey {
  const Setting* setting;
  const ObjectSettings* owner;
};
std::vector<DescribedKey> described_keys_of(const ObjectSettings& object);
inline std::vector<const Setting*> keys_of(ObjectKind kind) { return keys_of(object_of(kind)); }
/// The keys of a fault that only one lock service has.
std::vector<const ObjectSettings*> own_fault_settings();
/// What a key means, and whether it is required.
std::string text_of(const Setting& key);
/// Every object that a scenario file can hold, the scenario itself first.
std::vector<const ObjectSettings*> all_objects();

// --- steps ---
struct StepWord {
  std::string_view name;
  StepKind kind;
  ObjectKind object;
  std::string_view text;
};
std::span<const StepWord> step_words();

// --- faults ---
/// What a fault is aimed at.
enum class FaultTarget : std::uint8_t {
  process,
  server,
  client,
  link,
  node,  ///< kinds of one service
  lock   ///< the same, and "to" says which node
};
struct FaultWord {
  std::string_view name;
  FaultKind kind;
  FaultTarget target;
  std::string_view text;
  bool halts_wall_clock = false;
};
/// Every kind, those of single services last; "pause" is another word for "stop", and "pause_vm" a case of "suspend".
std::span<const FaultWord> fault_words();
/// It takes no "for".
bool is_instant(FaultKind kind);

// --- triggers ---
/// {"acquired": "file"}: a short way to write a fact about a lock, or about a message's operation.
struct TriggerWord {
  std::string_view name;
  FactKind fact;
  bool names_operation;  ///< its value is an operation rather than a lock
  std::string_view text;
};
std::span<const TriggerWord> trigger_words();

// --- words with a fixed list ---
std::span<const Word> tie_words();            ///< {"ties": ..}
std::span<const Word> if_refused_words();     ///< in the order of IfRefused
std::span<const Word> data_words();           ///< lost, kept, persisted
std::span<const Word> distribution_words();
const Word& percentiles_word();               ///< the other way to write a distribution, whose keys are numbers
std::vector<std::string> names_of(std::span<const Word> words);

std::vector<std::string> check_names();
std::optional<Check> check_named(std::string_view name);
std::vector<std::string> fact_names();       ///< without "ended", after which nothing can be triggered
std::vector<std::string> operation_names();  ///< without "none"
std::vector<std::string> algorithm_names();

// --- metrics: what {"expect": {"numbers": ..}} can compare ---
enum class MetricUnit : std::uint8_t { number, duration, share, ratio, rate };
/// Patterns such as "violations.<check>", for documentation.
struct MetricWord {
  std::string_view pattern;
  MetricUnit unit;
  std::string_view text;
};
std::span<const MetricWord> metric_words();
/// The unit of the metric of that name in a run of `scenario`; nothing when there is no such metric.
std::optional<MetricUnit> known_metric(std::string_view name, const Scenario& scenario);
/// Every metric of a run of `scenario`, for suggestions; with many clients not each of theirs.
std::vector<std::string> metric_names(const Scenario& scenario);

// --- what a scenario speaks of ---
/// Every lock that a client tries to acquire, sorted.
std::vector<std::string> lock_names(const Scenario& scenario);

/// What the workers of {"jobs": ..} are called together; each has a number behind it.
inline constexpr std::string_view job_workers = "worker";
/// The lock that guards a job: "jobs", or "job-17" where each has its own.
std::string job_lock_name(const JobsSpec& jobs, std::uint64_t number);

/// A register as steps name it: "disk" for the register of that name in the store of that name, else "shop/stock".
std::string register_name(std::string_view store, std::string_view in_store);

}  // namespace lockstep
