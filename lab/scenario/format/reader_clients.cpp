// Clients and their steps; populations, which are many clients with the same steps.
#include <algorithm>
#include <iterator>
#include <set>

#include "lab/input/limits.hpp"
#include "lab/scenario/format/reader_parts.hpp"
#include "lab/scenario/format/step_search.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/units.hpp"

namespace lockstep::reading {
namespace {

/// What one client's steps speak of; its releases can only be judged when all its acquires are known.
struct Script {
  struct Use {
    JsonCursor at;
    std::string name;
  };
  std::set<std::string> acquired;
  std::set<std::string> read;
  std::vector<Use> locks_used;     // extend, release
  std::vector<Use> versions_used;  // write with if_version
  std::size_t steps = 0;
  bool complete = true;  // false: some steps could not be read
};

std::vector<Step> read_steps(const JsonCursor& at, Reading& reading, Script& script);

/// Can time pass in these steps? Requests take a round trip; work and sleep what they say.
bool takes_time(const std::vector<Step>& steps) {
  for (const Step& step : steps) {
    switch (step.kind) {
      case StepKind::work:
      case StepKind::sleep:
        if (step.duration.expected() > Duration(0)) return true;
        break;
      case StepKind::loop:
        if (takes_time(step.body)) return true;
        break;
      default:
        return true;
    }
  }
  return false;
}

void read_lock_use(const JsonCursor& at, Step& step, Script& script) {
  const auto name = at.text("the name of a lock");
  if (!name) return;
  step.name = *name;
  script.locks_used.push_back({at, *name});
}

/// The lock of a step, or each of an array.
std::vector<JsonCursor> locks_at(const JsonCursor& at) {
  if (!at.is_array()) return {at};
  std::vector<JsonCursor> locks = at.elements().value_or(std::vector<JsonCursor>());
  if (locks.empty()) at.expected("at least one lock");
  std::set<std::string> seen;
  for (const JsonCursor& lock : locks)
    if (lock.is_text() && !seen.insert(lock.value().get<std::string>()).second)
      lock.expected("each lock once", describe(lock.value()) + " again");
  return locks;
}

/// One step like `step` for each lock at `at`. Releases come in reverse order.
std::vector<Step> read_locks(const JsonCursor& at, const Step& step, Reading& reading, Script& script) {
  std::vector<Step> steps;
  for (const JsonCursor& lock : locks_at(at)) {
    Step& one = steps.emplace_back(step);
    if (step.kind == StepKind::acquire) {
      read_acquired_lock(lock, one, reading);
      if (!one.name.empty()) script.acquired.insert(one.name);
      one.joins_previous = steps.size() > 1;
    } else if (step.always) {
      one.name = lock.text("the name of a lock").value_or("");
      if (!one.name.empty() && !is_name(one.name)) lock.expected(std::string(a_name));
    } else {
      read_lock_use(lock, one, script);
    }
  }
  if (step.kind == StepKind::release) std::reverse(steps.begin(), steps.end());
  if (step.kind == StepKind::acquire && steps.size() > 1)
    reading.notes.insert("An acquire of several locks takes them one after the other, and not in one atomic request.");
  return steps;
}

/// Several if it names several locks, and none if it cannot be read.
std::vector<Step> read_step(const JsonCursor& at, Reading& reading, Script& script) {
  std::vector<std::string> kinds;
  for (const StepWord& word : step_words()) kinds.emplace_back(word.name);
  if (!at.is_object()) {
    at.expected("a step such as {\"acquire\": \"file\"}");
    return {};
  }
  const StepWord* word = nullptr;
  for (const StepWord& candidate : step_words()) {
    if (!at.value().contains(candidate.name)) continue;
    if (word != nullptr) {
      at.expected("one action per step",
                  "\"" + std::string(word->name) + "\" and \"" + std::string(candidate.name) + "\" in one step");
      return {};
    }
    word = &candidate;
  }
  if (word == nullptr) {
    const Json& json = at.value();
    const std::string first = json.empty() ? "" : json.begin().key();
    at.expected("a step (" + list_of(kinds) + ")", json.empty() ? "an empty object" : "one with " + quote(first),
                suggest(first, kinds).value_or(""));
    return {};
  }
  ObjectCursor object(at, word->object);
  const JsonCursor value = *object.take(word->name);
  Step step;
  step.kind = word->kind;
  switch (word->kind) {
    case StepKind::acquire:
      if (const auto refused = object.take("if_refused")) {
        step.if_refused = static_cast<IfRefused>(refused->word(names_of(if_refused_words())).value_or(0));
      }
      if (const auto within = object.take("within")) step.within = within->duration();
      if (const auto shared = object.take("shared")) step.shared = shared->boolean().value_or(false);
      break;
    case StepKind::work:
    case StepKind::sleep:
      step.duration = read_distribution(value, reading).value_or(Distribution::constant(1ns));
      break;
    case StepKind::read:
      step.name = resolve_register(value, reading).value_or("");
      script.read.insert(step.name);
      break;
    case StepKind::write:
      step.name = resolve_register(value, reading).value_or("");
      if (const auto number = object.take("value")) step.value = number->integer(INT64_MIN, INT64_MAX);
      if (const auto if_version = object.take("if_version")) {
        step.if_version = if_version->boolean().value_or(false);
        if (step.if_version) script.versions_used.push_back({*if_version, step.name});
      }
      break;
    case StepKind::take:
      step.name = resolve_register(value, reading).value_or("");
      if (const auto atomic = object.take("atomic")) step.atomic = atomic->boolean().value_or(false);
      if (const auto overwrite = object.take("overwrite")) {
        step.overwrite = overwrite->boolean().value_or(false);
        if (step.atomic && step.overwrite) overwrite->complain("contradicts \"atomic\", where the store decrements");
      }
      step.if_refused = IfRefused::go_on;
      if (const auto refused = object.take("if_refused"))
        step.if_refused = static_cast<IfRefused>(refused->word(names_of(if_refused_words())).value_or(0));
      break;
    case StepKind::raise_fence:
      step.name = resolve_store(value, reading).value_or("");
      break;
    case StepKind::extend:
      break;
    case StepKind::release:
      if (const auto always = object.take("always")) step.always = always->boolean().value_or(false);
      break;
    case StepKind::loop: {
      const std::size_t before = at.problems().count();
      step.body = read_steps(value, reading, script);
      if (const auto times = object.take("times")) step.times = times->natural(1, limits::loop_times);
      if (at.problems().count() == before && !takes_time(step.body)) {
        value.expected("a step that takes time (acquire, work, sleep, or a request to a store) in the loop",
                       "none: it would never end");
      }
      break;
    }
  }
  object.finish();
  if (step.kind == StepKind::acquire || step.kind == StepKind::extend || step.kind == StepKind::release)
    return read_locks(value, step, reading, script);
  return {std::move(step)};
}

std::vector<Step> read_steps(const JsonCursor& at, Reading& reading, Script& script) {
  const auto elements = at.elements("an array of steps");
  if (!elements) {
    script.complete = false;
    return {};
  }
  if (elements->empty()) at.expected("at least one step");
  std::vector<Step> steps;
  for (const JsonCursor& element : *elements) {
    std::vector<Step> read = read_step(element, reading, script);
    script.steps += read.size();
    script.complete = script.complete && !read.empty();
    std::move(read.begin(), read.end(), std::back_inserter(steps));
  }
  return steps;
}

/// The rules about one client's steps that need all of them.
void check_script(const Script& script, const std::string& who) {
  if (!script.complete) return;
  const std::vector<std::string> acquired(script.acquired.begin(), script.acquired.end());
  for (const Script::Use& use : script.locks_used) {
    if (script.acquired.find(use.name) != script.acquired.end()) continue;
    if (acquired.empty()) {
      use.at.expected("a lock that " + who + " acquires (it acquires none)");
    } else {
      use.at.expected("a lock that " + who + " acquires (" + list_of(acquired) + ")", quote(use.name),
                      suggest(use.name, acquired).value_or(""));
    }
  }
  for (const Script::Use& use : script.versions_used) {
    if (use.name.empty() || script.read.find(use.name) != script.read.end()) continue;
    use.at.complain("needs a version to compare with, but " + who + " never reads " + quote(use.name));
  }
}

/// What clients and populations have in common, without the steps.
void read_common(ObjectCursor& object, Reading& reading, ClientSpec& client) {
  read_settings(object, client_settings, &client, reading);
  check_times(object, client, reading);
}

std::vector<Step> short_form(ObjectCursor& object, Reading& reading, Script& script, bool is_once) {
  Step loop;
  loop.kind = StepKind::loop;
  const Step like{.kind = StepKind::acquire, .if_refused = is_once ? IfRefused::stop : IfRefused::next_round};
  const std::vector<Step> acquires = read_locks(*object.take("lock"), like, reading, script);
  const auto add = [&loop](StepKind kind, const std::string& name, const Distribution& duration) {
    Step step;
    step.kind = kind;
    step.name = name;
    step.duration = duration;
    loop.body.push_back(std::move(step));
  };
  if (const auto think = object.take("think")) {
    if (const auto duration = read_distribution(*think, reading)) add(StepKind::sleep, "", *duration);
  }
  loop.body.insert(loop.body.end(), acquires.begin(), acquires.end());
  std::optional<std::string> register_used;
  if (const auto at = object.take("read_modify_write")) {
    register_used = resolve_register(*at, reading);
  }
  if (const auto fence = object.take("raise_fence"); fence && fence->boolean().value_or(false)) {
    if (!object.has("read_modify_write")) fence->complain("needs \"read_modify_write\"");
    if (register_used) add(StepKind::raise_fence, *register_used, {});
  }
  if (register_used) add(StepKind::read, *register_used, {});
  if (const auto hold = object.take("hold")) {
    if (const auto duration = read_distribution(*hold, reading)) add(StepKind::work, "", *duration);
  }
  if (register_used) add(StepKind::write, *register_used, {});
  for (auto acquire = acquires.rbegin(); acquire != acquires.rend(); ++acquire) add(StepKind::release, acquire->name, {});
  script.steps = loop.body.size() + 1;
  return is_once ? loop.body : std::vector{loop};
}

void note_own_algorithm(const std::optional<JsonCursor>& at, std::size_t first, Reading& reading) {
  if (at) reading.own_algorithms.push_back({*at, first, reading.scenario.clients.size() - first});
}

bool count_clients(std::uint64_t more, std::size_t steps_each, const JsonCursor& at, Reading& reading) {
  if (reading.scenario.clients.size() + more > limits::clients) {
    at.expected("at most " + std::to_string(limits::clients) + " clients in total",
                std::to_string(reading.scenario.clients.size() + more));
    return false;
  }
  if (more * steps_each > limits::steps || reading.steps + more * steps_each > limits::steps) {
    at.expected("at most " + std::to_string(limits::steps) + " steps across all clients",
                std::to_string(reading.steps + more * steps_each));
    return false;
  }
  reading.steps += more * steps_each;
  return true;
}

void read_population(const JsonCursor& at, const std::optional<std::string>& key, Reading& reading) {
  ObjectCursor object(at, ObjectKind::population, "an object that describes clients");
  if (!object) return;
  std::optional<std::string> name = key;
  const auto name_at = object.take("name");
  if (key) {
    if (name_at) name_at->complain("contradicts the key, which already names the population");
    if (!is_name(*key)) {
      at.expected(std::string(a_name) + " for a population", quote(*key));
      return;
    }
  } else if (name_at) {
    name = name_at->new_name();
  } else {
    object.missing("name", "the prefix of the clients' names, such as \"buyer\"");
  }
  const PopulationSize size = read_population_size(object, reading);
  const std::optional<std::uint64_t>& count = size.count;
  ClientSpec client;
  read_common(object, reading, client);
  const auto own_algorithm = object.take("algorithm");
  Script script;
  const auto does = object.take("does");
  const std::vector<std::string> short_keys = {"lock", "think", "hold", "read_modify_write", "raise_fence"};
  const std::vector<std::string> present = object.present(short_keys);
  if (does && !present.empty()) {
    for (const std::string& short_key : present)
      object.take(short_key)->complain("contradicts \"does\": use either steps or the short form");
  }
  if (does) {
    client.does = read_steps(*does, reading, script);
    check_drawn_locks(*does, client.does);
    if (size.is_endless && is_endless(client.does))
      does->expected("steps that end, since each arrival runs them", "a loop without \"times\"");
  } else if (object.has("lock")) {
    client.does = short_form(object, reading, script, size.is_endless || object.has("rate"));
    check_drawn_locks(*object.take("lock"), client.does);
  } else {
    for (const std::string& short_key : present) object.take(short_key);
    object.missing(present.empty() ? "does" : "lock",
                   present.empty() ? "\"does\" or \"lock\"" : "the lock that they acquire");
  }
  object.finish();
  if (!name) return;
  check_script(script, *name);
  if (reading.processes.find(*name) != reading.processes.end() ||
      reading.populations.find(*name) != reading.populations.end() ||
      reading.sites.find(*name) != reading.sites.end()) {
    at.expected("a unique population name", quote(*name) + ", which is taken");
    return;
  }
  std::vector<std::string>& members = reading.populations[*name];
  if (!count || !count_clients(*count, script.steps, at, reading)) return;
  if (size.interarrival) {
    reading.scenario.arrivals.push_back({.population = *name,
                                         .first = reading.scenario.clients.size(),
                                         .count = static_cast<std::size_t>(*count),
                                         .between = *size.interarrival,
                                         .is_endless = size.is_endless});
  }
  const std::size_t first = reading.scenario.clients.size();
  for (std::uint64_t i = 1; i <= *count; ++i) {
    client.name = *name + '-' + std::to_string(i);
    if (!declare(client.name, Role::client, client.site, at, reading)) continue;
    members.push_back(client.name);
    reading.scenario.clients.push_back(client);
  }
  note_own_algorithm(own_algorithm, first, reading);
  note_tasks(at, first, reading);
}

}  // namespace

void check_times(ObjectCursor& object, const ClientSpec& client, const Reading& reading) {
  if (client.starts.smallest() >= reading.scenario.duration)
    object.take("starts")->expected("a time before the end of the run (" + format_duration(reading.scenario.duration) +
                                    ")");
  if (client.reconnect.expected() <= Duration(0)) object.take("reconnect")->expected("a duration longer than zero");
}

void read_clients(ObjectCursor& root, Reading& reading) {
  const auto at = root.take("clients");
  if (!at) return;
  const auto members = at->members("an object of clients by name");
  if (!members) return;
  for (const JsonCursor::Member& member : *members) {
    ClientSpec client;
    client.name = member.key;
    if (!is_name(member.key)) {
      member.value.expected(std::string(a_name) + " for a client", quote(member.key));
      continue;
    }
    Script script;
    ObjectCursor object(member.value, ObjectKind::client, "an object that describes a client");
    if (object) {
      read_common(object, reading, client);
      if (const auto does = object.take("does")) {
        client.does = read_steps(*does, reading, script);
        check_drawn_locks(*does, client.does);
      } else {
        object.missing("does", "the steps of the client");
      }
      check_script(script, client.name);
      if (!count_clients(1, script.steps, member.value, reading)) return;
    }
    if (declare(client.name, Role::client, client.site, member.value, reading)) {
      reading.scenario.clients.push_back(std::move(client));
      if (object) note_own_algorithm(object.take("algorithm"), reading.scenario.clients.size() - 1, reading);
      note_tasks(member.value, reading.scenario.clients.size() - 1, reading);
    }
  }
}

void read_populations(ObjectCursor& root, Reading& reading) {
  if (const auto at = root.take("populations")) {
    if (at->is_array()) {
      const auto elements = at->elements();
      for (const JsonCursor& element : *elements) read_population(element, std::nullopt, reading);
    } else if (const auto members =
                   at->members("an array of populations, or an object of populations by name")) {
      for (const JsonCursor::Member& member : *members) read_population(member.value, member.key, reading);
    }
  }
  const auto is_empty = [&root](const char* key) {
    const Json& json = root.at().value();
    return !json.contains(key) || (json.at(key).is_structured() && json.at(key).empty());
  };
  if (is_empty("clients") && is_empty("populations") && is_empty("jobs")) {
    root.missing("clients", "at least one client, here or in /populations, or workers in /jobs");
  }
}

}  // namespace lockstep::reading
