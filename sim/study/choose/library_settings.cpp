#include "sim/study/choose/library_settings.hpp"

#include <fmt/format.h>

#include <array>
#include <sstream>

#include "sim/story/format/units.hpp"
#include "sim/study/choose/quantities.hpp"

namespace lockstep::choose {

std::vector<std::string> library_settings(const Option& option) {
  const Algorithm& lock = algorithm_of(option);
  const LibraryTerms& terms = terms_of(lock);
  const Duration renew = renewal_period(option).value_or(0s);
  const auto in = [](Duration length, Duration unit) {
    return fmt::format("{:.12g}", ratio(length / 1ms * 1ms, unit));
  };
  const auto iso = [&](Duration length) {
    return "PT" + (length % 1min == 0s ? in(length, 1min) + "M" : in(length, 1s) + "S");
  };
  std::vector<std::string> settings;
  const auto add = [&](std::string_view pattern) {
    std::istringstream text(
        fmt::format(fmt::runtime(pattern), fmt::arg("ttl_ms", in(option.ttl, 1ms)),
                    fmt::arg("ttl_s", in(option.ttl, 1s)), fmt::arg("ttl_min", in(option.ttl, 1min)),
                    fmt::arg("renew_ms", in(renew, 1ms)), fmt::arg("renew_s", in(renew, 1s)),
                    fmt::arg("deadline_ms", in(option.ttl * 2 / 3, 1ms)), fmt::arg("ttl_iso", iso(option.ttl)),
                    fmt::arg("hold_iso", iso(option.hold_at_least)), fmt::arg("hold_s", in(option.hold_at_least, 1s))));
    for (std::string line; std::getline(text, line);) settings.push_back(line);
  };
  add(!has_ttl(option) ? "no TTL to set" : option.has_fixed_lease ? terms.set_fixed_lease : terms.set_ttl);
  if (option.renew && !lock.stays_alive) add(terms.set_renewal);
  if (option.hold_at_least > 0s) add(terms.set_hold);
  add(terms.set_variant);
  if (const std::optional<Duration> tick = raised_tick(option)) add("zoo.cfg: tickTime=" + in(*tick, 1ms));
  if (option.watch && can_watch(option))
    settings.push_back(fmt::format("stop the work on {}",
                                   lock.loss_signal_name.empty() ? "a refused renewal" : lock.loss_signal_name));
  if (option.durable) add(persistence_setting(lock.service));
  return settings;
}

Json system_with(Json values, const JobSystem& system, const Option& option) {
  constexpr std::array<const char*, 3> servers = {"one", "replica", "five"};
  constexpr std::array<const char*, 4> shapes = {"jobs", "scheduled", "leader", "hot-key"};
  const Algorithm& lock = algorithm_of(option);
  for (const char* key : {"ttl", "renew", "hold_at_least", "durable", "watch", "pooled"}) values.erase(key);
  if (!option.can_fence || terms_of(lock).hides_token) values.erase("fencing");
  values["lock"] = option.lock;
  values["shape"] = shapes.at(static_cast<std::size_t>(system.shape));
  values["servers"] = servers.at(static_cast<std::size_t>(option.setup->servers));
  if (has_ttl(option)) values["ttl"] = format_duration(option.ttl);
  if (option.renew) values["renew"] = format_duration(*option.renew);
  if (option.has_fixed_lease) values["renew"] = "never";
  if (option.hold_at_least > 0s) values["hold_at_least"] = format_duration(option.hold_at_least);
  if (option.durable) values["durable"] = true;
  if (option.watch && can_watch(option)) values["watch"] = true;
  if (system.pooled && lock.service == "sql") values["pooled"] = true;
  return values;
}

}  // namespace lockstep::choose
