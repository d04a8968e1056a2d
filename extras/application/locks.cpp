#include "extras/application/locks.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/services/redis/argv/glob.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

struct Holding {
  const Step* acquire = nullptr;  ///< nullptr: no process has the key
  bool expires = false;
  std::set<std::size_t> contenders;  ///< have asked for it since they last deleted it

  bool is_of(std::size_t process) const { return acquire != nullptr && acquire->process == process; }
  void follow(const Step& step, const Access& access) {
    if (access.claims) contenders.insert(step.process);
    if (access.claims && !access.existed) acquire = &step;
    if (access.existed && !access.exists) contenders.erase(step.process);
    if (!access.exists) acquire = nullptr;
    expires = access.deadline != never;
  }
};

template <class Use>
void for_each_step(const Test& test, const RunRecord& run, Use use) {
  for (const std::size_t index : run.order)
    if (const Step& step = run.steps[index]; step.at <= run.end && step.process != test.processes.size()) use(step);
}

}  // namespace

SeenLocks locks_in(const Test& test, const RunRecord& plain) {
  std::map<std::string, Holding> holdings;
  SeenLocks locks;
  std::set<std::string> deleted, renewed, shared;
  for_each_step(test, plain, [&](const Step& step) {
    for (const Access& access : step.accesses) {
      if (!access.claims && !holdings.contains(access.key)) continue;
      Holding& holding = holdings[access.key];
      if (access.writes && holding.acquire != nullptr) {
        const bool is_own = holding.is_of(step.process);
        if (!access.exists && holding.contenders.contains(step.process)) deleted.insert(access.key);
        if (access.exists && is_own && holding.expires && !access.changes_value) renewed.insert(access.key);
        if (access.exists && !is_own && access.changes_value) shared.insert(access.key);
      }
      if (access.deadline != never && access.deadline_before == never)
        locks[access.key].ttl = (access.deadline - step.at - 1us) / 1ms * 1ms;
      locks[access.key];
      holding.follow(step, access);
    }
    if (step.kind == Step::Kind::exit)
      for (const auto& [key, holding] : holdings)
        if (holding.is_of(step.process)) locks[key].is_released = false;
  });
  for (auto& [key, lock] : locks) lock.is_released &= deleted.contains(key);
  std::erase_if(locks, [&](const auto& entry) {
    const std::string& key = entry.first;
    return shared.contains(key) || (!deleted.contains(key) && !renewed.contains(key)) ||
           std::any_of(test.ignored_locks.begin(), test.ignored_locks.end(),
                       [&](const std::string& pattern) { return redis::matches(pattern, key); });
  });
  return locks;
}

std::optional<Failure> broken_obligation(const Test& test, const SeenLocks& locks, const RunRecord& run) {
  std::optional<Failure> first;
  const auto breach = [&](std::string_view obligation, const std::string& key, const Step& step,
                          std::string_view what) {
    if (!first)
      first = {Failure::Kind::obligation, step.process,
               fmt::format("The lock {} breaks the obligation `{}`: {} {}", abbreviated(key, 60), obligation,
                           test.processes[step.process].name, what),
               step.place};
  };
  std::map<std::string, Holding> holdings;
  std::map<std::size_t, Duration> crashes, exits;
  std::set<std::size_t> excused;  // may have found it too late to release, or have tried in vain
  const auto is_after = [](const std::map<std::size_t, Duration>& times, const Step& acquire) {
    return times.contains(acquire.process) && times.at(acquire.process) > acquire.sent;
  };
  for_each_step(test, run, [&](const Step& step) {
    if (step.kind == Step::Kind::exit) exits[step.process] = step.at;
    if (step.kind == Step::Kind::fault && step.name == name_of(Fault::Kind::crash)) crashes[step.process] = step.at;
    if (step.kind == Step::Kind::fault && step.name != name_of(Fault::Kind::failed_effect))
      excused.insert(step.process);
    for (const Access& access : step.accesses) {
      if (!locks.contains(access.key)) continue;
      Holding& holding = holdings[access.key];
      if (step.is_request() && access.writes && holding.acquire != nullptr && !holding.is_of(step.process) &&
          (access.claims || holding.contenders.contains(step.process)) && !is_after(crashes, *holding.acquire) &&
          !is_after(exits, *holding.acquire))
        breach("ownership", access.key, step,
               fmt::format("{} the key that {} held",
                           !access.exists         ? "deleted"
                           : access.changes_value ? "overwrote"
                                                  : "renewed",
                           test.processes[holding.acquire->process].name));
      holding.follow(step, access);
    }
  });
  for (const auto& [key, holding] : holdings) {
    if (holding.acquire == nullptr) continue;
    if (!holding.expires && is_after(crashes, *holding.acquire))
      breach("expiry", key, *holding.acquire, "crashed and left its key without a TTL");
    if (locks.at(key).is_released && is_after(exits, *holding.acquire) && !excused.contains(holding.acquire->process))
      breach("release", key, *holding.acquire, "ended without releasing it");
  }
  return first;
}

}  // namespace lockstep::application
