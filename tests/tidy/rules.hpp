// The house rules that a compiler does not check: which folder may include what, and which names leak real
// time, real randomness or an unspecified order into a run. Each says what to use instead.
#pragma once

#include <string_view>
#include <vector>

namespace lockstep::tidy {

/// What the files of one folder (and below it) may include of the project; the most specific folder counts.
struct Layer {
  std::string_view folder;
  std::vector<std::string_view> may_include;  ///< folders end with a slash, single headers do not
  std::string_view instead;
};

inline const std::vector<std::string_view> user_lock_includes = {
    "algorithms/", "sim/lock/", "sim/lua/", "algorithms/command/child/", "sim/model/client.hpp", "sim/model/client_exit.hpp", "sim/model/lease.hpp",
    "sim/services/redis/command_payloads.hpp", "sim/services/redis/argv/lua/", "sim/services/redis/argv/sha1.hpp", "sim/services/etcd/api.hpp",
    "sim/services/etcd/payloads.hpp", "sim/services/etcd/requests.hpp", "sim/services/zookeeper/operations.hpp", "sim/services/zookeeper/payloads.hpp",
    "sim/trace/abbreviated.hpp", "sim/kernel/combinators.hpp", "sim/kernel/lock_error.hpp", "sim/kernel/random.hpp",
    "sim/kernel/time.hpp", "sim/kernel/utf8.hpp", "sim/trace/fact.hpp", "sim/trace/payload.hpp", "sim/trace/trace.hpp"};
inline constexpr std::string_view user_lock_rule = "a user's lock sees the Client view, payloads, and what runs its code";

inline constexpr std::string_view layer_rule = "a layer uses only earlier ones: sim, algorithms, lab, viz, extras, cli";
inline constexpr std::string_view study_rule = "a study knows no command line, and knows services by their list alone";
inline std::vector<std::string_view> above_reports(std::vector<std::string_view> own) {
  own.insert(own.end(), {"lab/platform/", "lab/report/", "lab/analysis/", "lab/scenario/", "lab/measurements/", "lab/input/", "algorithms/",
                         "algorithms/command/child/lock_command.hpp", "sim/lua/step_budget.hpp", "sim/check/", "sim/service/",
                         "sim/services/list/", "sim/trace/", "sim/kernel/"});
  return own;
}

inline const std::vector<Layer>& layers() {
  static const std::vector<Layer> list = {
      {"sim/kernel/",
       {"sim/kernel/"},
       "the kernel knows events, time, choices and coroutines, and nothing of what they are for"},
      {"sim/trace/",
       {"sim/trace/", "sim/kernel/time.hpp", "sim/kernel/true_time.hpp", "sim/kernel/clock_segment.hpp"},
       "a trace knows times and ids, not how its facts came about"},
      {"sim/model/", {"sim/model/", "sim/trace/", "sim/kernel/"}, "a host or a link does not know what runs on it"},
      {"sim/service/",
       {"sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "what all lock services have in common names none of them"},
      {"sim/services/list/",
       {"sim/service/", "sim/services/list/", "sim/services/redis/lock_service.hpp", "sim/services/etcd/lock_service.hpp", "sim/services/zookeeper/lock_service.hpp",
        "sim/services/consul/lock_service.hpp", "sim/services/chubby/lock_service.hpp", "sim/services/wlock/lock_service.hpp",
        "sim/services/sql/lock_service.hpp", "sim/services/raft/words.hpp", "sim/trace/", "sim/kernel/"},
       "the list names each service once"},
      {"sim/services/list/state/",
       {"sim/service/", "sim/services/list/", "sim/services/redis/state/", "sim/services/raft/state/", "sim/services/etcd/state/", "sim/services/zookeeper/state/", "sim/services/sql/state/"},
       "the list names each reader once"},
      {"sim/services/raft/",
       {"sim/services/raft/", "sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "Raft does not know what its commands mean"},
      {"sim/lua/", {"sim/lua/", "sim/kernel/assert.hpp"}, "a Lua state does not know what its scripts are for"},
      {"lab/platform/", {"lab/platform/", "sim/kernel/"},
       "the operating system knows nothing of simulations"},
      {"algorithms/command/child/", {"algorithms/command/child/", "sim/check/client_crash.hpp", "sim/trace/", "sim/kernel/"},
       "a child process does not know the simulated world"},
      {"sim/services/redis/",
       {"sim/services/redis/", "sim/lua/", "sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "a Redis server does not know what a lock is"},
      {"sim/services/etcd/",
       {"sim/services/etcd/", "sim/services/raft/", "sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "an etcd member does not know what a client does with its answers"},
      {"sim/services/zookeeper/",
       {"sim/services/zookeeper/", "sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "a ZooKeeper server does not know what a client does with its answers"},
      {"sim/services/sql/",
       {"sim/services/sql/", "sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "a database does not know what its rows are good for"},
      {"sim/services/consul/",
       {"sim/services/consul/", "sim/services/raft/", "sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "a server of Consul does not know what a client does with its answers"},
      {"sim/services/chubby/",
       {"sim/services/chubby/", "sim/services/raft/", "sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "a server of Chubby does not know what a client does with its answers"},
      {"sim/services/wlock/",
       {"sim/services/wlock/", "sim/services/raft/", "sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "a server of WLock does not know what a client does with its answers"},
      {"sim/check/",
       {"sim/check/", "sim/trace/", "sim/kernel/time.hpp", "sim/kernel/true_time.hpp", "sim/kernel/clock_segment.hpp",
        "sim/kernel/duration_text.hpp"},
       "a verdict comes from the trace alone"},
      {"sim/lock/",
       {"sim/lock/", "sim/model/client.hpp", "sim/model/lease.hpp", "sim/model/request.hpp", "sim/trace/ids.hpp",
        "sim/trace/fact.hpp", "sim/trace/operation.hpp", "sim/trace/phase.hpp", "sim/trace/store_operations.hpp",
        "sim/trace/terms.hpp", "sim/kernel/assert.hpp", "sim/kernel/task.hpp", "sim/kernel/combinators.hpp",
        "sim/kernel/time.hpp", "sim/kernel/distribution.hpp", "sim/service/settings.hpp", "sim/service/values.hpp"},
       "what all locks share sees what a real process sees: the Client view and the vocabulary types"},
      {"algorithms/",
       {"algorithms/", "sim/lock/", "sim/model/client.hpp", "sim/model/lease.hpp", "sim/model/request.hpp",
        "sim/model/lock_notes.hpp",
        "sim/model/server_death.hpp", "sim/model/broken_connection.hpp", "sim/model/router.hpp", "sim/services/sql/errors.hpp",
        "sim/services/redis/requests.hpp", "sim/services/redis/libraries/", "sim/services/etcd/requests.hpp", "sim/services/zookeeper/requests.hpp",
        "sim/services/consul/requests.hpp", "sim/services/chubby/requests.hpp", "sim/services/wlock/requests.hpp", "sim/services/sql/requests.hpp",
        "sim/trace/ids.hpp", "sim/trace/fact.hpp", "sim/trace/lock_decision.hpp", "sim/kernel/task.hpp", "sim/kernel/combinators.hpp",
        "sim/kernel/time.hpp", "sim/kernel/distribution.hpp", "sim/service/settings.hpp"},
       "an algorithm sees what a real process sees: the Client view and the vocabulary types"},
      {"algorithms/user_locks.cpp", user_lock_includes, user_lock_rule},
      {"algorithms/user/", user_lock_includes, user_lock_rule},
      {"algorithms/lua/", user_lock_includes, user_lock_rule},
      {"algorithms/command/", user_lock_includes, user_lock_rule},
      {"lab/analysis/",
       {"lab/analysis/", "lab/scenario/", "lab/input/", "algorithms/", "sim/check/", "sim/services/list/", "sim/trace/", "sim/kernel/"},
       "an analysis judges a run, and leaves it to others to report it"},
      {"lab/analysis/index/",
       {"lab/analysis/index/", "lab/scenario/run_stop.hpp", "sim/services/list/words.hpp", "sim/check/", "sim/trace/", "sim/kernel/clock_segment.hpp",
        "sim/kernel/duration_text.hpp"},
       "an index is made from the trace alone"},
      {"lab/analysis/account/",
       {"lab/analysis/account/", "lab/analysis/index/", "lab/scenario/run_stop.hpp", "sim/services/list/words.hpp", "sim/service/words.hpp", "sim/check/", "sim/trace/",
        "sim/kernel/", "sim/model/process.hpp"},
       "an account has only what is in the trace"},
      {"lab/analysis/cause/",
       {"lab/analysis/", "lab/scenario/", "sim/services/list/words.hpp", "sim/check/", "sim/kernel/", "sim/model/fault.hpp"},
       "a cause selects from the account, and repeats the run to test its faults"},
      {"lab/report/exports/",
       {"lab/report/exports/", "lab/analysis/", "sim/services/list/words.hpp", "sim/check/", "sim/trace/", "sim/kernel/time.hpp",
        "sim/kernel/true_time.hpp", "sim/kernel/clock_segment.hpp", "sim/kernel/utf8.hpp"},
       "an export is drawn from the trace and its verdicts"},
      {"lab/report/picture/",
       {"lab/report/picture/", "lab/report/exports/", "lab/analysis/", "algorithms/registry.hpp", "lab/scenario/", "lab/input/", "sim/services/list/", "sim/service/state/", "sim/check/", "sim/trace/",
        "sim/kernel/time.hpp", "sim/kernel/true_time.hpp", "sim/kernel/clock_segment.hpp", "sim/kernel/utf8.hpp"},
       "a picture is drawn from a run that is over"},
      {"lab/scenario/",
       {"lab/scenario/", "lab/platform/", "lab/measurements/", "lab/input/", "sim/services/list/", "algorithms/", "algorithms/command/child/lock_command.hpp", "sim/check/", "sim/lock/", "sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "a run does not know what is said about it, and knows services by their list alone"},
      {"lab/report/",
       {"lab/report/", "lab/platform/", "lab/analysis/", "lab/scenario/", "lab/input/", "sim/services/list/", "algorithms/", "algorithms/command/child/lock_command.hpp", "sim/check/", "sim/service/", "sim/model/", "sim/trace/", "sim/kernel/"},
       "a report is about one run, and knows services by their list alone"},
      {"lab/input/", {"lab/input/", "sim/kernel/"}, "a duration or a JSON text is read without knowing what it is for"},
      {"lab/measurements/", {"lab/measurements/", "lab/input/", "sim/kernel/"}, "a file of measurements knows no scenario"},
      {"lab/sweep/", above_reports({"lab/sweep/"}), study_rule},
      {"lab/search/", above_reports({"lab/search/", "lab/sweep/engine/", "sim/model/subjects.hpp"}), study_rule},
      {"extras/choose/", above_reports({"extras/choose/", "lab/search/", "lab/sweep/engine/"}), study_rule},
      {"lab/teach/", above_reports({"lab/teach/", "lab/search/"}), study_rule},
      {"sim/", {"sim/"}, layer_rule},
      {"lab/", {"sim/", "algorithms/", "lab/"}, layer_rule},
      {"extras/", {"sim/", "algorithms/", "lab/", "extras/"}, "only the page and the exports of choose know the viewer"},
      {"extras/choose/viewer/", {"sim/", "lab/", "viz/", "extras/choose/"}, layer_rule},
      {"extras/choose/web/", {"sim/", "lab/", "viz/web/", "extras/choose/"}, layer_rule},
      {"cli/", {"sim/", "algorithms/", "lab/", "cli/"}, "only cli/extras and cli/viewer know more, so that the rest builds without"},
      {"cli/extras/", {"sim/", "algorithms/", "lab/", "extras/", "cli/"}, layer_rule},
      {"cli/viewer/", {"sim/", "algorithms/", "lab/", "viz/", "extras/choose/viewer/", "cli/"}, layer_rule},
      {"cli/library/", {"lab/", "viz/", "cli/"}, layer_rule},
      {"viz/",
       {"viz/", "lab/platform/", "lab/scenario/", "lab/analysis/", "lab/report/", "lab/sweep/", "lab/search/", "lab/teach/",
        "lab/real_run/", "lab/input/", "lab/measurements/", "algorithms/registry.hpp", "sim/lock/page.hpp",
        "algorithms/user/user_locks.hpp",
        "algorithms/command/child/lock_command.hpp", "sim/services/list/", "sim/check/", "sim/trace/", "sim/kernel/"},
       "drawing replays a trace; it does not simulate"},
  };
  return list;
}

/// A name that must not be used, or a header that must not be included, in these folders.
struct Forbidden {
  std::string_view name;
  std::vector<std::string_view> folders;
  std::string_view instead;
  std::string_view except = "";  ///< the one file that may
};

inline const std::vector<std::string_view> core = {
    "sim/kernel/", "sim/trace/", "sim/model/", "sim/service/", "sim/lock/", "sim/services/", "sim/check/", "algorithms/"};
inline const std::vector<std::string_view> everywhere = {"sim/", "algorithms/", "lab/", "viz/", "extras/", "cli/"};
/// It runs a user's program in real time, so the rules for the world do not hold in it.
inline constexpr std::string_view outside_core = "algorithms/command/child/";

inline const std::vector<Forbidden>& forbidden_names() {
  static const std::vector<Forbidden> list = {
      {"system_clock", core, "Simulator::now, or a process's own clocks"},
      {"steady_clock", core, "Simulator::now, or a process's own clocks"},
      {"high_resolution_clock", core, "Simulator::now, or a process's own clocks"},
      {"gettimeofday", everywhere, "Simulator::now", "extras/confirm/shim/clock_shim.cpp"},
      {"clock_gettime", core, "Simulator::now"},
      {"random_device", everywhere, "a Stream of Choices, by name"},
      {"mt19937", everywhere, "a Stream of Choices, by name"},
      {"mt19937_64", everywhere, "a Stream of Choices, by name"},
      {"rand", everywhere, "a Stream of Choices, by name"},
      {"srand", everywhere, "a Stream of Choices, by name"},
      {"std::hash", everywhere, "random::hash, the same on every library"},
      {"unordered_map", core, "a vector by id, std::map, or FlatIndex"},
      {"unordered_set", core, "a sorted vector or std::set"},
      {"uniform_int_distribution", everywhere, "Distribution, or Stream::below"},
      {"uniform_real_distribution", everywhere, "Distribution"},
      {"normal_distribution", everywhere, "Distribution::normal"},
      {"lognormal_distribution", everywhere, "Distribution::lognormal"},
      {"exponential_distribution", everywhere, "Distribution::exponential"},
      {"bernoulli_distribution", everywhere, "Stream::chance"},
      {"discrete_distribution", everywhere, "Stream::below"},
      {"std::shuffle", everywhere, "Stream::below and a swap"},
      {"std::exp", core, "math::exp"},
      {"std::log", core, "math::log"},
      {"std::pow", core, "math::exp and math::log, or integers"},
      {"std::sin", core, "a table"},
      {"std::format", everywhere, "fmt::format"},
      {"std::bit_cast", everywhere, "__builtin_bit_cast, or memcpy"},
      {"from_chars", core, "numbers that are read where files are read"},
      {"source_location", everywhere, "SIM_ASSERT, which names its place"},
      {"jthread", everywhere, "std::thread, outside the core"},
      {"throw", core, "an ordinary value: what goes wrong in the world is the subject, and bugs are SIM_ASSERTs",
       "sim/kernel/assert.cpp"},
      {"getenv", core, "an option of the scenario"},
      {"long", core, "std::int64_t: a long has 32 bits in the browser"},
      {"TrueTime", {"algorithms/", "sim/lock/"}, "the client's own clocks: nobody inside the world can read true time"},
      {"Simulator", {"algorithms/", "sim/lock/"}, "the Client view"},
      {"Network", {"algorithms/", "sim/lock/"}, "Client::ask and Client::ask_all"},
      {"World", {"algorithms/", "sim/lock/"}, "the Client view"},
      {"ClientProcess", {"algorithms/", "sim/lock/"}, "the Client view"},
      {"Recorder", {"algorithms/", "sim/lock/"}, "nothing: whoever runs the algorithm records what it does"},
  };
  return list;
}

inline const std::vector<Forbidden>& forbidden_headers() {
  static const std::vector<Forbidden> list = {
      {"<thread>", core, "worlds in several threads, outside: a world belongs to one"},
      {"<mutex>", core, "nothing: a world belongs to one thread"},
      {"<atomic>", core, "nothing: a world belongs to one thread"},
      {"<condition_variable>", core, "a Waiter"},
      {"<future>", core, "Task"},
      {"<fstream>", core, "text that lab/scenario/ has read"},
      {"<filesystem>", core, "text that lab/scenario/ has read"},
      {"<iostream>", core, "a fact in the trace"},
      {"<random>", everywhere, "sim/kernel/choices.hpp"},
      {"<format>", everywhere, "<fmt/format.h>"},
      {"<source_location>", everywhere, "sim/kernel/assert.hpp"},
      {"<unordered_map>", core, "<map>, or a vector by id"},
      {"<unordered_set>", core, "<set>, or a sorted vector"},
      {"<coroutine>", everywhere, "sim/kernel/coroutine.hpp", "sim/kernel/coroutine.hpp"},
      {"<sys/time.h>", core, "Simulator::now"},
      {"\"sim/kernel/true_time.hpp\"", {"algorithms/", "sim/lock/"}, "sim/kernel/time.hpp"},
  };
  return list;
}

}  // namespace lockstep::tidy
