// random-faults SOURCE TIMES [NAME]: seeded random schedules on every built-in and shipped Lua lock, for the
// sanitizers.
//
// Each lock gets the search's random schedules until every kind of fault that fits its servers has struck TIMES times.
// With TIMES above 1, every lock runs on all setups of its service, and the catalogue's scenarios are included.
// NAME selects the lines of the output that begin with it. Their runs are the same as among the others.
#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/search/explore/random_schedule.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/defect.hpp"
#include "sim/services/list/services.hpp"

#ifdef LOCKSTEP_ADDRESS_SANITIZER
#include <sanitizer/common_interface_defs.h>
#endif

namespace lockstep {
namespace {

namespace fs = std::filesystem;

// Programs that end, with and without a lock in hand; renewal; nested, repeated and abandoned acquires; two locks.
constexpr std::string_view programs = R"({
  "duration": "20s",
  "network": {"one_way_delay": "2ms"},
  "storage": {"name": "disk"},
  "clients": {
    "alice": {"does": [
      {"acquire": "a"}, {"acquire": "a", "if_refused": "continue"}, {"work": "200ms"},
      {"release": "a"}, {"release": "a"}]},
    "bob": {"starts": "100ms", "on_expiry": "abort", "does": [
      {"acquire": "b"}, {"acquire": "a"}, {"work": "3s"}, {"sleep": "2s"}, {"write": "disk"},
      {"release": "a"}, {"release": "b"}]},
    "carol": {"starts": "200ms", "on_failed_renewal": "leave", "does": [
      {"loop": [{"acquire": "a", "if_refused": "next_round"}, {"work": "500ms"}, {"release": "a"}],
       "times": 2},
      {"acquire": "c"}, {"work": "1s"}]}}})";

/// Each is applied if the lock takes it.
constexpr std::string_view options[] = {
    R"({"algorithm": {"ttl": "4s"}})", R"({"algorithm": {"retry_count": 10, "retry_delay": "700ms"}})",
    R"({"algorithm": {"extension": {"every": "1300ms"}}})", R"({"algorithm": {"fencing": true}})",
    R"({"clients": {"bob": {"on_refused_renewal": "leave"}}})"};

struct Subject {
  std::string name;
  Json scenario;
  std::string lock{};    ///< empty: it is a scenario of the catalogue
  std::string folder{};  ///< of such a scenario
};

std::vector<fs::path> files_in(const fs::path& folder, std::string_view extension) {
  std::vector<fs::path> files;
  for (const auto& entry : fs::recursive_directory_iterator(folder))
    if (entry.path().extension() == extension && entry.path().string().find("node_modules") == std::string::npos)
      files.push_back(entry.path());
  std::sort(files.begin(), files.end());
  return files;
}

void add_inline_scripts(const Json& json, const std::string& name, std::map<std::string, Json>& locks) {
  if (json.contains("lua") && json["lua"].is_array()) locks[name] = {{"lua", json["lua"]}};
  if (json.is_structured())
    for (const auto& member : json.items()) add_inline_scripts(member.value(), name + "/" + member.key(), locks);
}

/// The value of "algorithm", by name.
std::map<std::string, Json> all_locks(bool is_long) {
  std::map<std::string, Json> locks;
  for (const Algorithm& row : algorithms()) locks[std::string(row.name)] = {{"name", row.name}};
  std::vector<std::string> folders = {"assignments", "courses", "docs", "examples", "scenarios"};
  if (is_long) folders.emplace_back("tests/search/explore/locks");
  for (const std::string& folder : folders) {
    for (const fs::path& file : files_in(folder, ".lua")) locks[file.string()] = {{"lua", file.string()}};
    if (folder != "scenarios")
      for (const fs::path& file : files_in(folder, ".json"))
        add_inline_scripts(Json::parse(std::ifstream(file), nullptr, false), file.string(), locks);
  }
  return locks;
}

std::vector<Subject> all_subjects(bool is_long) {
  std::vector<Subject> subjects;
  std::set<std::string_view> setups_used;
  for (const auto& [name, lock] : all_locks(is_long)) {
    const Json loaded = [&lock = lock] {
      Problems unreported;
      return with_lua_loaded({{"algorithm", lock}}, "", unreported).value_or(Json{{"algorithm", lock}});
    }();
    const Algorithm& row = *find_algorithm(loaded["algorithm"]["name"].get<std::string>());
    bool is_first = true;
    for (const Setup& setup : service_named(row.service).setups) {
      if (row.majority != (setup.servers == Servers::five)) continue;
      if (!setups_used.insert(setup.text).second && !is_first && !is_long) continue;
      is_first = false;
      Json scenario = Json::parse(programs);
      scenario["algorithm"] = lock;
      scenario.merge_patch(Json::parse(setup.scenario));
      scenario.merge_patch(Json::parse(setup.quick_failover));
      if (is_long && scenario["nodes"].contains("replica_of") && lock.contains("lua"))  // a script may wait for two
        scenario["nodes"]["names"].push_back("replica-2");
      subjects.push_back({fmt::format("{} on {}", name, setup.text), std::move(scenario), name});
    }
  }
  // A service's own faults need servers that no setup has, such as a cluster.
  std::set<std::string_view> own_faults_seen;
  for (const fs::path& file : files_in("scenarios", ".json")) {
    Json scenario = Json::parse(std::ifstream(file));
    if (file.stem().extension() == ".schema") continue;
    bool is_wanted = is_long;
    for (const Json& fault : scenario.value("faults", Json::array()))
      for (const LockService* service : lock_services())
        for (const OwnFault& own : service->faults)
          if (fault.contains(own.name) && own_faults_seen.insert(own.name).second) is_wanted = true;
    if (is_wanted) subjects.push_back({file.string(), std::move(scenario), "", file.parent_path().string()});
  }
  return subjects;
}

Scenario scenario_of(const Subject& subject) {
  Json json = subject.scenario;
  ReadResult read = read_scenario_json(json, subject.name, subject.folder);
  if (!read.scenario) throw std::runtime_error(format_problems(subject.name, read.problems));
  if (subject.lock.empty()) return *read.scenario;
  Scenario scenario = *read.scenario;
  const Algorithm& row = *find_algorithm(scenario.algorithm.name);
  for (const std::string_view option : options) {
    Json changed = json;
    changed.merge_patch(Json::parse(option));
    read = read_scenario_json(changed, subject.name, "");
    if (!read.scenario || read.scenario->algorithm.ttl < row.ttl_min) continue;
    json = changed;
    scenario = *read.scenario;
  }
  std::vector<Step>& alice = scenario.clients.front().does;
  Step& carol_acquires = scenario.clients.back().does.front().body.front();
  if (!row.retries_itself) alice[1].within = carol_acquires.within = 600ms;
  if (lua_source_of(scenario.algorithm) == nullptr)
    alice.back().always = true;  // a script may rely on the fields of its own lease
  else
    carol_acquires.shared = run(scenario, {.until = 1s}).trace.terms().shared;
  return scenario;
}

/// Also the kinds that a search injects only on request.
explore::Menu whole_menu() {
  explore::Menu menu = explore::default_menu();
  for (int kind = 0; kind <= UINT8_MAX; ++kind)
    if (auto item = explore::item_up_to({.kind = static_cast<FaultKind>(kind)}, {}); item && !item->is_default) {
      item->bound = explore::unbounded;
      menu.push_back(*item);
    }
  return menu;
}

// For the report of a failure, which a sanitizer asks for from anywhere.
std::string repeat_command;
fs::path failure_file;
const Scenario* running = nullptr;

void say_how_to_repeat() {
  if (const Scenario* scenario = std::exchange(running, nullptr)) {
    std::ofstream(failure_file) << file_text(to_json(*scenario));
    fmt::print(stderr, "The run alone, with a sanitized build or valgrind: lockstep run {}\n", failure_file.string());
  }
  fmt::print(stderr, "FAILED. Repeat it with: {}\n", repeat_command);
}

class Test {
 public:
  explicit Test(std::uint64_t times) : times_(times) {}

  void exercise(const Subject& subject) {
    analysis::Program program{.scenario = scenario_of(subject)};
    program.scenario.expect = {};
    // A service's own faults are costly, and the schedules bring them back.
    std::erase_if(program.scenario.faults, [](const FaultSpec& fault) { return own_fault(fault.kind) != nullptr; });
    const std::optional<Run> plain = execute(program.scenario, subject.lock.empty() ? events_max / 20 : events_max);
    if (!plain && !subject.lock.empty()) throw std::runtime_error("it does not run without faults");
    if (!plain) return fmt::print("{}: left out, too large\n", subject.name);
    explore::Targets targets(program.scenario, plain->trace, options_.menu);
    const explore::Timing timing{.starts = explore::TimeRange{0s, program.scenario.duration / 5}};
    const explore::Retiming retiming(program.scenario, *plain, timing);
    const explore::RandomSchedules schedules(program, *plain, options_, retiming, targets);

    // A scenario of the catalogue gets fewer, since there are several for each lock.
    const std::uint64_t times = subject.lock.empty() ? 1 + times_ / 10 : times_;
    std::map<std::string_view, std::uint64_t> struck, wanted;
    for (const explore::MenuItem& item : targets.fitting()) {
      struck[item.name] = 0;
      // Only one scenario may have the servers for a service's own fault, and a single short one need not change a run.
      const bool is_rare = subject.lock.empty() && item.kind && own_fault(*item.kind) != nullptr;
      wanted[item.name] = is_rare ? std::max<std::uint64_t>(times, 4) : times;
    }
    const auto is_short = [&wanted](const auto& kind) { return kind.second < wanted[kind.first]; };
    const auto before = std::pair(runs_, facts_[FactKind::granted] + facts_[FactKind::released]);
    const std::uint64_t first = random::hash(subject.name) >> 1;
    for (std::uint64_t number = first; std::any_of(struck.begin(), struck.end(), is_short); ++number) {
      if (number - first > 2000 * times)
        throw std::runtime_error(
            fmt::format("{} never strikes", std::find_if(struck.begin(), struck.end(), is_short)->first));
      Scenario scenario = schedules.draw(number);
      const std::size_t own = program.scenario.faults.size();
      const auto is_needed = [&](const FaultSpec& fault) { return struck[kind_of(fault)] < wanted[kind_of(fault)]; };
      if (std::none_of(scenario.faults.begin() + static_cast<std::ptrdiff_t>(own), scenario.faults.end(), is_needed) &&
          struck[order_] >= times)
        continue;
      explore::Draws draws(number);
      scenario.shuffle_ties = struck[order_] < times || draws.one_in(4);
      const std::optional<Run> done = execute(scenario);
      if (!done) continue;
      if (scenario.shuffle_ties)
        note(order_, struck, scenario, *done, [](Scenario& without) { without.shuffle_ties = false; });
      for (std::size_t i = own; i < scenario.faults.size(); ++i)
        if (done->fault_begins[i] != TrueTime::max())
          note(kind_of(scenario.faults[i]), struck, scenario, *done,
               [i](Scenario& without) { without.faults[i].probability = 0; });
      if (times_ > 1 || draws.one_in(2)) shut_down_clients(std::move(scenario), done->trace, draws);
    }
    const std::uint64_t calls = facts_[FactKind::granted] + facts_[FactKind::released] - before.second;
    calls_[subject.lock] += calls;
    fmt::print("{}: {} runs, {} kinds of fault, {} grants and releases\n", subject.name, runs_ - before.first,
               struck.size(), calls);
  }

  void conclude() {
    fmt::print("\n{} runs, and {} that grew too large\n", runs_, too_large_);
    for (const auto& [lock, calls] : calls_)
      if (calls == 0) throw std::runtime_error(lock + " was never granted or released");
    for (const explore::MenuItem& item : options_.menu) {
      fmt::print("{}: struck {} times\n", item.name, struck_[item.name]);
      if (!effective_.contains(item.name)) throw std::runtime_error(fmt::format("{} never changed a run", item.name));
    }
    for (const auto& [kind, name] : {std::pair(FactKind::granted, "grants"),
                                     {FactKind::extended, "renewals"},
                                     {FactKind::lease_abandoned, "abandoned leases"},
                                     {FactKind::restarted, "restarts"}}) {
      fmt::print("{} {}\n", facts_[kind], name);
      if (facts_[kind] == 0) throw std::runtime_error(fmt::format("there were no {}", name));
    }
  }

 private:
  static constexpr std::uint64_t events_max = 200'000;

  std::string_view kind_of(const FaultSpec& fault) const {
    return explore::item_up_to(fault, {}).value_or(explore::MenuItem()).name;
  }

  std::optional<Run> execute(const Scenario& scenario, std::uint64_t most = events_max) {
    running = &scenario;
    std::optional<Run> done;
    try {
      const DefectsThrow defects_throw;
      done = run(scenario, {.events_max = most});
      ++runs_;
      for (const Fact& fact : done->trace.facts()) ++facts_[fact.kind];
    } catch (const TooMuchWork&) {
      ++too_large_;
    } catch (const std::exception& error) {
      fmt::print(stderr, "{}\n", error.what());
      say_how_to_repeat();
      std::_Exit(1);
    }
    running = nullptr;
    return done;
  }

  /// Until a fault of this kind has changed a run, that is repeated without it.
  template <class Remove>
  void note(std::string_view kind, std::map<std::string_view, std::uint64_t>& struck, const Scenario& scenario,
            const Run& done, Remove remove) {
    ++struck[kind];
    ++struck_[kind];
    if (effective_.contains(kind)) return;
    Scenario without = scenario;
    remove(without);
    const std::optional<Run> other = execute(without);
    if (other && other->trace.digest() != done.trace.digest()) effective_.insert(kind);
  }

  /// A shutdown cancels a call while the lock lives on, and random times rarely fall into a call. So the schedule is
  /// run again with shutdowns at requests that its clients have sent, often the last, which may close a session.
  void shut_down_clients(Scenario scenario, const Trace& trace, explore::Draws& draws) {
    std::map<std::string, std::uint64_t> requests;
    for (const Fact& fact : trace.facts())
      if (fact.kind == FactKind::message_sent && trace.role_of(fact.process) == Role::client)
        ++requests[std::string(trace.name_of(fact.process))];
    for (const auto& [client, count] : requests) {
      if (!draws.one_in(requests.size()) && !draws.one_in(requests.size())) continue;
      const std::uint64_t nth = draws.among<std::uint64_t>({count, count, 1, 1 + draws.below(count)});
      scenario.faults.push_back({.name = "shutdown-of-" + client,
                                 .when = TriggerSpec{.fact = FactKind::message_sent, .process = client, .nth = nth},
                                 .kind = FaultKind::shutdown,
                                 .processes = {client},
                                 .lasts = Distribution::constant(draws.among<Duration>({1ms, 1s, 10s}))});
    }
    execute(scenario);
    // And again as tasks of one process, which are cancelled before, during or after those shutdowns.
    const bool can_share =  // a partition must not separate tasks, or the reader would refuse the saved failure
        std::all_of(scenario.faults.begin(), scenario.faults.end(), [](const auto& one) { return one.groups.empty(); });
    for (ClientSpec& client : scenario.clients) {
      if (can_share && client.clock == ClockSpec() && client.site.empty()) client.process = "shared";
      for (const FactKind fact : {FactKind::message_sent, FactKind::message_delivered})
        if (const std::uint64_t count = requests[client.name]; count > 0 && requests.size() < 10)
          scenario.faults.push_back(
              {.name = fmt::format("cancel-{}", scenario.faults.size()),
               .when = TriggerSpec{.fact = fact, .process = client.name, .nth = 1 + draws.below(count)},
               .kind = FaultKind::cancel,
               .processes = {client.name}});
    }
    execute(scenario);
  }

  const std::uint64_t times_;
  const explore::Options options_{.menu = whole_menu()};
  /// The one kind that is no fault of the scenario.
  const std::string_view order_ =
      std::find_if(options_.menu.begin(), options_.menu.end(), [](const auto& item) { return !item.kind; }) -> name;
  std::uint64_t runs_ = 0, too_large_ = 0;
  std::map<FactKind, std::uint64_t> facts_;
  std::map<std::string, std::uint64_t> calls_;  // by lock, on all setups: one that waits for replicas needs some
  std::map<std::string_view, std::uint64_t> struck_;
  std::set<std::string_view> effective_;
};

int test(const std::vector<std::string>& arguments) {
  const std::uint64_t times = arguments.size() >= 3 ? std::strtoull(arguments[2].c_str(), nullptr, 10) : 0;
  if (times == 0 || arguments.size() > 4 || !fs::is_directory(arguments[1])) {
    fmt::print(stderr, "usage: random-faults SOURCE TIMES [NAME]\n");
    return 2;
  }
#ifdef LOCKSTEP_ADDRESS_SANITIZER
  __sanitizer_set_death_callback(say_how_to_repeat);
#endif
  failure_file = fs::absolute("random-faults-failure.json");
  const std::string command =
      fmt::format("{} {} {}", fs::absolute(arguments[0]).string(), fs::absolute(arguments[1]).string(), times);
  fs::current_path(arguments[1]);
  try {
    Test test(times);
    bool has_run = false;
    for (const Subject& subject : all_subjects(times > 1)) {
      if (arguments.size() == 4 && !subject.name.starts_with(arguments[3])) continue;
      repeat_command = fmt::format("{} '{}'", command, subject.name);
      test.exercise(subject);
      std::fflush(stdout);
      has_run = true;
    }
    repeat_command = command;
    if (!has_run) throw std::runtime_error("nothing has that name");
    if (arguments.size() == 3) test.conclude();
  } catch (const std::exception& error) {
    fmt::print(stderr, "{}\n", error.what());
    say_how_to_repeat();
    return 1;
  }
  return 0;
}

}  // namespace
}  // namespace lockstep

int main(int count, char** arguments) { return lockstep::test({arguments, arguments + count}); }
