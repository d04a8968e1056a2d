#include "lab/sweep/report/journal_upgrade.hpp"

#include "lab/sweep/engine/plan.hpp"
#include "sim/check/client_crash.hpp"

namespace lockstep {
namespace {

bool is_tally_of_2f03d8b(const Json& tally) { return !tally.contains("numbers"); }

Json released_check_names(const Json& tally) {
  Json names = {"lease_overlap",   "mutual_exclusion", "stale_write", "lost_update", "oversold",
                "foreign_release", "token_order",      "stuck_lock",  "starvation",  "deadlock"};
  if (is_tally_of_2f03d8b(tally)) {
    names.push_back("any");
  } else {
    for (const char* name : {"ran_twice", "never_ran", "raft_safety", "any", "data"}) names.push_back(name);
  }
  return names;
}

}  // namespace

Json stored_check_names(const std::array<bool, check_slots>& unrecorded) {
  Json names = Json::array();
  for (std::size_t check = 0; check < hits_in_use(); ++check)
    names.push_back(unrecorded[check] ? Json() : Json(hit_name(check)));
  return names;
}

CheckNumbers stored_check_numbers(const Json& head, const Json& tally) {
  CheckNumbers numbers;
  for (const Json& name : head.value("checks", released_check_names(tally))) {
    // `merge` reads the journals of a real library without --lock-command.
    if (name == client_crash_check && !hit_named(std::string(client_crash_check))) add_client_crash_check();
    numbers.push_back(name.is_string() ? hit_named(name.get<std::string>()) : std::nullopt);
  }
  return numbers;
}

void upgrade_tally(Json& tally, const CheckNumbers& numbers) {
  if (!tally.contains("checks") || !tally["checks"].is_array()) return;
  for (Json& entry : tally["checks"]) {
    if (!entry.is_array() || entry.empty() || !entry[0].is_number_unsigned()) continue;
    const auto stored = entry[0].get<std::size_t>();
    entry[0] = stored < numbers.size() && numbers[stored] ? Json(*numbers[stored]) : Json();
  }
  if (!is_tally_of_2f03d8b(tally)) return;
  // Equal digests imply equal outcomes, so the digest never makes two points look alike that are not.
  tally.update(
      {{"jobs", 0U}, {"wanted_ns", "0"}, {"numbers", Json::array()}, {"outcomes", tally.value("digest", Json())}});
}

}  // namespace lockstep
