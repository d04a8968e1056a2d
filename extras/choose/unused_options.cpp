#include "extras/choose/unused_options.hpp"

#include <fmt/format.h>

#include "extras/choose/option.hpp"
#include "extras/choose/quantities.hpp"

namespace lockstep::choose {

std::vector<Problem> unused_options(const JobSystem& asked, const JobSystem& system) {
  const Option option = options_for(system, false).front();
  const Algorithm& lock = algorithm_of(option);
  std::vector<Problem> unused;
  const auto note = [&](const char* key, bool is_unused, const std::string& why) {
    if (is_unused && asked.is_given(key)) unused.push_back({std::string("/") + key, "", "is not used: " + why, ""});
  };
  if (!lock.uses("ttl") && asked.is_given("ttl") && asked.ttl != LockOptions::no_ttl)
    unused.push_back({"/ttl", "", fmt::format("applies only to the other locks: {} has no TTL", lock.name), ""});
  note("ttl", lock.uses("ttl") && asked.ttl != system.ttl,
       can_set_ttl(option) ? fmt::format("{} does not accept {}; the nearest TTL is {}", title_of(option),
                                         setting_words(asked.ttl), setting_words(system.ttl))
                           : fmt::format("{} has no such setting", title_of(option)));
  const std::optional<Duration> period = renewal_period(option);
  note("renew", asked.renew ? asked.renew != period : is_renewed(option),
       !is_renewed(option)
           ? fmt::format("{} has no renewal", title_of(option))
           : fmt::format("{} renews itself{}", title_of(option), period ? " every " + about(*period) : ""));
  note("servers", option.setup->servers != system.servers,
       fmt::format("{} is simulated on {}", lock.name, option.setup->text));
  note("pooled", system.pooled && lock.service != "sql", "only SQL connections are pooled");
  note("durable", !system.durable && option.setup->keeps_data, "these servers always keep their data");
  note("fencing", system.fencing && (!option.can_fence || terms_of(option).hides_token),
       fmt::format("{} offers no fencing token", lock.name));
  const bool always_stops = lock.loss_signal == LossSignal::callback;
  const bool could_watch = lock.loss_signal == LossSignal::watchable && (is_renewed(option) || can_renew(option));
  note("watch", system.watch && !always_stops && !could_watch,
       fmt::format("{} does not signal a lost lock", lock.name));
  note("watch", !system.watch && always_stops, fmt::format("{} always stops a holder that loses the lock", lock.name));
  for (const char* key : {"skew", "hold_at_least", "phase"})
    note(key, system.shape != Workload::scheduled, "it is for scheduled jobs");
  note("skew", system.shape == Workload::scheduled && terms_of(option).fires_once,
       fmt::format("{} records each firing, so a late host does not repeat it", title_of(option)));
  note("skew", system.is_out_of_phase(), "the hosts do not go by their clocks");
  note("phase", system.shape == Workload::scheduled && asked.phase != system.phase,
       fmt::format("{} fires each trigger once for all hosts", title_of(option)));
  note("waits",
       !can_wait(system, option) &&
           (system.shape == Workload::scheduled ? asked.waits > 0s : !system.is_given("settings")),
       system.shape == Workload::scheduled ? fmt::format("{} skips a run whose lock is held", title_of(option))
                                           : "it is for scheduled jobs");
  note("hold_at_least", system.once_per_tick && asked.hold_at_least > 0s, "it is taken for onOneServer");
  note("once_per_tick", asked.once_per_tick && !system.once_per_tick, "it is for Laravel's scheduler");
  note("may_overlap", asked.may_overlap && !system.may_overlap, "it is for Laravel's scheduler");
  note("hosts", system.hosts == 1 && system.shape != Workload::scheduled, "a second worker on that host is assumed");
  note("renew_deadline", !option.deadline, fmt::format("{} has no such setting", title_of(option)));
  note("idle_timeout", asked.idle_timeout && !option.expires_when_idle,
       "it is for a lock that belongs to an SQL session");
  note("recovers", terms_of(option).setting(LibrarySetting::Means::recovers) == nullptr, "it is for Quartz");
  note("seen", system.symptom == Symptom::none, "it needs a symptom");
  note("polls", terms_of(option).grace > 0s, "rivals look at each check-in");
  note("jobs", system.shape == Workload::leader, "a leader works all month");
  note("outage", system.shape != Workload::leader, "it is for a leader election");
  note("pause", system.pauses == never_happens, "there are no pauses");
  note("downtime", system.crashes == never_happens, "no server crashes");
  note("partition", system.partitions == never_happens, "there are no partitions");
  return unused;
}

bool must_refuse(const JobSystem& system, const Problem& unused) {
  if (unused.found.starts_with(rejected)) return true;
  if (unused.pointer == "/renew") return system.refuses_renewal;
  return unused.pointer == "/settings" || unused.pointer == "/pooled" || unused.pointer == "/outage";
}

}  // namespace lockstep::choose
