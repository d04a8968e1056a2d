#include "sim/study/choose/unused_options.hpp"

#include <fmt/format.h>

#include "sim/study/choose/option.hpp"
#include "sim/study/choose/quantities.hpp"

namespace lockstep::choose {

std::vector<Problem> unused_options(const JobSystem& asked, const JobSystem& system) {
  const Option option = options_for(system, false).front();
  const Algorithm& lock = algorithm_of(option);
  std::vector<Problem> unused;
  const auto note = [&](const char* key, bool is_unused, const std::string& why) {
    if (is_unused && asked.is_given(key)) unused.push_back({std::string("/") + key, "", "is not used: " + why, ""});
  };
  if (!has_ttl(option) && asked.is_given("ttl"))
    unused.push_back({"/ttl", "", fmt::format("applies only to the other locks: {} has no TTL", lock.name), ""});
  note("ttl", has_ttl(option) && asked.ttl != system.ttl,
       fmt::format("{} does not accept {}; the nearest TTL is {}", lock.name, setting_words(asked.ttl),
                   setting_words(system.ttl)));
  const std::optional<Duration> period = renewal_period(option);
  note("renew", asked.renew ? asked.renew != period : is_renewed(option),
       !is_renewed(option) ? fmt::format("{} has no renewal", lock.name)
                           : fmt::format("{} renews itself{}", lock.name, period ? " every " + about(*period) : ""));
  note("servers", option.setup->servers != system.servers,
       fmt::format("{} is simulated on {}", lock.name, option.setup->text));
  note("pooled", system.pooled && lock.service != "sql", "only SQL connections are pooled");
  note("durable", !system.durable && option.setup->keeps_data, "these servers always keep their data");
  note("fencing", system.fencing && (!option.can_fence || terms_of(lock).hides_token),
       fmt::format("{} offers no fencing token", lock.name));
  const bool always_stops = lock.loss_signal == LossSignal::callback;
  const bool could_watch = lock.loss_signal == LossSignal::watchable && (is_renewed(option) || lock.uses("extension"));
  note("watch", system.watch && !always_stops && !could_watch,
       fmt::format("{} does not signal a lost lock", lock.name));
  note("watch", !system.watch && always_stops, fmt::format("{} always stops a holder that loses the lock", lock.name));
  for (const char* key : {"skew", "hold_at_least"})
    note(key, system.shape != Workload::scheduled, "it is for scheduled jobs");
  note("skew", system.shape == Workload::scheduled && terms_of(lock).fires_once,
       fmt::format("{} records each firing, so a late host does not repeat it", lock.name));
  note("jobs", system.shape == Workload::leader, "a leader works all month");
  note("outage", system.shape != Workload::leader, "it is for a leader election");
  note("pause", system.pauses == never_happens, "there are no pauses");
  note("downtime", system.crashes == never_happens, "no server crashes");
  note("partition", system.partitions == never_happens, "there are no partitions");
  return unused;
}

bool must_refuse(const JobSystem& system, const Problem& unused) {
  if (unused.pointer == "/renew") return system.refuses_renewal;
  return unused.pointer == "/pooled" || unused.pointer == "/outage";
}

}  // namespace lockstep::choose
