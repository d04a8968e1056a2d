// The settings of the plain objects of a scenario, each bound to its member (sim/service/settings.hpp).
#include "sim/service/settings.hpp"
#include "sim/story/format/vocabulary.hpp"

namespace lockstep {
namespace {

// --- /nodes: what they have in common, and how many there are ---

constexpr Setting nodes_rows[] = {
    {"service", Shape::service, "", "what they are: the lock service that runs on them"},
    {"count", Shape::natural, "1", "how many"},
    {"prefix", Shape::name, "\"n\"", "their names are the prefix and a number: n1, n2, ..."},
    {"names", Shape::names, "", "their names one by one, instead of a prefix"},
    included(node_settings),
    {"override", Shape::node_overrides, "", "what is different on single nodes, by name"},
};

// --- stores ---

constexpr Setting store_rows[] = {
    setting<&StoreSpec::name>("name", "its name; that of a node, if its service can keep data, means that the data is there")
        .naming(NameOf::itself).required("the store's name").unsaid(),
    setting<&StoreSpec::registers>("registers", "its registers and counters with their first values")
        .from(INT64_MIN, INT64_MAX).expecting("an object such as {\"balance\": 0}")
        .by_default("one, named like the store").say("{registers}"),
    setting<&StoreSpec::checks_fencing_token>(
        "checks_fencing_token", "does it reject a write whose fencing token is older than one it has seen?")
        .say("checks fencing tokens", "does not check fencing tokens"),
    included<&StoreSpec::clock>(clock_settings),
    setting<&StoreSpec::service>("service_time", "how long a request takes; a store executes one at a time")
        .of(service_settings).say("service time {service_time}"),
    setting<&StoreSpec::site>("site", "the site of the network where it stands")
        .naming(NameOf::site).quiet().say("in {site}").unwritten(),
};

// --- the network ---

bool has_datagrams(const NetworkSpec& network) { return network.datagrams; }
bool has_connections(const NetworkSpec& network) { return !network.datagrams; }
bool shakes_hands(const NetworkSpec& network) { return network.handshake; }

constexpr Setting network_rows[] = {
    setting<&NetworkSpec::one_way_delay>("one_way_delay", "how long a message travels, drawn for each one"),
    setting<&NetworkSpec::loss>("loss", "the share of transmissions that are lost; over a connection a lost one is sent "
                                        "again")
        .probability(),
    setting<&NetworkSpec::datagrams>("datagrams", "no connections: messages overtake each other, and a lost one is gone")
        .say("datagrams", "TCP"),
    setting<&NetworkSpec::duplication>("duplication", "datagrams: the share that arrives twice")
        .probability()
        .only_if<&has_datagrams>("has no effect without \"datagrams\": true; a connection delivers once"),
    setting<&NetworkSpec::retransmission_timeout>(
        "retransmission_timeout",
        "connections: when a lost transmission is repeated first; each further wait is twice as long")
        .only_if<&has_connections>("has no effect with \"datagrams\": true; a lost one is gone"),
    setting<&NetworkSpec::handshake>("handshake", "a new connection costs a round trip before the first request")
        .say("handshake with connection_timeout {connection_timeout}", "no handshake")
        .only_if<&has_connections>("contradicts \"datagrams\": only a connection begins with a handshake"),
    setting<&NetworkSpec::connection_timeout>("connection_timeout",
                                              "with a handshake: how long a client tries to connect")
        .unsaid()
        .only_if<&shakes_hands>("has no effect without \"handshake\": true"),
    {"switches", Shape::names, "[]", "further hosts that only pass messages on, for links to meet in"},
    {"sites", Shape::sites, "{}", "places such as data centres, by name"},
    {"between_sites", Shape::between_sites, "[]", "delays from one site to another"},
    {"links", Shape::links, "[]", "single links that differ from the rest"},
};

// --- clients: what they have beside their steps ---

constexpr Word on_expiry[] = {
    {"continue", "nothing; it never looks"},
    {"check_before_write", "it compares its clock before each write, and leaves if it is too late"},
    {"abort", "a timer on its own clock makes it leave at that instant"}};

constexpr Word on_refused_renewal[] = {
    {"ignore", "it does not watch for the loss, and continues"},
    {"leave", "it watches: when the signal arrives it abandons its work and releases the lock"},
    {"default", "it continues, unless the library stops it: by Kubernetes' callback, or a rolled-back transaction's error"}};
constexpr Word on_failed_renewal[] = {
    {"ignore", "nothing: the next renewal may succeed"},
    {"leave", "it leaves its critical section at once, and releases the lock"}};
constexpr Word on_shutdown[] = {
    {"end", "it ends at once, as in a crash: its locks stay behind"},
    {"release", "it gives up its work, releases the locks that it has, and ends"}};

constexpr Word starting_clocks[] = {
    {"true_time", "so long after the beginning of the run"},
    {"wall_clock", "when its own wall clock says so, as cron does: one that is ahead lets it begin early"}};

constexpr Word deaths[] = {
    {"unnoticed", "the request is gone, and the client waits until its timeout"},
    {"fails", "the connection is closed or refused, and the request fails at once"},
    {"resends", "the request is kept until the client is connected again, as libraries with an offline queue do"},
    {"default", "as the lock's library does: see `lockstep list algorithms --json`"}};
bool resends(const ClientSpec& client) { return client.if_server_dies == ServerDeath::resends; }

constexpr Setting client_rows[] = {
    setting<&ClientSpec::starts>("starts", "when it begins; of many clients, drawn for each one"),
    setting<&ClientSpec::starts_by>("starts_by", "what \"starts\" is counted on").one_of(starting_clocks).quiet(),
    setting<&ClientSpec::on_expiry>("on_expiry", "what it does when its lease ends while it still works")
        .one_of(on_expiry),
    setting<&ClientSpec::on_refused_renewal>("on_refused_renewal",
                                             "what it does when its lock's loss signal fires: a renewal was refused, or "
                                             "its session has expired")
        .one_of(on_refused_renewal).quiet(),
    setting<&ClientSpec::on_failed_renewal>("on_failed_renewal", "what it does when a renewal gets no answer, or an error")
        .one_of(on_failed_renewal).quiet(),
    setting<&ClientSpec::on_shutdown>("on_shutdown", "what it does when it is told to end (the fault \"shutdown\")")
        .one_of(on_shutdown).quiet(),
    setting<&ClientSpec::if_server_dies>("if_server_dies",
                                         "what becomes of a request when the process that it was sent to has died")
        .one_of(deaths).quiet(),
    setting<&ClientSpec::reconnect>("reconnect", "from one attempt to connect again to the next")
        .only_if<&resends>("has no effect without \"if_server_dies\": \"resends\""),
    setting<&ClientSpec::nodes>("nodes", "the nodes of which its lock knows; most locks use the first one alone")
        .naming(NameOf::node).expecting("an array of nodes").by_default("all that locks use").quiet(),
    included<&ClientSpec::clock>(clock_settings),
    setting<&ClientSpec::site>("site", "the site of the network where it stands")
        .naming(NameOf::site).quiet().say("in {site}").unwritten(),
};

// --- jobs ---

constexpr Word job_locks[] = {{"each", "each job has a lock of its own"},
                              {"all", "one lock for all: one job at a time"}};
constexpr Word job_refusals[] = {{"skip", "it leaves the job alone"},
                                 {"wait", "it tries again, at the pace of the algorithm's \"retry_delay\""}};
constexpr Word job_writes[] = {{"never", "it does not use the store"},
                               {"at_the_start", "it reads and writes, and then works"},
                               {"read_then_write", "it reads when it begins, and writes what follows from that when it ends"},
                               {"at_the_end", "it only writes, when it ends"},
                               {"throughout", "it reads and writes in each quarter of its time"}};

bool arrive(const JobsSpec& jobs) { return jobs.between.has_value(); }
bool are_planned(const JobsSpec& jobs) { return jobs.every.has_value(); }
bool waits(const JobsSpec& jobs) { return jobs.if_refused == JobRefused::wait; }
bool uses_store(const JobsSpec& jobs) { return jobs.writes != JobWrites::never; }

constexpr Setting jobs_rows[] = {
    setting<&JobsSpec::between>("rate", "jobs arrive at random, so often on average; each is given to a free worker")
        .as_rate(1ms, "at most 1000/s").by_default("").quiet().say("one every {rate} on average"),
    setting<&JobsSpec::every>("every", "instead of \"rate\": jobs are planned, as cron does it; every worker tries each of "
                                       "them when its own wall clock says so")
        .by_default("").quiet().say("one every {every} by the workers' wall clocks"),
    setting<&JobsSpec::takes>("takes", "how long a job takes, drawn for each one").say("each takes {takes}"),
    setting<&JobsSpec::workers>("workers", "how many there are; each does one job at a time. Enough for planned jobs are 3")
        .from(1, 10'000).or_word("enough", 0).say("{workers} workers"),
    setting<&JobsSpec::lock>("lock", "which lock a worker acquires before it does a job")
        .one_of(job_locks).say("a lock for {lock}"),
    setting<&JobsSpec::if_refused>("if_refused", "what a worker does that is refused the lock").one_of(job_refusals),
    setting<&JobsSpec::wait_at_most>("wait_at_most", "it gives up after this long")
        .by_default("no limit").quiet().only_if<&waits>("has no effect with \"if_refused\": \"skip\""),
    setting<&JobsSpec::polls>("polls", "as long as a job is not done, another worker tries to get its lock, this often")
        .by_default("never").quiet().only_if<&arrive>("has no effect with \"every\": each worker tries each job"),
    setting<&JobsSpec::lock_at_least_for>(
        "lock_at_least_for", "a worker that has done its job sooner keeps the lock for so long, for those whose clocks are "
                             "late")
        .by_default("as long as the job takes").quiet()
        .only_if<&are_planned>("has no effect with \"rate\": nobody comes late to a job that is done"),
    setting<&JobsSpec::late_at_most>("late_at_most",
                                     "a worker that was stopped when a planned job was due, and comes later than this, "
                                     "leaves the job out")
        .by_default("no limit").quiet().only_if<&are_planned>("has no effect with \"rate\": a job waits for its worker"),
    setting<&JobsSpec::writes>("writes", "when a job reads and writes the protected store").one_of(job_writes),
    setting<&JobsSpec::shows_token>(
        "shows_token", "before that, it shows the store its fencing token, so that older ones are refused from then on")
        .say("each shows its token first", "")
        .only_if<&uses_store>("has no effect with \"writes\": \"never\""),
    setting<&JobsSpec::clocks_ahead>("clocks_ahead", "how far a worker's wall clock is ahead, drawn for each of them")
        .quiet().say("their wall clocks ahead by {clocks_ahead}"),
    included<&JobsSpec::worker>(client_settings),
};

// --- bounds ---

constexpr Setting bounds_rows[] = {
    setting<&Bounds::stuck_lock>("stuck_lock", "a lock that nobody holds and nobody gets for longer is stuck"),
    setting<&Bounds::starvation>("starvation", "a client that waits longer while others are served starves; \"forever\": "
                                               "waiters are standbys, which is the default in a leader election")
        .or_word("forever", Duration::max()),
};

}  // namespace

constexpr ObjectSettings nodes_settings =
    describes<NodeSpec>("nodes", "The servers that hold the locks", nodes_rows)
        .expecting("an object such as {\"count\": 5}");
constexpr ObjectSettings store_settings =
    describes<StoreSpec>("store", "A protected store: registers and counters, and perhaps a check of fencing tokens",
                         store_rows)
        .expecting("an object that describes a store").say("{name}: {...}");
constexpr ObjectSettings network_settings =
    describes<NetworkSpec>("network", "Delays, losses, sites and links", network_rows)
        .expecting("an object such as {\"one_way_delay\": \"2ms\"}");
constexpr ObjectSettings client_settings =
    describes<ClientSpec>("client_settings", "What a client has beside its steps", client_rows);
constexpr ObjectSettings jobs_settings =
    describes<JobsSpec>("jobs", "Jobs, and the workers that do them", jobs_rows)
        .expecting("an object such as {\"rate\": \"20/min\", \"takes\": \"10s\"}");
constexpr ObjectSettings bounds_settings = describes<Bounds>("bounds", "How long is too long", bounds_rows);

}  // namespace lockstep
