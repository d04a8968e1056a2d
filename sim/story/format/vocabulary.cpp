#include "sim/story/format/vocabulary.hpp"

#include <algorithm>
#include <array>
#include <list>
#include <set>

#include "algorithms/registry.hpp"
#include "sim/service/list/services.hpp"
#include "sim/service/list/words.hpp"

namespace lockstep {
namespace {

constexpr Setting scenario_keys[] = {
    {"$schema", Shape::text, "", "the schema that an editor checks the file with, such as \"../scenario.schema.json\""},
    {"title", Shape::text, "the file's name", "the story in a few words"},
    {"question", Shape::text, "", "what the run is to answer"},
    {"source", Shape::text, "", "where the story comes from"},
    {"lesson", Shape::lines, "", "what one learns from it: a text, or an array of texts that are joined by blanks"},
    {"exercise", Shape::lines, "", "what a reader should try next: which change would turn the outcome round?"},
    {"answer", Shape::text, "", "a change that does it, as --with takes it: \"/algorithm/ttl=20s\"; a run names only its places"},
    {"seed", Shape::seed, "1",
     "where all random draws begin; the same seed gives the same run, to the last nanosecond"},
    {"duration", Shape::positive_duration, "60s", "how long the world is simulated, in its own true time"},
    {"ties", Shape::ties, "\"fifo\"", "who goes first when two events fall on the same nanosecond"},
    {"nodes", Shape::nodes, "one node, n1", "the servers that hold the locks"},
    {"network", Shape::network, "500us each way", "delays, losses and sites"},
    {"algorithm", Shape::algorithm, "", "which lock, and its parameters; required"},
    {"storage", Shape::store_object, "", "the store that the lock protects"},
    {"stores", Shape::stores, "", "several protected stores, instead of \"storage\""},
    {"", ValueType::own, ""},  // what only the lock service has
    {"clients", Shape::clients, "", "the clients by name, and what each of them does"},
    {"populations", Shape::populations, "", "many clients that do the same: buyers-1, buyers-2, ..."},
    {"jobs", Shape::jobs, "", "jobs, and workers that do them: worker-1, worker-2, ..."},
    {"faults", Shape::faults, "[]", "what goes wrong, and when"},
    {"bounds", Shape::bounds, "", "how long is too long, for the checks that need to be told"},
    {"expect", Shape::expect, "", "what a run must show for the scenario to be met; it makes a test of the scenario"},
    {"choices", Shape::choices, "[]",
     "recorded answers to single random decisions, as replays and shrunk runs save them"},
};

constexpr Setting site_keys[] = {
    {"hosts", Shape::names, "[]",
     "who stands there: processes, populations, switches; or give them a \"site\" themselves"},
    {"one_way_delay", Shape::distribution, "as the network's", "inside the site"},
};

constexpr Setting between_sites_keys[] = {
    {"between", Shape::pair, "", "the two sites; required"},
    {"one_way_delay", Shape::distribution, "", "from either to the other; required"},
};

constexpr Setting link_keys[] = {
    {"between", Shape::pair, "", "the two hosts, both ways; or \"from\" and \"to\""},
    {"from", Shape::text, "", "one way only: the host that sends"},
    {"to", Shape::text, "", "one way only: the host that receives"},
    {"one_way_delay", Shape::distribution, "as the network's", "how long a message travels on it"},
    {"loss", Shape::probability, "as the network's", "the share of transmissions that are lost on it"},
    {"duplication", Shape::probability, "as the network's", "datagrams: the share that arrives twice"},
};

constexpr Setting algorithm_keys[] = {
    {"name", Shape::algorithm_name, "", "which lock; required"},
    included(lock_settings),
    {"place", Shape::place, "\"nodes\"", "where the keys live, apart from how they lock"},
};

constexpr Setting own_algorithm_keys[] = {
    {"name", Shape::algorithm_name, "as in /algorithm", "which lock"},
    included(lock_settings),
};

constexpr std::string_view own_algorithm_text =
    "what its lock does differently, such as another TTL; null takes an option away";

constexpr Setting client_keys[] = {
    {"does", Shape::steps, "", "its steps, one after the other; required"},
    {"algorithm", Shape::own_algorithm, "as in /algorithm", own_algorithm_text},
    included(client_settings),
};

constexpr Setting population_keys[] = {
    {"name", Shape::name, "", "in an array of populations: the name before the numbers; required there"},
    {"count", Shape::natural, "", "how many clients; required"},
    {"interarrival", Shape::distribution, "",
     "instead of \"starts\": the time from one member's beginning to the next one's"},
    {"does", Shape::steps, "", "their steps; or the following short form"},
    {"lock", Shape::lock_name, "", "short form: the lock that each of them acquires again and again"},
    {"think", Shape::distribution, "\"0s\"", "short form: the time before each acquire"},
    {"hold", Shape::distribution, "\"0s\"", "short form: the time inside"},
    {"read_modify_write", Shape::register_, "",
     "short form: the register that is read before and written after the time inside"},
    {"algorithm", Shape::own_algorithm, "as in /algorithm", own_algorithm_text},
    included(client_settings),
};

constexpr Setting step_acquire_keys[] = {
    {"acquire", Shape::lock_name, "", "the lock"},
    {"if_refused", Shape::if_refused, "\"stop\"", "what the client does when it does not get the lock"},
    {"within", Shape::duration, "no limit",
     "stop trying after this long, on the client's monotonic clock; 0s: ask once, and do not wait"},
};
constexpr Setting step_work_keys[] = {
    {"work", Shape::distribution, "", "how long; a stopped or slowed client takes longer"}};
constexpr Setting step_sleep_keys[] = {{"sleep", Shape::distribution, "", "how long"}};
constexpr Setting step_read_keys[] = {{"read", Shape::register_, "", "the register"}};
constexpr Setting step_write_keys[] = {
    {"write", Shape::register_, "", "the register"},
    {"value", Shape::integer, "what was read, plus one", "what is written"},
    {"if_version", Shape::flag, "false", "compare-and-set: only if nobody wrote since the client's last read"},
};
constexpr Setting step_take_keys[] = {
    {"take", Shape::register_, "", "the counter"},
    {"atomic", Shape::flag, "false",
     "does the store test and decrement at once, or does the client test what it read before?"},
    {"overwrite", Shape::flag, "false",
     "does the client write what it read, less one, instead of having the store subtract?"},
    {"if_refused", Shape::if_refused, "\"continue\"",
     "what the client does when nothing is left; it gives its locks back before it stops, or begins the next round"},
};
constexpr Setting step_raise_fence_keys[] = {
    {"raise_fence", Shape::store, "", "the store, which rejects older tokens from then on"}};
constexpr Setting step_extend_keys[] = {{"extend", Shape::lock, "", "a lock that the client has acquired"}};
constexpr Setting step_release_keys[] = {
    {"release", Shape::lock, "", "a lock that the client has acquired"},
    {"always", Shape::flag, "false",
     "send the release also when the lock was not granted, as a careless \"finally\" does"},
};
constexpr Setting step_loop_keys[] = {
    {"loop", Shape::steps, "", "the steps to repeat; something in them must take time"},
    {"times", Shape::natural, "to the end of the run", "how often"},
};

constexpr Setting fault_keys[] = {
    {"at", Shape::distribution, "", "when: once, at this true time"},
    {"when", Shape::trigger, "", "when: as soon as something happens in the run"},
    {"after", Shape::distribution, "\"0s\"", "with \"when\": this much later"},
    {"every", Shape::distribution, "",
     "when: again and again, this long after the one before has ended; of several processes it befalls one at a time"},
    {"rate", Shape::rate, "",
     "when: again and again at random, so often on average on each process by itself; if it comes again while it lasts, it "
     "ends with the last"},
    {"probability", Shape::probability, "1", "does it happen at all?"},
    {"stop", Shape::processes, "",
     "what: no code of the process runs (garbage collection, SIGSTOP); its clocks do, its messages queue up"},
    {"pause", Shape::processes, "", "another word for \"stop\""},
    {"suspend", Shape::processes, "",
     "what: as \"stop\", and its monotonic clock stands still too (a frozen virtual machine)"},
    {"slow", Shape::processes, "", "what: each local step of the process takes \"times\" as long"},
    {"crash", Shape::processes, "",
     "what: the process loses what it held in memory; with \"for\" it restarts after that long"},
    {"restart", Shape::processes, "", "what: the process crashes and is back at once"},
    {"partition", Shape::groups, "",
     "what: no messages between two groups; one group alone: between it and everybody else"},
    {"slow_link", Shape::groups, "", "what: messages between two groups take \"times\" as long"},
    {"loss", Shape::probability, "", "what: messages between two groups are lost with this probability"},
    {"stall", Shape::groups, "", "what: messages between two groups are held back, and delivered in order at the end"},
    {"step_clock", Shape::processes, "", "what: the wall clock of the process jumps \"by\" that much"},
    {"slew_clock", Shape::processes, "",
     "what: the wall clock of the process is corrected \"by\" that much, gradually"},
    {"drift", Shape::processes, "", "what: the clocks of the process run at a new rate"},
    {"slow_server", Shape::processes, "", "what: each command on the node or store takes \"times\" as long"},
    {"power_loss", Shape::processes, "",
     "what: as \"crash\", and the machine's page cache is gone too: what is not on the disk itself is lost"},
    {"shutdown", Shape::processes, "",
     "what: the process is told to end (SIGTERM): a node saves first what it is configured to save, a client does what its "
     "\"on_shutdown\" says"},
    {"slow_command", Shape::processes, "",
     "what: one command (KEYS *, a big DEL) occupies the server \"for\" that long; others wait behind it"},
    {"", ValueType::own, ""},  // what only one lock service knows
    {"for", Shape::distribution, "to the end of the run", "how long it lasts"},
    {"times", Shape::factor, "", "slow, slow_link, slow_server: the factor; required there"},
    {"data", Shape::data, "\"persisted\"", "crash with \"for\", restart: what becomes of its memory"},
    {"between", Shape::groups, "", "loss: the two groups; required there"},
    {"one_way", Shape::flag, "false", "partition, slow_link, loss, stall: only from the first group to the second"},
    {"by", Shape::signed_duration, "", "step_clock, slew_clock: how far (negative: back); required there"},
    {"ppm", Shape::ppm, "slew_clock: 500",
     "drift: the new rate error, required there; slew_clock: the bound on the rate"},
    {"clock", Shape::clock_or_both, "\"both\"", "drift: which clock"},
    {"name", Shape::text, "kind and target, such as \"stop alice\"",
     "its random numbers belong to this name: a fault that keeps it keeps its luck"},
};

constexpr Setting trigger_keys[] = {
    {"process", Shape::process, "anybody", "who"},
    {"client", Shape::process, "anybody", "who: a client"},
    {"node", Shape::process, "anybody", "who: a node"},
    {"acquires", Shape::lock, "", "begins to acquire this lock"},
    {"acquired", Shape::lock, "", "was granted this lock"},
    {"refused", Shape::lock, "", "was refused this lock, or gave up"},
    {"extended", Shape::lock, "", "has extended its lease of this lock"},
    {"releases", Shape::lock, "", "begins to release this lock"},
    {"released", Shape::lock, "", "has released this lock"},
    {"sends", Shape::operation, "", "sends a message with this operation"},
    {"receives", Shape::operation, "", "receives a message with this operation"},
    {"executes", Shape::operation, "", "executes this operation"},
    {"fact", Shape::fact, "", "any kind of fact that a trace can hold"},
    {"peer", Shape::process, "anybody", "the other side of the message or command"},
    {"resource", Shape::text, "any", "the lock or register concerned"},
    {"operation", Shape::operation, "any", "with \"fact\": the operation concerned"},
    {"nth", Shape::natural, "1", "the n-th time that this happens"},
};

constexpr Setting expect_keys[] = {
    {"never", Shape::checks, "[]", "checks that must find nothing"},
    {"sometimes", Shape::checks, "[]", "checks that must find something"},
    {"numbers", Shape::numbers, "{}", "metrics and what they must be, such as {\"acquisitions\": \">= 2\"}; "
     "an array of comparisons must hold as a whole"},
    {"probability", Shape::probabilities, "{}",
     "how likely a run is to violate a check, whatever its seed, such as {\"stale_write\": \"< 1e-3 @ 95%\"}"},
    {"runs", Shape::natural, "100000", "with \"probability\": at most so many runs, with seeds of their own, to decide each"},
};

constexpr Setting choice_keys[] = {
    {"stream", Shape::text, "", "whose decision; required"},
    {"ordinal", Shape::natural, "", "which of its decisions, counted from 0; required"},
    {"value", Shape::integer, "", "the answer; required"},
};

constexpr Setting distribution_keys[] = {
    {"constant", Shape::duration, "", "always the same"},
    {"uniform", Shape::two_durations, "", "[min, max], every nanosecond alike, both included"},
    {"normal", Shape::normal, "", "the bell curve, cut off at both ends"},
    {"lognormal", Shape::lognormal, "", "a typical value and a long tail, as network delays have"},
    {"exponential", Shape::exponential, "", "the time until the next of many independent events"},
    {"pareto", Shape::pareto, "", "a very long tail"},
    {"empirical", Shape::empirical, "", "measured values, each as likely as the others, with straight lines between"},
};

constexpr Setting normal_keys[] = {
    {"mean", Shape::duration, "", "the middle; required"},
    {"sd", Shape::duration, "", "the standard deviation; required"},
    {"min", Shape::duration, "\"0s\"", "nothing below"},
    {"max", Shape::duration, "mean + 8 sd", "nothing above"},
};
constexpr Setting lognormal_keys[] = {
    {"median", Shape::positive_duration, "", "half of the values are below; required"},
    {"p99", Shape::positive_duration, "", "99 % of the values are below; or \"sigma\""},
    {"sigma", Shape::number, "", "the standard deviation of the logarithm; or \"p99\""},
};
constexpr Setting exponential_keys[] = {
    {"mean", Shape::positive_duration, "", "the mean, the minimum included; required"},
    {"min", Shape::duration, "\"0s\"", "nothing below"},
};
constexpr Setting pareto_keys[] = {
    {"min", Shape::positive_duration, "", "nothing below; required"},
    {"alpha", Shape::number, "", "the share of values above x is (min/x)^alpha; required"},
};
constexpr Setting empirical_keys[] = {
    {"file", Shape::text, "", "a CSV or TSV file, JVM GC log or Prometheus histogram, relative to the scenario's folder; required"},
    {"unit", Shape::unit, "", "the unit of numbers that have none; without it, the header must name one"},
    {"column", Shape::column, "", "a column's header or number (the first is 1), or a histogram's name and labels"},
    {"decimal", Shape::text, "", "the decimal mark, \".\" or \",\", where the numbers leave it open"},
};

constexpr ObjectSettings documents(std::string_view name, std::string_view text, std::span<const Setting> rows) {
  return {.name = name, .text = text, .rows = rows, .example = "an object"};
}

constexpr ObjectSettings scenario_object = documents(
    "scenario", "A story for the simulator: who does what, what goes wrong, and what is expected to be seen",
    scenario_keys);
constexpr ObjectSettings site_object = documents("site", "A place such as a data centre", site_keys);
constexpr ObjectSettings between_sites_object =
    documents("between_sites", "The delay between two sites", between_sites_keys);
constexpr ObjectSettings link_object =
    documents("link", "One link that differs from the rest of the network", link_keys);
constexpr ObjectSettings algorithm_object = documents(
    "algorithm_options", "A lock algorithm and its parameters; each algorithm uses some of them",
    algorithm_keys);
constexpr ObjectSettings own_algorithm_object =
    documents("own_algorithm", "How the lock of some clients differs from that of the others", own_algorithm_keys);
constexpr ObjectSettings client_object = documents("client", "One client and its steps", client_keys);
constexpr ObjectSettings population_object = documents("population", "Many clients that do the same", population_keys);
constexpr ObjectSettings step_acquire_object = documents("step_acquire", "Acquire a lock", step_acquire_keys);
constexpr ObjectSettings step_work_object = documents("step_work", "Work", step_work_keys);
constexpr ObjectSettings step_sleep_object = documents("step_sleep", "Sleep", step_sleep_keys);
constexpr ObjectSettings step_read_object =
    documents("step_read", "Read a register of the protected store", step_read_keys);
constexpr ObjectSettings step_write_object =
    documents("step_write", "Write a register of the protected store", step_write_keys);
constexpr ObjectSettings step_take_object =
    documents("step_take", "Take one from a counter of the protected store", step_take_keys);
constexpr ObjectSettings step_raise_fence_object = documents(
    "step_raise_fence", "Show the store the own fencing token, so that it rejects older ones from then on",
    step_raise_fence_keys);
constexpr ObjectSettings step_extend_object = documents("step_extend", "Extend the lease of a lock", step_extend_keys);
constexpr ObjectSettings step_release_object = documents("step_release", "Release a lock", step_release_keys);
constexpr ObjectSettings step_loop_object = documents("step_loop", "Repeat steps", step_loop_keys);
constexpr ObjectSettings fault_object = documents(
    "fault", "Something that goes wrong: exactly one key that says when, exactly one that says what",
    fault_keys);
constexpr ObjectSettings trigger_object = documents("trigger", "A fact of the run that sets off a fault", trigger_keys);
constexpr ObjectSettings expect_object = documents("expect", "What a run must show", expect_keys);
constexpr ObjectSettings choice_object = documents("choice", "A recorded answer to one random decision", choice_keys);
constexpr ObjectSettings distribution_object =
    documents("distribution_object", "How long a random thing takes: exactly one of these keys", distribution_keys);
constexpr ObjectSettings normal_object =
    documents("normal", "A normal distribution, cut off at both ends", normal_keys);
constexpr ObjectSettings lognormal_object = documents("lognormal", "A lognormal distribution", lognormal_keys);
constexpr ObjectSettings exponential_object = documents("exponential", "An exponential distribution", exponential_keys);
constexpr ObjectSettings pareto_object = documents("pareto", "A Pareto distribution", pareto_keys);
constexpr ObjectSettings empirical_object = documents("empirical", "Measured values from a file", empirical_keys);

// In the order of ObjectKind.
constexpr std::array<const ObjectSettings*, static_cast<std::size_t>(ObjectKind::count)> objects = {
    &scenario_object, &nodes_settings, &store_settings, &network_settings, &site_object, &between_sites_object,
    &link_object, &algorithm_object, &own_algorithm_object, &client_object, &population_object, &jobs_settings,
    &step_acquire_object, &step_work_object, &step_sleep_object, &step_read_object, &step_write_object,
    &step_take_object, &step_raise_fence_object, &step_extend_object, &step_release_object, &step_loop_object,
    &fault_object, &trigger_object, &bounds_settings, &expect_object, &choice_object, &distribution_object,
    &normal_object, &lognormal_object, &exponential_object, &pareto_object, &empirical_object,
};

constexpr StepWord steps[] = {
    {"acquire", StepKind::acquire, ObjectKind::step_acquire, "get a lock, as the algorithm does it"},
    {"work", StepKind::work, ObjectKind::step_work, "spend time, inside the critical section or not"},
    {"sleep", StepKind::sleep, ObjectKind::step_sleep, "wait"},
    {"read", StepKind::read, ObjectKind::step_read, "read a register of the protected store"},
    {"write", StepKind::write, ObjectKind::step_write, "write a register: by default what was read, plus one"},
    {"take", StepKind::take, ObjectKind::step_take, "take one from a counter, as a shop sells an item"},
    {"raise_fence", StepKind::raise_fence, ObjectKind::step_raise_fence,
     "show the store the own fencing token, so that it rejects older ones from then on"},
    {"extend", StepKind::extend, ObjectKind::step_extend, "extend the lease"},
    {"release", StepKind::release, ObjectKind::step_release, "give the lock back"},
    {"loop", StepKind::loop, ObjectKind::step_loop, "repeat steps"},
};

constexpr FaultWord faults[] = {
    {"stop", FaultKind::stop, FaultTarget::process, "no code runs (GC, SIGSTOP); clocks run, messages queue up"},
    {"pause", FaultKind::stop, FaultTarget::process, "another word for stop"},
    {"suspend", FaultKind::suspend, FaultTarget::process,
     "a frozen virtual machine: the monotonic clock stands still too"},
    {"slow", FaultKind::slow, FaultTarget::process, "every local step takes several times as long"},
    {"crash", FaultKind::crash, FaultTarget::process, "memory is lost; may restart later, with or without its data"},
    {"restart", FaultKind::restart, FaultTarget::process, "a crash that is over at once, with or without its data"},
    {"partition", FaultKind::partition, FaultTarget::link, "no messages between two groups, both ways or one way"},
    {"slow_link", FaultKind::slow_link, FaultTarget::link, "messages between two groups take several times as long"},
    {"loss", FaultKind::loss, FaultTarget::link, "messages between two groups are lost with a probability"},
    {"stall", FaultKind::stall, FaultTarget::link,
     "messages between two groups are held back and delivered later, in order"},
    {"step_clock", FaultKind::step_clock, FaultTarget::process, "a wall clock jumps"},
    {"slew_clock", FaultKind::slew_clock, FaultTarget::process,
     "a wall clock is corrected gradually, at a bounded rate"},
    {"drift", FaultKind::drift, FaultTarget::process, "clocks run at a new rate"},
    {"slow_server", FaultKind::slow_server, FaultTarget::server,
     "every command on a node or store takes several times as long"},
    {"power_loss", FaultKind::power_loss, FaultTarget::process,
     "a crash of the whole machine: what is not on the disk itself is lost"},
    {"shutdown", FaultKind::shutdown, FaultTarget::process, "an orderly end (SIGTERM): a node saves first"},
    {"slow_command", FaultKind::slow_command, FaultTarget::server,
     "one command occupies a node or store, and the others wait behind it"},
};

constexpr TriggerWord triggers[] = {
    {"acquires", FactKind::acquire_started, false, "begins to acquire a lock"},
    {"acquired", FactKind::granted, false, "was granted a lock"},
    {"refused", FactKind::refused, false, "was refused a lock, or gave up"},
    {"extended", FactKind::extended, false, "has extended its lease"},
    {"releases", FactKind::release_started, false, "begins to release a lock"},
    {"released", FactKind::released, false, "has released a lock"},
    {"sends", FactKind::message_sent, true, "sends a message with an operation"},
    {"receives", FactKind::message_delivered, true, "receives a message with an operation"},
    {"executes", FactKind::command_executed, true, "executes an operation"},
};

constexpr Word ties[] = {{"fifo", "the one that was scheduled first"},
                         {"shuffle", "the seed decides, to look for hidden assumptions"}};
constexpr Word if_refused[] = {{"stop", "nothing more: its steps end here"},
                               {"continue", "go on with the next step, without the lock"},
                               {"next_round", "leave out the rest of the loop's body, its sleeps too, and begin the next round at once: "
                                              "put a sleep before the acquire, or it asks a thousand times a second"}};
constexpr Word data[] = {{"lost", "gone: a server comes back empty"},
                         {"kept", "still there, as if read back from disk"},
                         {"persisted", "what the node's \"persistence\" has kept; without one it is gone"}};

constexpr Word percentiles = {
    "median, p99.9, ...",
    "{\"median\": \"50ms\", \"p99.9\": \"5s\"}: usually 50 ms, 1 in 1000 over 5 s; any two percentiles or more"};
constexpr Word distributions[] = {
    {"constant", "\"5ms\" or {\"constant\": \"5ms\"}: always the same"},
    {"uniform", "{\"uniform\": [\"1ms\", \"4ms\"]}: every nanosecond alike, both ends included"},
    {"normal",
     "{\"normal\": {\"mean\": \"5ms\", \"sd\": \"1ms\"}}: the bell curve, cut off at min (0s) and max (mean + 8 sd)"},
    {"lognormal", "{\"lognormal\": {\"median\": \"1ms\", \"p99\": \"20ms\"}}: a typical value and a long tail"},
    {"exponential",
     "{\"exponential\": \"5ms\"} or {\"exponential\": {\"mean\": \"5ms\", \"min\": \"1ms\"}}: until the next of many "
     "events"},
    {"pareto", "{\"pareto\": {\"min\": \"1ms\", \"alpha\": 1.5}}: a very long tail"},
    {"empirical",
     "{\"empirical\": [\"1ms\", \"2ms\", \"9ms\"]} or {\"empirical\": {\"file\": \"delays.csv\", \"unit\": \"ms\"}}: "
     "measured values"},
};

constexpr MetricWord metrics[] = {
    {"simulated", MetricUnit::duration, "how far the run went, in true time"},
    {"events", MetricUnit::number, "events that the simulator executed"},
    {"messages", MetricUnit::number, "messages that arrived somewhere"},
    {"requests", MetricUnit::number, "requests that clients sent"},
    {"timeouts", MetricUnit::number, "requests whose client gave up waiting"},
    {"jobs", MetricUnit::number, "jobs that were due"},
    {"share.ran_twice", MetricUnit::share, "of the jobs: those that ran twice"},
    {"share.never_ran", MetricUnit::share, "of the jobs: those that never ran"},
    {"acquisitions", MetricUnit::number, "locks granted"},
    {"refusals", MetricUnit::number, "locks refused, or given up"},
    {"releases", MetricUnit::number, "releases begun"},
    {"extensions", MetricUnit::number, "leases extended"},
    {"failovers", MetricUnit::number, "replicas that sentinels have made masters"},
    {"elections", MetricUnit::number, "terms of Raft in which a server asked for votes, whether one was elected or not"},
    {"dropped_values", MetricUnit::number,
     "values of keys that nodes threw away when they synchronized with another master"},
    {"evicted_keys", MetricUnit::number, "lock keys that nodes removed to make room"},
    {"violations", MetricUnit::number, "violations of all checks together"},
    {"violations.<check>", MetricUnit::number, "violations of one check"},
    {"first_violation.at", MetricUnit::duration, "true time of the first violation"},
    {"first_violation.<check>.at", MetricUnit::duration, "true time of the first violation of one check"},
    {"last_violation.at", MetricUnit::duration, "true time at which the last violation to end was over"},
    {"last_violation.<check>.at", MetricUnit::duration, "the same of one check"},
    {"longest.<check>", MetricUnit::duration, "length of the longest violation of one check"},
    {"acquire_latency.p50", MetricUnit::duration, "half of the granted locks were granted within"},
    {"acquire_latency.p90", MetricUnit::duration, "90 % of them"},
    {"acquire_latency.p99", MetricUnit::duration, "99 % of them"},
    {"acquire_latency.max", MetricUnit::duration, "all of them"},
    {"acquire_latency.count", MetricUnit::number, "how many there were"},
    {"holders_max", MetricUnit::number, "most clients inside the critical section of one lock at once"},
    {"time_inside", MetricUnit::duration,
     "time that clients spent inside critical sections, added up; shared by the length of the run it is how many were "
     "inside"},
    {"overlaps", MetricUnit::number, "grants during which somebody else was inside the same lock too"},
    {"share.overlaps", MetricUnit::share, "of the grants: these"},
    {"time_overlapped", MetricUnit::duration, "how long two or more were inside one lock"},
    {"abandoned", MetricUnit::number, "critical sections that their holder left early, on a loss signal or at expiry"},
    {"entered_without_lock", MetricUnit::number, "critical sections run by a client that was refused the lock"},
    {"lost_updates", MetricUnit::number, "accepted writes that are missing from the final values"},
    {"late_releases", MetricUnit::number, "releases that began after the lease had ended"},
    {"share.late_releases", MetricUnit::share, "of the releases: these"},
    {"rejected_writes", MetricUnit::number, "writes that a store refused"},
    {"accepted_writes", MetricUnit::number, "writes that a store accepted"},
    {"final.<register>", MetricUnit::number, "a register's value at the end"},
    {"taken.<register>", MetricUnit::number, "how many were taken from a counter"},
    {"oversold.<register>", MetricUnit::number, "how many were taken from a counter beyond what there was"},
    {"first_grant.<client>", MetricUnit::duration, "true time at which a client was first granted a lock"},
    {"stuck_at_end.<lock>", MetricUnit::duration, "how long a lock had been stuck when the run ended"},
    {"commands.<server>", MetricUnit::number, "commands that a node or store executed"},
    {"busy.<server>", MetricUnit::duration, "time that it spent executing them"},
    {"waited.<server>", MetricUnit::duration, "time that requests waited in its queue, added up"},
};

bool starts_with(std::string_view text, std::string_view start) { return text.substr(0, start.size()) == start; }

void collect_locks(const std::vector<Step>& steps_of_client, std::set<std::string>& locks) {
  for (const Step& step : steps_of_client) {
    if (step.kind == StepKind::acquire) locks.insert(step.name);
    collect_locks(step.body, locks);
  }
}

bool acquires(const std::vector<Step>& steps_of_client, std::string_view lock) {
  for (const Step& step : steps_of_client) {
    if (step.kind == StepKind::acquire && step.name == lock) return true;
    if (acquires(step.body, lock)) return true;
  }
  return false;
}

/// Is `name` a register of the scenario, as steps name it?
bool is_register(std::string_view name, const Scenario& scenario) {
  for (const StoreSpec& store : scenario.stores) {
    for (const auto& [in_store, first] : store.registers) {
      if (name == register_name(store.name, in_store)) return true;
    }
  }
  return false;
}

/// What the object of each lock service, or of each lock, has of its own.
std::vector<const ObjectSettings*> owned_by(const ObjectSettings& object) {
  std::vector<const ObjectSettings*> found;
  const auto add = [&found](const ObjectSettings* own) {
    if (own != nullptr && std::find(found.begin(), found.end(), own) == found.end()) found.push_back(own);
  };
  if (&object == &lock_settings)
    for (const Algorithm& algorithm : algorithms()) add(algorithm.defaults.own.settings());
  else
    for (const LockService* service : lock_services()) add(&object == &node_settings ? service->node : service->whole);
  return found;
}

}  // namespace

const ObjectSettings& object_of(ObjectKind kind) { return *objects.at(static_cast<std::size_t>(kind)); }

std::vector<const ObjectSettings*> own_fault_settings() {
  // Their keys themselves, and "to".
  static std::list<std::string> texts;
  static const std::vector<Setting> names = [] {
    std::vector<Setting> keys;
    for (const LockService* service : lock_services())
      for (const OwnFault& own : service->faults) {
        const std::string& text = texts.emplace_back("what: " + std::string(own.text));
        keys.emplace_back(own.name, own.to.empty() ? Shape::processes : Shape::lock, "", text);
        if (own.to.empty()) continue;
        keys.emplace_back("to", Shape::process, "", texts.emplace_back(std::string(own.name) + ": " + std::string(own.to)));
      }
    return keys;
  }();
  static const ObjectSettings object = documents("own_faults", "Faults that only one lock service knows", names);
  std::vector<const ObjectSettings*> all = {&object};
  for (const LockService* service : lock_services())
    for (const OwnFault& own : service->faults)
      if (own.settings != nullptr) all.push_back(own.settings);
  return all;
}

std::vector<DescribedKey> described_keys_of(const ObjectSettings& object) {
  std::vector<DescribedKey> keys;
  const auto add = [&keys](const ObjectSettings& more) {
    for (const DescribedKey& key : described_keys_of(more)) keys.push_back(key);
  };
  for (const Setting& row : object.rows) {
    if (row.type == ValueType::included) {
      add(*row.object_settings);
    } else if (row.type == ValueType::own && &object == &fault_object) {
      for (const ObjectSettings* own : own_fault_settings()) add(*own);
    } else if (row.type == ValueType::own) {
      for (const ObjectSettings* own : owned_by(object)) add(*own);
    } else {
      keys.push_back({&row, &object});
    }
  }
  return keys;
}

std::vector<const Setting*> keys_of(const ObjectSettings& object) {
  std::vector<const Setting*> keys;
  for (const DescribedKey& key : described_keys_of(object)) keys.push_back(key.setting);
  return keys;
}

std::string text_of(const Setting& key) { return std::string(key.text) + (key.needed.empty() ? "" : "; required"); }

std::vector<const ObjectSettings*> all_objects() {
  std::vector<const ObjectSettings*> found(objects.begin(), objects.end());
  found.push_back(&node_settings);
  for (const LockService* service : lock_services())
    if (service->access != nullptr) found.push_back(service->access);
  // And those inside of them, which are found on the way.
  for (std::size_t i = 0; i < found.size(); ++i) {
    for (const Setting* key : keys_of(*found[i])) {
      const ObjectSettings* inner = key->object_settings;
      if (inner != nullptr && std::find(found.begin(), found.end(), inner) == found.end()) found.push_back(inner);
    }
  }
  return found;
}

std::span<const StepWord> step_words() { return steps; }
std::span<const FaultWord> fault_words() {
  static const std::vector<FaultWord> all = [] {
    std::vector<FaultWord> words(std::begin(faults), std::end(faults));
    for (const LockService* service : lock_services())
      for (const OwnFault& own : service->faults)
        words.push_back({own.name, own.kind, own.to.empty() ? FaultTarget::node : FaultTarget::lock, own.text});
    return words;
  }();
  return all;
}
std::span<const TriggerWord> trigger_words() { return triggers; }
std::span<const Word> tie_words() { return ties; }
std::span<const Word> if_refused_words() { return if_refused; }
std::span<const Word> data_words() { return data; }
std::span<const Word> distribution_words() { return distributions; }
const Word& percentiles_word() { return percentiles; }
std::span<const MetricWord> metric_words() { return metrics; }

std::vector<std::string> names_of(std::span<const Word> words) {
  std::vector<std::string> result;
  for (const Word& word : words) result.emplace_back(word.name);
  return result;
}

std::vector<std::string> check_names() {
  std::vector<std::string> result;
  for (std::size_t i = 0; i < check_count; ++i) result.emplace_back(name_of(static_cast<Check>(i)));
  return result;
}

std::optional<Check> check_named(std::string_view name) {
  for (std::size_t i = 0; i < check_count; ++i) {
    if (name_of(static_cast<Check>(i)) == name) return static_cast<Check>(i);
  }
  return std::nullopt;
}

std::vector<std::string> fact_names() {
  std::vector<std::string> result;
  for (const FactKind kind : all_fact_kinds())
    if (kind != FactKind::ended) result.emplace_back(name_of(kind));
  return result;
}

std::vector<std::string> operation_names() {
  std::vector<std::string> result;
  for (const Operation operation : all_operations()) result.emplace_back(name_of(operation));
  return result;
}

std::vector<std::string> algorithm_names() {
  std::vector<std::string> result;
  for (const Algorithm& algorithm : algorithms()) result.emplace_back(algorithm.name);
  return result;
}

std::optional<MetricUnit> known_metric(std::string_view name, const Scenario& scenario) {
  for (const MetricWord& metric : metrics) {
    const std::size_t open = metric.pattern.find('<');
    if (open == std::string_view::npos) {
      if (metric.pattern == name) return metric.unit;
      continue;
    }
    const std::size_t close = metric.pattern.find('>');
    const std::string_view before = metric.pattern.substr(0, open), after = metric.pattern.substr(close + 1);
    if (name.size() <= before.size() + after.size() || !starts_with(name, before)) continue;
    if (name.substr(name.size() - after.size()) != after) continue;
    const std::string_view who = name.substr(before.size(), name.size() - before.size() - after.size());
    const std::string_view what = metric.pattern.substr(open + 1, close - open - 1);
    bool known = false;
    if (what == "check") known = check_named(who).has_value();
    if (what == "register") known = is_register(who, scenario);
    if (what == "client") {
      for (const ClientSpec& client : scenario.clients) known = known || client.name == who;
    }
    if (what == "lock") {
      for (const ClientSpec& client : scenario.clients) known = known || acquires(client.does, who);
      if (scenario.jobs && scenario.jobs->lock == JobLock::all)
        known = known || who == job_lock_name(*scenario.jobs, 1);
    }
    if (what == "server") {
      for (const NodeSpec& node : scenario.nodes) known = known || node.name == who;
      for (const StoreSpec& store : scenario.stores) known = known || store.name == who;
    }
    if (known) return metric.unit;
  }
  return std::nullopt;
}

std::vector<std::string> metric_names(const Scenario& scenario) {
  constexpr std::size_t clients_listed = 1'000;
  std::vector<std::string> result;
  for (const MetricWord& metric : metrics) {
    const std::size_t open = metric.pattern.find('<');
    if (open == std::string_view::npos) {
      result.emplace_back(metric.pattern);
      continue;
    }
    const std::size_t close = metric.pattern.find('>');
    const std::string_view what = metric.pattern.substr(open + 1, close - open - 1);
    std::vector<std::string> names;
    if (what == "check") names = check_names();
    if (what == "lock") names = lock_names(scenario);
    if (what == "client") {
      for (const ClientSpec& client : scenario.clients) {
        if (names.size() < clients_listed) names.push_back(client.name);
      }
    }
    if (what == "server") {
      for (const NodeSpec& node : scenario.nodes) names.push_back(node.name);
      for (const StoreSpec& store : scenario.stores) names.push_back(store.name);
    }
    if (what == "register") {
      for (const StoreSpec& store : scenario.stores) {
        for (const auto& [in_store, first] : store.registers) names.push_back(register_name(store.name, in_store));
      }
    }
    for (const std::string& name : names) {
      result.push_back(std::string(metric.pattern.substr(0, open)) + name +
                       std::string(metric.pattern.substr(close + 1)));
    }
  }
  return result;
}

std::vector<std::string> lock_names(const Scenario& scenario) {
  std::set<std::string> locks;
  for (const ClientSpec& client : scenario.clients) collect_locks(client.does, locks);
  if (scenario.jobs && scenario.jobs->lock == JobLock::all) locks.insert(job_lock_name(*scenario.jobs, 1));
  return {locks.begin(), locks.end()};
}

std::string job_lock_name(const JobsSpec& jobs, std::uint64_t number) {
  return jobs.lock == JobLock::all ? "jobs" : "job-" + std::to_string(number);
}

std::string register_name(std::string_view store, std::string_view in_store) {
  return store == in_store ? std::string(store) : std::string(store) + '/' + std::string(in_store);
}

}  // namespace lockstep
