#include "lab/scenario/format/vocabulary.hpp"

#include <algorithm>
#include <array>
#include <list>
#include <set>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/spelling.hpp"
#include "lab/scenario/format/step_search.hpp"
#include "lab/scenario/format/cost_metrics.hpp"
#include "lab/scenario/format/experiment_keys.hpp"
#include "sim/services/list/services.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep {
namespace {

constexpr Setting scenario_keys[] = {
    {"$schema", Shape::text, "", "the schema for validation in an editor, such as \"../scenario.schema.json\""},
    {"title", Shape::text, "the file's name", "a short title"},
    {"question", Shape::text, "", "the question that the run answers"},
    {"source", Shape::text, "", "where the scenario comes from"},
    {"lesson", Shape::lines, "", "what the scenario teaches: a string, or an array of strings that are "
                                 "joined with spaces"},
    {"exercise", Shape::lines, "", "what the reader should try next to reverse the outcome"},
    {"answer", Shape::text, "", "the exercise's solution, in --with syntax: \"/algorithm/ttl=20s\"; a report shows "
                                "only its JSON pointers"},
    {"goal", Shape::expect, "the reverse outcome",
     "what a solution of the exercise must achieve, without \"probability\": a fix, or with \"sometimes\" a failure"},
    {"may_change", Shape::lines, "those of \"answer\"",
     "the JSON pointers of the settings that a solution may change: [\"/algorithm/ttl\"]"},
    {"fault_model", Shape::text, "the scenario's faults",
     "further faults that a fix must tolerate, as for explore --faults: \"pause<=5s,crash\". If the goal has \"sometimes\", the faults that the student may add"},
    {"max_faults", Shape::natural, "1", "how many faults of \"fault_model\" strike in one run: 1 or 2"},
    {"counterexample", Shape::flag, "whether the title begins with \"Counterexample for\"",
     "a search saved this scenario, so its report also names a broken obligation of the lock"},
    {"seed", Shape::seed, "1",
     "the random seed; the same seed reproduces the run exactly"},
    {"duration", Shape::positive_duration, "60s", "length of the run, in simulated true time"},
    {"warm_up", Shape::duration, "0s", "the beginning of the run that throughput, latency and the other costs leave out"},
    {"ties", Shape::ties, "\"fifo\"", "the order of events that fall on the same nanosecond"},
    {"nodes", Shape::nodes, "one node, n1", "the lock servers"},
    {"network", Shape::network, "500us each way", "latency, packet loss and sites"},
    Setting{"algorithm", Shape::algorithm, "", "the lock algorithm and its options"}.required(),
    {"storage", Shape::store_object, "", "the store that the lock protects"},
    {"stores", Shape::stores, "", "several protected stores, instead of \"storage\""},
    {"", ValueType::own, ""},  // what only the lock service has
    {"clients", Shape::clients, "", "the clients by name, with their steps"},
    {"populations", Shape::populations, "", "groups of identical clients: buyers-1, buyers-2, ..."},
    {"jobs", Shape::jobs, "", "jobs and the workers that run them: worker-1, worker-2, ..."},
    {"faults", Shape::faults, "[]", "the faults to inject, and when"},
    {"bounds", Shape::bounds, "", "time limits of the liveness checks"},
    {"expect", Shape::expect, "", "assertions about the run, which make the scenario a test"},
    documented_object("experiment", experiment_settings, "variants and parameters that lockstep sweep and the viewer compare"),
    {"choices", Shape::choices, "[]",
     "recorded values of individual random decisions, as saved by replays and shrunk runs"},
};

constexpr Setting site_keys[] = {
    {"hosts", Shape::names, "[]",
     "the processes, populations and switches at this site; or set \"site\" on them"},
    {"one_way_delay", Shape::distribution, "the network's", "one-way latency within the site"},
};

constexpr Setting between_sites_keys[] = {
    Setting{"between", Shape::pair, "", "the two sites"}.required(),
    Setting{"one_way_delay", Shape::distribution, "", "one-way latency in either direction"}.required(),
};

constexpr Setting link_keys[] = {
    {"between", Shape::pair, "", "the two hosts, both ways; or \"from\" and \"to\""},
    {"from", Shape::text, "", "one way only: the host that sends"},
    {"to", Shape::text, "", "one way only: the host that receives"},
    {"one_way_delay", Shape::distribution, "the network's", "one-way latency of the link"},
    {"loss", Shape::probability, "the network's", "packet loss probability of the link"},
    {"duplication", Shape::probability, "the network's", "datagrams: probability that a message is delivered twice"},
};

constexpr Setting algorithm_keys[] = {
    {"name", Shape::algorithm_name, "", "the lock algorithm, unless there is `lua`"},
    {"lua", Shape::lines, "", "a lock in Lua: a file name that ends in .lua, or the script as a string or an array of lines"},
    {"lua_name", Shape::text, "the file's name", "the script's name in messages"},
    included(lock_settings),
    {"place", Shape::place, "\"nodes\"", "the deployment: how a client finds the node that has a key"},
};

constexpr Setting own_algorithm_keys[] = {
    {"name", Shape::algorithm_name, "as in /algorithm", "the lock algorithm"},
    {"lua", Shape::lines, "as in /algorithm", "a lock in Lua"},
    {"lua_name", Shape::text, "as in /algorithm", "the script's name in messages"},
    included(lock_settings),
};

constexpr std::string_view own_algorithm_text =
    "overrides of /algorithm, such as a different TTL; null removes an option";

constexpr Setting client_keys[] = {
    Setting{"does", Shape::steps, "", "its steps, in order"}.required(),
    {"algorithm", Shape::own_algorithm, "as in /algorithm", own_algorithm_text},
    included(client_settings),
};

constexpr Setting population_keys[] = {
    {"name", Shape::name, "", "in an array of populations: the prefix of the clients' names; required there"},
    {"count", Shape::natural, "", "number of clients; required, unless they arrive without end"},
    {"interarrival", Shape::distribution, "",
     "instead of \"starts\": the time between the starts of consecutive clients"},
    {"rate", Shape::rate, "", "instead of \"interarrival\": Poisson arrivals, such as \"8/s\""},
    {"max_clients", Shape::natural, "1000", "of arrivals without end: how many are served at once; further ones are queued"},
    {"does", Shape::steps, "", "their steps; or the following short form"},
    {"lock", Shape::lock_or_set, "",
     "short form: the lock that each client acquires in a loop, or once if they arrive at a \"rate\" or without end"},
    {"think", Shape::distribution, "\"0s\"", "short form: think time before each acquire"},
    {"hold", Shape::distribution, "\"0s\"", "short form: time in the critical section"},
    {"read_modify_write", Shape::register_, "",
     "short form: the register that is read at the start of the critical section and written at its end"},
    {"raise_fence", Shape::flag, "false", "short form: raise that register's fence before the read; needs fencing tokens"},
    {"algorithm", Shape::own_algorithm, "as in /algorithm", own_algorithm_text},
    included(client_settings),
};

constexpr Setting step_acquire_keys[] = {
    {"acquire", Shape::lock_or_set, "", "the lock, a set of which it draws one, or an array of them"},
    {"if_refused", Shape::if_refused, "\"stop\"", "what the client does when the acquire fails"},
    {"within", Shape::duration, "no limit",
     "acquire timeout, on the client's monotonic clock; 0s: try once without waiting"},
    {"shared", Shape::flag, "false", "as a reader; for a lock of your own that declares the term shared"},
};
constexpr Setting step_work_keys[] = {
    {"work", Shape::distribution, "", "duration; a paused or slowed client takes longer"}};
constexpr Setting step_sleep_keys[] = {{"sleep", Shape::distribution, "", "duration"}};
constexpr Setting step_read_keys[] = {{"read", Shape::register_, "", "the register"}};
constexpr Setting step_write_keys[] = {
    {"write", Shape::register_, "", "the register"},
    {"value", Shape::integer, "the value read, plus one", "the value to write"},
    {"if_version", Shape::flag, "false", "compare-and-set: write only if the register has not been written since the "
                                         "client's last read"},
};
constexpr Setting step_take_keys[] = {
    {"take", Shape::register_, "", "the counter"},
    {"atomic", Shape::flag, "false",
     "the store checks and decrements atomically; otherwise the client checks the value it last read"},
    {"overwrite", Shape::flag, "false",
     "the client writes the value it read minus one, instead of having the store decrement"},
    {"if_refused", Shape::if_refused, "\"continue\"",
     "what the client does when the counter is exhausted; it releases its locks before it stops or starts the "
     "next iteration"},
};
constexpr Setting step_raise_fence_keys[] = {
    {"raise_fence", Shape::store, "", "a register, or a store for its namesake or first register; it rejects lower fencing tokens from then on"}};
constexpr Setting step_extend_keys[] = {{"extend", Shape::locks, "", "a lock that the client has acquired, or an array"}};
constexpr Setting step_release_keys[] = {
    {"release", Shape::locks, "", "a lock that the client has acquired, or an array"},
    {"always", Shape::flag, "false",
     "send the release even if the lock was not granted, as a careless \"finally\" does"},
};
constexpr Setting step_loop_keys[] = {
    {"loop", Shape::steps, "", "the steps to repeat; something in them must take time"},
    {"times", Shape::natural, "until the run ends", "number of iterations"},
};

constexpr Setting fault_keys[] = {
    {"at", Shape::distribution, "", "when: once, at this true time"},
    {"when", Shape::trigger, "", "when: triggered by an event of the run"},
    {"after", Shape::distribution, "\"0s\"", "with \"when\": delay after the trigger"},
    {"every", Shape::distribution, "",
     "when: repeatedly, this long after the previous occurrence ends; with several processes, it affects one at a time"},
    {"rate", Shape::rate, "",
     "when: at random with this mean rate, independently for each process; overlapping occurrences last until the "
     "last one ends"},
    {"probability", Shape::probability, "1", "probability that the fault is injected"},
    {"stop", Shape::processes, "",
     "what: the process pauses (stop-the-world GC, SIGSTOP); its clocks keep running and its messages queue up"},
    {"pause", Shape::processes, "", "alias of \"stop\""},
    {"suspend", Shape::processes, "",
     "what: like \"stop\", but the monotonic clock also halts (a sleeping laptop); the wall clock runs on"},
    {"pause_vm", Shape::processes, "",
     "what: both clocks halt, and stay behind (a paused VM); short for \"suspend\" with \"clock\": \"both\""},
    {"slow", Shape::processes, "", "what: while the fault lasts, all work of the process takes \"times\" as long"},
    {"crash", Shape::processes, "",
     "what: the process crashes and loses its memory; with \"for\" it restarts after that long"},
    {"restart", Shape::processes, "", "what: the process crashes and restarts immediately"},
    {"partition", Shape::groups, "",
     "what: a network partition between two groups; a single group is isolated from all other processes"},
    {"slow_link", Shape::groups, "", "what: messages between two groups take \"times\" as long"},
    {"loss", Shape::probability, "", "what: messages between two groups are lost with this probability"},
    {"stall", Shape::groups, "", "what: messages between two groups are held, then delivered in order when "
                                 "the stall ends"},
    {"step_clock", Shape::processes, "", "what: the wall clock of the process jumps \"by\" that much"},
    {"slew_clock", Shape::processes, "",
     "what: the wall clock of the process is corrected \"by\" that much, gradually; its monotonic clock changes speed too"},
    {"drift", Shape::processes, "", "what: the clocks of the process drift at a new rate"},
    {"slow_server", Shape::processes, "", "what: each command on the node or store takes \"times\" as long"},
    {"power_loss", Shape::processes, "",
     "what: like \"crash\", but the page cache is lost too, so only fsynced data survives"},
    {"shutdown", Shape::processes, "",
     "what: graceful shutdown (SIGTERM): a Redis master first waits up to 10 s for its replicas, a node persists its data as configured, a client follows its "
     "\"on_shutdown\""},
    {"slow_command", Shape::processes, "",
     "what: one command (KEYS *, a large DEL) blocks the server \"for\" that long; others queue behind it"},
    {"cancel", Shape::processes, "", "what: a client's task is cancelled where it waits, and releases the locks that it holds"},
    {"", ValueType::own, ""},  // what only one lock service knows
    {"for", Shape::distribution, "until the run ends", "duration of the fault"},
    {"times", Shape::factor, "", "slow, slow_link, slow_server: the factor; required there"},
    {"data", Shape::data, "\"persisted\"", "crash with \"for\", restart: what happens to the data"},
    {"between", Shape::groups, "", "loss: the two groups; required there"},
    {"one_way", Shape::flag, "false", "partition, slow_link, loss, stall: only from the first group to the second"},
    {"by", Shape::signed_duration, "", "step_clock, slew_clock: the adjustment (negative: backwards); required there"},
    {"ppm", Shape::ppm, "slew_clock: 500",
     "drift: the new drift, required there; slew_clock: the maximum slew rate"},
    {"clock", Shape::clock_or_both, "drift: \"both\"; suspend: \"monotonic\"",
     "drift: which clock; suspend: \"both\" also halts the wall clock, which then stays behind (a paused VM)"},
    {"name", Shape::text, "kind and target, such as \"stop alice\"",
     "names the fault's random streams: with the same name and seed, it draws the same values"},
};

constexpr Setting trigger_keys[] = {
    {"process", Shape::process, "any", "who"},
    {"client", Shape::process, "any", "who: a client"},
    {"node", Shape::process, "any", "who: a node"},
    {"acquires", Shape::lock, "", "begins to acquire this lock"},
    {"acquired", Shape::lock, "", "was granted this lock"},
    {"refused", Shape::lock, "", "was refused this lock, or gave up"},
    {"extended", Shape::lock, "", "has renewed its lease on this lock"},
    {"releases", Shape::lock, "", "begins to release this lock"},
    {"released", Shape::lock, "", "has released this lock"},
    {"sends", Shape::operation, "", "sends a request with this operation, or the reply to one. \"any write\" stands for all writes to a store. \"SET\" matches any SET. With a Lua lock or a real library, it may be any Redis command"},
    {"receives", Shape::operation, "", "receives a message with this operation"},
    {"executes", Shape::operation, "", "executes this operation"},
    {"before_write", Shape::text, "", "has passed its last check, and is about to send a write of this register"},
    {"fact", Shape::fact, "", "any event kind of the trace"},
    {"peer", Shape::process, "any", "the other side of the message or command"},
    {"resource", Shape::text, "any", "the lock or register concerned"},
    {"operation", Shape::operation, "any", "with \"fact\": the operation concerned"},
    {"nth", Shape::natural, "1", "trigger on the n-th occurrence"},
};

constexpr Setting expect_keys[] = {
    {"never", Shape::checks, "[]", "checks that must not be violated"},
    {"sometimes", Shape::checks, "[]", "checks that must be violated"},
    {"numbers", Shape::numbers, "{}", "assertions on metrics, such as {\"acquisitions\": \">= 2\"}; in an array, "
     "every comparison must hold"},
    {"probability", Shape::probabilities, "{}",
     "bounds on the probability, over seeds, that a run violates a check, such as {\"stale_write\": \"< 1e-3 @ 95%\"}"},
    {"runs", Shape::natural, "100000", "with \"probability\": the maximum number of runs, each with its own seed, to "
                                       "decide each bound"},
    {"caveats", Shape::names, "[]", "caveats that are intended, such as \"still_waiting:bob\"; run --strict fails on any other"},
};

constexpr Setting choice_keys[] = {
    Setting{"stream", Shape::text, "", "the random stream"}.required(),
    Setting{"ordinal", Shape::natural, "", "index of the decision in the stream, from 0"}.required(),
    Setting{"value", Shape::integer, "", "the recorded value"}.required(),
};

constexpr Setting distribution_keys[] = {
    {"constant", Shape::duration, "", "a fixed duration"},
    {"uniform", Shape::two_durations, "", "uniform over [min, max], inclusive"},
    {"normal", Shape::normal, "", "normal, truncated at both ends"},
    {"lognormal", Shape::lognormal, "", "long-tailed, as is typical of network latency"},
    {"exponential", Shape::exponential, "", "the time between independent random events"},
    {"pareto", Shape::pareto, "", "heavy-tailed (power law)"},
    {"empirical", Shape::empirical, "", "measured values, equally weighted, with linear interpolation"},
};

constexpr Setting normal_keys[] = {
    Setting{"mean", Shape::duration, "", "the mean"}.required(),
    Setting{"sd", Shape::duration, "", "the standard deviation"}.required(),
    {"min", Shape::duration, "\"0s\"", "lower bound"},
    {"max", Shape::duration, "mean + 8 sd", "upper bound"},
};
constexpr Setting lognormal_keys[] = {
    Setting{"median", Shape::positive_duration, "", "the median (p50)"}.required(),
    {"p99", Shape::positive_duration, "", "the 99th percentile; or \"sigma\""},
    {"sigma", Shape::number, "", "the standard deviation of the logarithm; or \"p99\""},
};
constexpr Setting exponential_keys[] = {
    Setting{"mean", Shape::positive_duration, "", "the mean, including the minimum"}.required(),
    {"min", Shape::duration, "\"0s\"", "lower bound"},
};
constexpr Setting pareto_keys[] = {
    Setting{"min", Shape::positive_duration, "", "lower bound"}.required(),
    Setting{"alpha", Shape::number, "", "tail index: the fraction of values above x is (min/x)^alpha"}.required(),
};
constexpr Setting empirical_keys[] = {
    Setting{"file", Shape::text, "", "a CSV or TSV file, GC log, Prometheus metric or output of ping, relative to the scenario's folder"}.required(),
    {"unit", Shape::unit, "", "the unit of numbers that have none; without it, the header must name one"},
    {"column", Shape::column, "", "a column's header or number (the first is 1), or a histogram's name and labels"},
    {"decimal", Shape::text, "", "the decimal mark, \".\" or \",\", where the numbers leave it open"},
};

constexpr ObjectSettings documents(std::string_view name, std::string_view text, std::span<const Setting> rows) {
  return {.name = name, .text = text, .rows = rows, .example = "an object"};
}

constexpr ObjectSettings scenario_object = documents(
    "scenario", "A scenario: the system, its clients, the faults to inject and the expected outcome",
    scenario_keys);
constexpr ObjectSettings site_object = documents("site", "A site such as a data centre", site_keys);
constexpr ObjectSettings between_sites_object =
    documents("between_sites", "The latency between two sites", between_sites_keys);
constexpr ObjectSettings link_object =
    documents("link", "One link that differs from the rest of the network", link_keys);
constexpr ObjectSettings algorithm_object = documents(
    "algorithm_options", "A lock algorithm and its parameters; each algorithm uses some of them",
    algorithm_keys);
constexpr ObjectSettings own_algorithm_object =
    documents("own_algorithm", "Per-client overrides of the lock algorithm", own_algorithm_keys);
constexpr ObjectSettings client_object = documents("client", "One client and its steps", client_keys);
constexpr ObjectSettings population_object = documents("population", "A group of identical clients", population_keys);
constexpr ObjectSettings step_acquire_object = documents("step_acquire", "Acquire a lock", step_acquire_keys);
constexpr ObjectSettings step_work_object = documents("step_work", "Work", step_work_keys);
constexpr ObjectSettings step_sleep_object = documents("step_sleep", "Sleep", step_sleep_keys);
constexpr ObjectSettings step_read_object =
    documents("step_read", "Read a register of the protected store", step_read_keys);
constexpr ObjectSettings step_write_object =
    documents("step_write", "Write a register of the protected store", step_write_keys);
constexpr ObjectSettings step_take_object =
    documents("step_take", "Decrement a counter of the protected store", step_take_keys);
constexpr ObjectSettings step_raise_fence_object = documents(
    "step_raise_fence", "Send the client's fencing token to the store, which rejects lower tokens from then on",
    step_raise_fence_keys);
constexpr ObjectSettings step_extend_object = documents("step_extend", "Renew the lease of a lock", step_extend_keys);
constexpr ObjectSettings step_release_object = documents("step_release", "Release a lock", step_release_keys);
constexpr ObjectSettings step_loop_object = documents("step_loop", "Repeat steps", step_loop_keys);
constexpr ObjectSettings fault_object = documents(
    "fault", "A fault: exactly one \"when\" key and one \"what\" key",
    fault_keys);
constexpr ObjectSettings trigger_object = documents("trigger", "An event that triggers a fault", trigger_keys);
constexpr ObjectSettings expect_object = documents("expect", "Assertions about a run", expect_keys);
constexpr ObjectSettings choice_object = documents("choice", "The recorded value of one random decision", choice_keys);
constexpr ObjectSettings distribution_object =
    documents("distribution_object", "A distribution of durations: exactly one of these keys", distribution_keys);
constexpr ObjectSettings normal_object =
    documents("normal", "A normal distribution, truncated at both ends", normal_keys);
constexpr ObjectSettings lognormal_object = documents("lognormal", "A lognormal distribution", lognormal_keys);
constexpr ObjectSettings exponential_object = documents("exponential", "An exponential distribution", exponential_keys);
constexpr ObjectSettings pareto_object = documents("pareto", "A Pareto distribution", pareto_keys);
constexpr ObjectSettings empirical_object = documents("empirical", "Measured values from a file", empirical_keys);

constexpr Setting lock_set_keys[] = {
    {"name", Shape::lock_name, "\"lock\"", "the locks are NAME-1, NAME-2, ...; a release of NAME means the one that was drawn"},
    Setting{"count", Shape::natural, "", "number of locks"}.required(),
    {"zipf", Shape::number, "0", "the exponent of Zipf's law, by which NAME-1 is the hottest; 0: all are equally likely"},
};
constexpr ObjectSettings lock_set_object = documents("lock_set", "Locks of which each acquire draws one", lock_set_keys);

// In the order of ObjectKind.
constexpr std::array<const ObjectSettings*, static_cast<std::size_t>(ObjectKind::count)> objects = {
    &scenario_object, &nodes_settings, &store_settings, &network_settings, &site_object, &between_sites_object,
    &link_object, &algorithm_object, &own_algorithm_object, &client_object, &population_object, &jobs_settings,
    &step_acquire_object, &step_work_object, &step_sleep_object, &step_read_object, &step_write_object,
    &step_take_object, &step_raise_fence_object, &step_extend_object, &step_release_object, &step_loop_object,
    &fault_object, &trigger_object, &bounds_settings, &expect_object, &choice_object, &distribution_object,
    &normal_object, &lognormal_object, &exponential_object, &pareto_object, &empirical_object, &lock_set_object,
};

constexpr StepWord steps[] = {
    {"acquire", StepKind::acquire, ObjectKind::step_acquire, "acquire a lock"},
    {"work", StepKind::work, ObjectKind::step_work, "spend time, in or outside the critical section"},
    {"sleep", StepKind::sleep, ObjectKind::step_sleep, "wait"},
    {"read", StepKind::read, ObjectKind::step_read, "read a register of the protected store"},
    {"write", StepKind::write, ObjectKind::step_write, "write a register: by default the value read, plus one"},
    {"take", StepKind::take, ObjectKind::step_take, "decrement a counter, as when a shop sells an item"},
    {"raise_fence", StepKind::raise_fence, ObjectKind::step_raise_fence,
     "send the client's fencing token to the store, which rejects lower tokens from then on"},
    {"extend", StepKind::extend, ObjectKind::step_extend, "renew the lease"},
    {"release", StepKind::release, ObjectKind::step_release, "release the lock"},
    {"loop", StepKind::loop, ObjectKind::step_loop, "repeat steps"},
};

constexpr FaultWord faults[] = {
    {"stop", FaultKind::stop, FaultTarget::process, "a process pauses (stop-the-world GC, SIGSTOP); clocks run, "
                                                    "messages queue up"},
    {"pause", FaultKind::stop, FaultTarget::process, "alias of stop"},
    {"suspend", FaultKind::suspend, FaultTarget::process,
     "a sleeping laptop: a pause in which the monotonic clock halts, and the wall clock runs on"},
    {"pause_vm", FaultKind::suspend, FaultTarget::process,
     "a paused VM: a pause in which both clocks halt, and stay behind", true},
    {"slow", FaultKind::slow, FaultTarget::process, "every local step takes several times as long"},
    {"crash", FaultKind::crash, FaultTarget::process, "memory is lost; may restart later, with or without its data"},
    {"restart", FaultKind::restart, FaultTarget::process, "a crash with an immediate restart, with or without its data"},
    {"partition", FaultKind::partition, FaultTarget::link, "messages between two groups are dropped, in one or "
                                                           "both directions"},
    {"slow_link", FaultKind::slow_link, FaultTarget::link, "messages between two groups take several times as long"},
    {"loss", FaultKind::loss, FaultTarget::link, "packet loss between two groups, with a given probability"},
    {"stall", FaultKind::stall, FaultTarget::link,
     "messages between two groups are held back and delivered later, in order"},
    {"step_clock", FaultKind::step_clock, FaultTarget::process, "a wall clock jumps"},
    {"slew_clock", FaultKind::slew_clock, FaultTarget::process,
     "a wall clock is corrected gradually, at a bounded rate"},
    {"drift", FaultKind::drift, FaultTarget::process, "clocks drift at a new rate"},
    {"slow_server", FaultKind::slow_server, FaultTarget::server,
     "every command on a node or store takes several times as long"},
    {"power_loss", FaultKind::power_loss, FaultTarget::process,
     "the whole machine crashes: only fsynced data survives"},
    {"shutdown", FaultKind::shutdown, FaultTarget::process, "graceful shutdown (SIGTERM): a node persists "
                                                            "its data first"},
    {"slow_command", FaultKind::slow_command, FaultTarget::server,
     "one command blocks a node or store, and the others queue behind it"},
    {"cancel", FaultKind::cancel, FaultTarget::client,
     "a client's task is cancelled where it waits, and releases the locks that it holds"},
};

constexpr TriggerWord triggers[] = {
    {"acquires", FactKind::acquire_started, false, "begins to acquire a lock"},
    {"acquired", FactKind::granted, false, "was granted a lock"},
    {"refused", FactKind::refused, false, "was refused a lock, or gave up"},
    {"extended", FactKind::extended, false, "has renewed its lease"},
    {"releases", FactKind::release_started, false, "begins to release a lock"},
    {"released", FactKind::released, false, "has released a lock"},
    {"sends", FactKind::message_sent, true, "sends a message with an operation"},
    {"receives", FactKind::message_delivered, true, "receives a message with an operation"},
    {"executes", FactKind::command_executed, true, "executes an operation"},
};

constexpr Word ties[] = {{"fifo", "in the order they were scheduled"},
                         {"shuffle", "in a random order set by the seed, to expose race conditions"}};
constexpr Word if_refused[] = {{"stop", "skip all remaining steps"},
                               {"continue", "continue with the next step, without the lock"},
                               {"next_round", "skip the rest of the loop body, including its sleeps, and start the "
                                              "next iteration; put a sleep before the acquire to avoid a busy loop"}};
constexpr Word data[] = {{"lost", "lost: the server restarts empty"},
                         {"kept", "intact, as if reloaded from disk"},
                         {"persisted", "whatever the node's \"persistence\" saved; without it, nothing"}};

constexpr Word percentiles = {
    "median, p99.9, ...",
    "{\"median\": \"50ms\", \"p99.9\": \"5s\"}: usually 50 ms, 1 in 1000 over 5 s; any two percentiles or more"};
constexpr Word distributions[] = {
    {"constant", "\"5ms\" or {\"constant\": \"5ms\"}: a fixed duration"},
    {"uniform", "{\"uniform\": [\"1ms\", \"4ms\"]}: equally likely from min to max, inclusive"},
    {"normal",
     "{\"normal\": {\"mean\": \"5ms\", \"sd\": \"1ms\"}}: truncated at min (0s) and max (mean + 8 sd)"},
    {"lognormal", "{\"lognormal\": {\"median\": \"1ms\", \"p99\": \"20ms\"}}: long-tailed"},
    {"exponential",
     "{\"exponential\": \"5ms\"} or {\"exponential\": {\"mean\": \"5ms\", \"min\": \"1ms\"}}: time between "
     "random events"},
    {"pareto", "{\"pareto\": {\"min\": \"1ms\", \"alpha\": 1.5}}: heavy-tailed"},
    {"empirical",
     "{\"empirical\": [\"1ms\", \"2ms\", \"9ms\"]} or {\"empirical\": {\"file\": \"delays.csv\", \"unit\": \"ms\"}}: "
     "measured values"},
};

constexpr MetricWord metrics[] = {
    {"throughput", MetricUnit::rate, "grants per second"},
    {"served", MetricUnit::share, "fraction of acquires that were granted within 1 s"},
    {"served.<deadline>", MetricUnit::share, "the same within another time, such as served.250ms"},
    {"acquire_latency.mean", MetricUnit::duration, "mean wait, from the acquire call to the grant; wait.mean is the same"},
    {"acquire_latency.p50", MetricUnit::duration, "median wait"},
    {"acquire_latency.p90", MetricUnit::duration, "90th percentile of the wait"},
    {"acquire_latency.p99", MetricUnit::duration, "99th percentile of the wait"},
    {"acquire_latency.p<percent>", MetricUnit::duration, "any other percentile, such as acquire_latency.p99.9"},
    {"acquire_latency.max", MetricUnit::duration, "longest wait"},
    {"fairness", MetricUnit::ratio, "Jain's index of the clients' grants: 1 if equal, 1/n if one of n got all"},
    {"messages_per_grant", MetricUnit::ratio, "messages delivered per grant, with those between servers"},
    {"longest_outage", MetricUnit::duration, "longest time in which a lock was wanted and had no running holder"},
    {"makespan", MetricUnit::duration, "true time by which the last client had left its critical section or given up"},
    {"simulated", MetricUnit::duration, "simulated length of the run, in true time"},
    {"events", MetricUnit::number, "events that the simulator executed"},
    {"messages", MetricUnit::number, "messages delivered"},
    {"requests", MetricUnit::number, "requests that clients sent"},
    {"timeouts", MetricUnit::number, "requests that timed out"},
    {"jobs", MetricUnit::number, "jobs that were due"},
    {"share.ran_twice", MetricUnit::share, "fraction of jobs that ran twice"},
    {"share.never_ran", MetricUnit::share, "fraction of jobs that never ran"},
    {"acquisitions", MetricUnit::number, "locks granted"},
    {"refusals", MetricUnit::number, "acquires that were refused or timed out"},
    {"releases", MetricUnit::number, "releases started"},
    {"extensions", MetricUnit::number, "lease renewals"},
    {"failovers", MetricUnit::number, "replicas promoted to master by Sentinel"},
    {"elections", MetricUnit::number, "Raft terms in which a server requested votes, whether or not a "
                                      "leader was elected"},
    {"dropped_values", MetricUnit::number,
     "values that nodes discarded when they resynchronized with a new master"},
    {"evicted_keys", MetricUnit::number, "lock keys evicted under memory pressure"},
    {"violations", MetricUnit::number, "total violations of all checks"},
    {"violations.<check>", MetricUnit::number, "violations of one check"},
    {"first_violation.at", MetricUnit::duration, "true time of the first violation"},
    {"first_violation.<check>.at", MetricUnit::duration, "true time of the first violation of one check"},
    {"last_violation.at", MetricUnit::duration, "true time by which all violations had ended"},
    {"last_violation.<check>.at", MetricUnit::duration, "true time by which all violations of one check had ended"},
    {"longest.<check>", MetricUnit::duration, "length of the longest violation of one check"},
    {"acquire_latency.count", MetricUnit::number, "number of acquire latency samples"},
    {"holders_max", MetricUnit::number, "maximum number of concurrent holders of one lock"},
    {"availability", MetricUnit::share,
     "fraction of the run in which each lock was unwanted, or held by a client that was not paused. Ordinary round trips lower it, so compare locks by served"},
    {"time_inside", MetricUnit::duration,
     "total time in critical sections; divided by the length of the run, it is the mean number of holders"},
    {"overlaps", MetricUnit::number, "grants whose critical section overlapped another of the same lock"},
    {"share.overlaps", MetricUnit::share, "fraction of grants that overlapped"},
    {"time_overlapped", MetricUnit::duration, "time during which a lock had two or more holders"},
    {"abandoned", MetricUnit::number, "critical sections that their holder left early, on a loss signal or at expiry"},
    {"entered_without_lock", MetricUnit::number, "critical sections run by a client that was refused the lock"},
    {"lost_updates", MetricUnit::number, "accepted writes that are missing from the final values"},
    {"late_releases", MetricUnit::number, "releases that started after the lease had expired"},
    {"share.late_releases", MetricUnit::share, "fraction of releases that started after expiry"},
    {"rejected_writes", MetricUnit::number, "writes that a store rejected"},
    {"accepted_writes", MetricUnit::number, "writes that a store accepted"},
    {"final.<register>", MetricUnit::number, "a register's value at the end"},
    {"taken.<register>", MetricUnit::number, "units taken from a counter"},
    {"oversold.<register>", MetricUnit::number, "units taken from a counter in excess of its stock"},
    {"first_grant.<client>", MetricUnit::duration, "true time at which a client was first granted a lock"},
    {"stuck_at_end.<lock>", MetricUnit::duration, "how long a lock had been orphaned when the run ended"},
    {"commands.<server>", MetricUnit::number, "commands that a node or store executed"},
    {"busy.<server>", MetricUnit::duration, "time that a node or store spent executing commands"},
    {"waited.<server>", MetricUnit::duration, "total time that requests waited in the queue of a node or store"},
};

void collect_locks(const std::vector<Step>& steps_of_client, std::set<std::string>& locks) {
  for (const Step& step : steps_of_client) {
    if (step.kind == StepKind::acquire) locks.insert(step.name);
    collect_locks(step.body, locks);
  }
}

bool acquires(const std::vector<Step>& steps_of_client, std::string_view lock) {
  return any_step(steps_of_client,
                  [lock](const Step& step) { return step.kind == StepKind::acquire && step.name == lock && step.one_of.count == 0; });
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
        keys.emplace_back(own.name, own.names_lock() ? Shape::lock : Shape::processes, "", text);
        if (!own.on.empty())
          keys.emplace_back("on", Shape::processes, "all nodes", texts.emplace_back(std::string(own.name) + ": " + std::string(own.on)));
        if (own.to.empty()) continue;
        keys.emplace_back("to", Shape::process, "", texts.emplace_back(std::string(own.name) + ": " + std::string(own.to)));
      }
    return keys;
  }();
  static const ObjectSettings object = documents("own_faults", "Service-specific faults", names);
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
        words.push_back({own.name, own.kind, own.names_lock() ? FaultTarget::lock : FaultTarget::node, own.text});
    return words;
  }();
  return all;
}
bool is_instant(FaultKind kind) {
  const OwnFault* const own = own_fault(kind);
  return kind == FaultKind::restart || kind == FaultKind::step_clock || kind == FaultKind::slew_clock ||
         kind == FaultKind::cancel || (own != nullptr && own->is_instant);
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
  for (const std::size_t i : check_numbers()) result.emplace_back(name_of(static_cast<Check>(i)));
  return result;
}

std::optional<Check> check_named(std::string_view name) {
  for (const std::size_t i : check_numbers()) {
    if (name_of(static_cast<Check>(i)) == name) return static_cast<Check>(i);
  }
  // Only now, since a user's check may be named as a built-in one is printed.
  for (const std::size_t i : check_numbers())
    for (const std::string& spelling : spellings_of(static_cast<Check>(i)))
      if (spelling == name) return static_cast<Check>(i);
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
  if (const std::optional<CostMetric> cost = cost_metric(name)) return cost->unit();
  for (const MetricWord& metric : metrics) {
    const std::size_t open = metric.pattern.find('<');
    if (open == std::string_view::npos) {
      if (metric.pattern == name) return metric.unit;
      continue;
    }
    const std::size_t close = metric.pattern.find('>');
    const std::string_view before = metric.pattern.substr(0, open), after = metric.pattern.substr(close + 1);
    if (name.size() <= before.size() + after.size() || !name.starts_with(before)) continue;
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
    if (what == "deadline") names = {"100ms"};
    if (what == "percent") names = {"99.9"};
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
