// goal_sentences(): the rules of grade.cpp, objection.cpp, lua_rules.cpp and variants.cpp, told to the student.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "lab/analysis/applicable_checks.hpp"
#include "lab/scenario/format/number_bound.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/search/explore/menu.hpp"
#include "lab/teach/exercise/changes.hpp"
#include "lab/teach/exercise/duties.hpp"
#include "lab/teach/grade/contract_rules.hpp"
#include "lab/teach/grade/grade.hpp"
#include "lab/teach/grade/plain_words.hpp"
#include "lab/teach/grade/variants.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::grading {
namespace {

struct Ruling {
  std::string never, sometimes;
};

Ruling ruling_on(Check check, const Bounds& bounds) {
  const std::string stuck = about(bounds.stuck_lock), starved = about(bounds.starvation);
  const std::map<Check, Ruling> rulings = {
      {Check::lease_overlap, {"no two leases are valid at the same time", "two leases are valid at the same time"}},
      {Check::mutual_exclusion,
       {"no two clients are in the critical section at once", "two clients are in the critical section at once"}},
      {Check::stale_write,
       {"the store accepts no write from a client after another has taken over the lock",
        "the store accepts a write from a client after another has taken over the lock"}},
      {Check::lost_update, {"no update is lost", "an update is lost"}},
      {Check::oversold, {"no counter in the store goes below zero", "a counter in the store goes below zero"}},
      {Check::foreign_release,
       {"no client deletes or renews another's lock", "a client deletes or renews another's lock"}},
      {Check::token_order,
       {"every grant has a higher fencing token than all before it",
        "a grant's fencing token is not higher than an earlier one"}},
      {Check::stuck_lock,
       {"a lock that nobody holds can be acquired within " + stuck,
        "a lock that nobody holds cannot be acquired for more than " + stuck}},
      {Check::starvation,
       {fmt::format("no client waits more than {} while others have the lock", starved),
        fmt::format("a client waits more than {} while others have the lock", starved)}},
      {Check::deadlock, {"there is no deadlock", "there is a deadlock"}},
      {Check::ran_twice, {"no job runs twice", "a job runs twice"}},
      {Check::never_ran, {"every job is completed", "a job is never completed"}},
      {Check::raft_safety,
       {"the servers agree on their leader and their log", "the servers disagree about their leader or their log"}}};
  const auto found = rulings.find(check);
  if (found != rulings.end()) return found->second;
  return {fmt::format("the rule against \"{}\" holds", title_of(check)),
          fmt::format("the rule against \"{}\" is broken", title_of(check))};
}

std::string plain_number(const NumberExpectation& bound, const Scenario& scenario) {
  constexpr std::string_view violations = "violations.";
  const bool is_none = holds(bound, 0) && !holds(bound, 1) && !holds(bound, 2);
  if (bound.metric == "holders_max" && holds(bound, 1) && !holds(bound, 2) && !holds(bound, 3))
    return ruling_on(Check::mutual_exclusion, scenario.bounds).never;
  if (bound.metric == "late_releases" && is_none) return "every lease lasts until its release";
  if (bound.metric.starts_with(violations) && is_none)
    if (const std::optional<Check> check = check_named(bound.metric.substr(violations.size())))
      return ruling_on(*check, scenario.bounds).never;
  return fmt::format("{} is {}", plain_metric(bound.metric), plain_bound(bound, scenario));
}

void add_goal(const Exercise& exercise, std::vector<std::string>& phrases) {
  const Scenario& scenario = exercise.scenario;
  if (!exercise.any_of.empty())
    phrases.emplace_back(
        exercise.any_of.size() == check_numbers().size()
            ? "something goes wrong: for example two holders at once, a lost update or an endless wait"
            : "the data is corrupted: an update is lost, a stale write accepted or the stock oversold");
  for (const Check check : exercise.goal.sometimes) phrases.push_back(ruling_on(check, scenario.bounds).sometimes);
  for (const Check check : exercise.goal.never)
    if (exercise.is_goal_stated || is_applicable(check, scenario) ||
        (exercise.answer && is_applicable(check, exercise.answer->scenario)))
      phrases.push_back(ruling_on(check, scenario.bounds).never);
  for (const NumberExpectation& bound : exercise.goal.numbers)
    if (const std::string phrase = plain_number(bound, scenario);
        std::count(phrases.begin(), phrases.end(), phrase) == 0)
      phrases.push_back("in the run as given, " + phrase);
}

void add_duties(const Exercise& exercise, std::vector<std::string>& phrases) {
  const auto may_change_below = [&exercise](std::string_view key) {
    return std::any_of(exercise.may_change.begin(), exercise.may_change.end(),
                       [key](const std::string& pointer) { return pointer.starts_with(key); });
  };
  if (has_client_to_finish(exercise)) {
    const std::vector<std::string>& excused = exercise.excused;
    phrases.push_back(fmt::format("every client that does not crash finishes its work within {}{}",
                                  about(exercise.time_limit),
                                  excused.empty()      ? ""
                                  : excused.size() > 3 ? ", except those that cannot"
                                                       : ", except " + in_a_row(excused)));
  } else {
    phrases.emplace_back("the lock is still granted");
  }
  if (may_change_below("/clients") || may_change_below("/populations"))
    phrases.emplace_back("every client keeps its locks, its work and its writes");
  if (may_change_below("/faults"))
    for (std::size_t i = 0; i < exercise.scenario.faults.size(); ++i)
      if (!may_be_removed(exercise, i) && exercise.faults_min > 0 && exercise.idle_faults_max == 0)
        phrases.push_back(fault_noun(exercise.scenario.faults[i]) + " still happens while clients are at work");
  if (!has_lua_lock(exercise.scenario)) return;
  phrases.emplace_back("a release frees the lock at once");
  phrases.emplace_back("a lease never claims to be valid after its key has expired");
  if (std::count(phrases.begin(), phrases.end(), "in the run as given, every lease lasts until its release") == 0 ||
      !exercise.scenario.faults.empty())
    phrases.emplace_back("without a fault, every lease lasts until its release");
}

std::string plain_item(const explore::MenuItem& item) {
  const std::map<std::string_view, std::string> nouns = {{"step_clock", "clock jump"},
                                                         {"drift", "clock drift"},
                                                         {"slow", "slowdown"},
                                                         {"suspend", "suspension"},
                                                         {"loss", "message loss"},
                                                         {"stall", "network stall"},
                                                         {"order", "reordering of simultaneous events"}};
  const auto noun = nouns.find(item.name);
  std::string text = "a " + (noun == nouns.end() ? std::string(item.name) : noun->second);
  std::replace(text.begin(), text.end(), '_', ' ');
  std::vector<std::string> targets;
  for (const std::string& name : item.targets)
    targets.push_back(name == "clients" ? "a client" : name == "servers" ? "a server" : name);
  if (!targets.empty()) text += " of " + in_a_row(targets, "or");
  if (item.bound == explore::unbounded)
    return item.kind == FaultKind::stop ? text + (targets.empty() ? " of up to 900 h" : " for up to 900 h") : text;
  if (item.magnitude == explore::Magnitude::ppm)
    return fmt::format("{} of up to {} %", text, static_cast<double>(item.bound) / 1e4);
  if (item.magnitude == explore::Magnitude::factor) return fmt::format("{} of up to {} times", text, item.bound);
  return fmt::format("{} {} up to {}", text, targets.empty() ? "of" : "for", about(Duration(item.bound)));
}

void add_search(const Exercise& exercise, const GradeOptions& options, std::vector<std::string>& phrases) {
  const bool has_faults = !exercise.scenario.faults.empty();
  const Reach calm = reach_of(exercise, false, options);
  const bool is_retimed = (has_faults ? reach_of(exercise, true, options) : calm) == Reach::timing;
  constexpr std::string_view any_timing = "whenever the clients start and if messages take a little longer";
  phrases.push_back(is_retimed ? fmt::format("the rules must also hold {}", any_timing)
                               : "the rules are tested only with the given start times and network delays");
  if (has_faults && calm != Reach::none)
    phrases.push_back(fmt::format("they must also hold without the exercise's own fault{}{}",
                                  exercise.scenario.faults.size() > 1 ? "s" : "",
                                  is_retimed == (calm == Reach::timing) ? ""
                                  : is_retimed                          ? ", at the given timing"
                                                                        : fmt::format(", then {}", any_timing)));
  if (exercise.fault_model.empty()) return;
  std::vector<std::string> checked_before, items;
  const explore::Menu menu = explore::parse_menu(exercise.fault_model, checked_before);
  for (const explore::MenuItem& item : menu) items.push_back(plain_item(item));
  const bool strikes_all = std::all_of(menu.begin(), menu.end(), [](const auto& item) { return item.targets.empty(); });
  phrases.push_back(fmt::format("they must also hold with {} {}fault{} at any point{}: {}",
                                exercise.max_faults == 1 ? "one" : "two", has_faults ? "more " : "",
                                exercise.max_faults == 1 ? "" : "s", strikes_all ? ", in a client or a server" : "",
                                in_a_row(items, "or")));
}

}  // namespace

std::vector<std::string> goal_sentences(const Exercise& exercise, const GradeOptions& options) {
  std::vector<std::string> phrases, allowed;
  add_goal(exercise, phrases);
  if (exercise.is_fix) {
    add_duties(exercise, phrases);
    add_search(exercise, options, phrases);
  }
  if (!exercise.is_fix && !exercise.fault_model.empty())
    phrases.push_back("you may add only these faults: " + exercise.fault_model);
  for (const std::string& pointer : exercise.may_change)
    if (std::string name = plain_setting(pointer, exercise.scenario);
        std::count(allowed.begin(), allowed.end(), name) == 0)
      allowed.push_back(std::move(name));
  phrases.push_back("you may change " + (allowed.empty() ? "nothing" : "only " + in_a_row(allowed)));
  for (std::string& phrase : phrases) phrase = sentence_of(std::move(phrase));
  return phrases;
}

}  // namespace lockstep::grading
