#include "sim/check/conclusion.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <tuple>

#include "sim/check/lost_update.hpp"
#include "sim/check/words.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep {
namespace {

using Counts = std::array<std::size_t, check_count>;

/// Without the jobs that were skipped, which is what their lock is there for.
Counts count(std::span<const Violation> violations) {
  Counts counts{};
  for (const Violation& violation : violations)
    if (violation.which != ViolationCase::skipped) ++counts[static_cast<std::size_t>(violation.check)];
  return counts;
}

/// "12 jobs ran too often and 1 never ran"; empty when each ran once.
std::string what_became_of_jobs(const Counts& counts) {
  const std::size_t again = counts[static_cast<std::size_t>(Check::ran_twice)];
  const std::size_t never = counts[static_cast<std::size_t>(Check::never_ran)];
  const auto jobs = [](std::size_t count) { return count == 1 ? std::string("A job") : fmt::format("{} jobs", count); };
  if (again == 0) return never == 0 ? "" : jobs(never) + " never ran";
  return jobs(again) + " ran too often" + (never == 0 ? "" : fmt::format(" and {} never ran", never));
}

/// Whether the lock that had too many inside is a semaphore: all who asked for it might have shared it.
bool has_permits(const Trace& trace, std::span<const Violation> violations) {
  const auto broken = std::find_if(violations.begin(), violations.end(),
                                   [](const Violation& one) { return one.check == Check::mutual_exclusion; });
  return broken != violations.end() &&
         std::none_of(trace.facts().begin(), trace.facts().end(), [&](const Fact& fact) {
           return fact.kind == FactKind::acquire_started && fact.resource == broken->resource && fact.value == 0;
         });
}

/// What broke first in a reader's mind, as the beginning of a sentence.
std::string what_happened(const Trace& trace, std::span<const Violation> violations) {
  const Counts counts = count(violations);
  struct Words {
    Check check;
    std::string_view once, often;
  };
  const bool overlap_is_worst = counts[static_cast<std::size_t>(Check::mutual_exclusion)] > 0 &&
                                counts[static_cast<std::size_t>(Check::ran_twice)] == 0;
  if (const std::string jobs = what_became_of_jobs(counts); !jobs.empty() && !overlap_is_worst) return jobs;
  const bool too_many = has_permits(trace, violations);
  const Words words[] = {
      {Check::mutual_exclusion, too_many ? "Too many at once" : "Two at once",
       too_many ? "Too many at once, {} times" : "Two at once, {} times"},
      {Check::lease_overlap, "Two leases at once", "Two leases at once, {} times"},
      {Check::stuck_lock, "Nobody got the lock although nobody had it", "{} times nobody got a lock that nobody had"},
      {Check::deadlock, "Clients waited for what only they could give back",
       "{} times clients waited for what only they could give back"},
      {Check::starvation, "Somebody waited too long", "{} waits were too long"},
      {Check::foreign_release, "Somebody touched another one's lock", "{} times somebody touched another one's lock"},
      {Check::token_order, "A fencing token went back", "{} fencing tokens went back"},
  };
  for (const Words& one : words) {
    const std::size_t times = counts[static_cast<std::size_t>(one.check)];
    if (times == 1) return std::string(one.once);
    if (times > 1) return fmt::format(fmt::runtime(one.often), times);
  }
  if (counts == Counts{})
    return fmt::format("No jobs overlapped: {} skipped while an earlier job held the lock",
                       violations.size() == 1 ? "1 was" : fmt::format("{} were", violations.size()));
  // A check without words of its own here is told by its title.
  const Check first = violations.front().check;
  const std::size_t times = counts[static_cast<std::size_t>(first)];
  return fmt::format("Something broke ({}{})", title_of(first), times == 1 ? "" : fmt::format(", {} times", times));
}

/// "an update was lost and a late write was accepted".
std::string what_was_lost(const Counts& counts) {
  struct Words {
    Check check;
    std::string_view once, often;
  };
  constexpr Words words[] = {{Check::lost_update, "an update was lost", "{} updates were lost"},
                             {Check::stale_write, "a late write was accepted", "{} late writes were accepted"},
                             {Check::oversold, "more was taken than there was",
                              "more was taken than there was, {} times"}};
  std::vector<std::string> said;
  for (const Words& one : words) {
    const std::size_t times = counts[static_cast<std::size_t>(one.check)];
    if (times > 0) said.push_back(times == 1 ? std::string(one.once) : fmt::format(fmt::runtime(one.often), times));
  }
  std::string text;
  for (std::size_t i = 0; i < said.size(); ++i) text += (i == 0 ? "" : i + 1 == said.size() ? " and " : ", ") + said[i];
  return text;
}

/// What the protected store was asked for, and what it refused because it came too late: for its fencing token, or
/// because the transaction that it belonged to was over.
struct StoreUse {
  bool any = false;
  std::size_t refused = 0;
  bool writes = false;  ///< some of what it refused were writes, and not just tokens shown in advance
  std::vector<ProcessId> whose;
};

StoreUse store_use(const Trace& trace) {
  StoreUse use;
  for (const Fact& fact : trace.facts()) {
    if (fact.kind == FactKind::store_read || fact.kind == FactKind::store_written) use.any = true;
    if (fact.kind != FactKind::store_rejected) continue;
    if (store::op::tested.has(fact.operation)) continue;  // refused for the value that was found
    ++use.refused;
    use.writes = use.writes || fact.operation != store::op::raise_fence;
    if (std::find(use.whose.begin(), use.whose.end(), fact.peer) == use.whose.end()) use.whose.push_back(fact.peer);
  }
  return use;
}

/// "alice abandoned its work"; empty when no holder did.
std::string abandoned_work_in(const Trace& trace) {
  std::set<ProcessId> clients;
  for (const Fact& fact : trace.facts())
    if (fact.kind == FactKind::lease_abandoned) clients.insert(fact.process);
  if (clients.empty()) return "";
  return fmt::format("{} abandoned {} work", names_of(trace, std::vector(clients.begin(), clients.end())),
                     clients.size() == 1 ? "its" : "their");
}

/// "the store refused alice's late write"; empty when it refused nothing.
std::string refusals_in(const Trace& trace, const StoreUse& use) {
  if (use.refused == 0) return "";
  const std::string_view what = use.writes ? "late write" : "old token";
  if (use.refused == 1) return fmt::format("the store refused {}'s {}", trace.name_of(use.whose.front()), what);
  return fmt::format("the store refused {} {}s of {}", use.refused, what, names_of(trace, use.whose));
}

}  // namespace

bool is_about_data(Check check) {
  return check == Check::stale_write || check == Check::lost_update || check == Check::oversold;
}

Harm harm_of(std::span<const Violation> violations) {
  if (violations.empty()) return Harm::none;
  const bool data = std::any_of(violations.begin(), violations.end(),
                                [](const Violation& violation) { return is_about_data(violation.check); });
  return data ? Harm::data : Harm::blemish;
}

std::string conclusion_of(const Trace& trace, std::span<const Violation> violations) {
  Counts counts = count(violations);
  if (std::size_t& lost = counts[static_cast<std::size_t>(Check::lost_update)]; lost > 0)
    lost = static_cast<std::size_t>(std::max<std::int64_t>(count_lost_updates(trace), 1));
  const StoreUse use = store_use(trace);
  const std::string refused = refusals_in(trace, use);
  switch (harm_of(violations)) {
    case Harm::none:
      if (const std::string abandoned = abandoned_work_in(trace); !abandoned.empty())
        return fmt::format("Nothing was broken, but {}{}.", abandoned, refused.empty() ? "" : ", and " + refused);
      return refused.empty() ? "Nothing was broken." : fmt::format("Nothing was broken: {}.", refused);
    case Harm::data: {
      const std::string jobs = what_became_of_jobs(counts);
      return fmt::format("{} data suffered: {}.", jobs.empty() ? "The" : jobs + ", and the", what_was_lost(counts));
    }
    case Harm::blemish:
      break;
  }
  if (!refused.empty()) return fmt::format("{}, and nothing was lost: {}.", what_happened(trace, violations), refused);
  return what_happened(trace, violations) + (use.any ? ", and nothing was lost." : ".");
}

std::string_view harm_done_at(std::size_t fact, std::span<const Violation> violations) {
  std::string_view words;
  for (const Violation& violation : violations) {
    if (violation.fact != fact) continue;
    if (violation.check == Check::stale_write) return "too late";
    if (violation.check == Check::lost_update) words = "an update lost";
    if (violation.check == Check::oversold) words = "below zero";
  }
  return words;
}

std::vector<Repeated> told_once(std::span<const Violation> violations) {
  // A job may have a lock of its own: what befell many of them is told as one thing, whichever workers it was.
  std::set<Resource> locks_of_jobs;
  for (const Violation& violation : violations)
    if (violation.check == Check::ran_twice || violation.check == Check::never_ran)
      locks_of_jobs.insert(violation.resource);
  std::map<std::tuple<Check, ViolationCase, Resource, std::vector<ProcessId>>, std::size_t> place_of;
  std::vector<Repeated> told;
  for (std::size_t i = 0; i < violations.size(); ++i) {
    const Violation& violation = violations[i];
    const bool is_of_jobs = locks_of_jobs.count(violation.resource) != 0;
    const auto [place, is_new] = place_of.try_emplace(
        {violation.check, violation.which, is_of_jobs ? Resource() : violation.resource,
         is_of_jobs ? std::vector<ProcessId>() : violation.clients},
        told.size());
    if (is_new) {
      told.push_back({.first = i, .last = violation.at});
    } else {
      ++told[place->second].times;
      told[place->second].last = violation.at;
    }
  }
  return told;
}

std::string words_of(const Repeated& repeated) {
  if (repeated.times == 1) return "";
  return fmt::format(" ({} times, the last at {})", repeated.times, words_of(repeated.last));
}

}  // namespace lockstep
