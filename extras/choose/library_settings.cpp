#include "extras/choose/library_settings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <sstream>
#include <utility>

#include "algorithms/registry.hpp"
#include "extras/choose/quantities.hpp"
#include "lab/input/units.hpp"

namespace lockstep::choose {
namespace {

using Means = LibrarySetting::Means;

std::string limits_of(const LibraryTerms& terms, const Algorithm& lock) {
  std::vector<std::string> limits;
  if (const Duration least = std::max(terms.ttl_min, lock.ttl_min); least >= 1s && terms.grace == 0s)
    limits.push_back("TTL from " + setting_words(least));
  if (const Duration most = std::min(terms.ttl_max, lock.ttl_max); most <= 24h)
    limits.push_back("TTL up to " + setting_words(most));
  if (terms.renewals_per_ttl > 0) limits.push_back(fmt::format("renews at TTL / {}", terms.renewals_per_ttl));
  if (terms.renewed_ttl_min > 0s) limits.push_back("renews no TTL under " + setting_words(terms.renewed_ttl_min));
  if (terms.waiting.by_default > 0s)
    limits.push_back("waits " +
                     (terms.waiting.by_default == endless_wait ? "forever" : about(terms.waiting.by_default)));
  if (terms.grace > 0s) limits.push_back("TTL: the interval and " + setting_words(terms.grace));
  return fmt::format("{}", fmt::join(limits, "; "));
}

}  // namespace

std::string_view key_of(Means means) {
  constexpr std::array keys = {"ttl",   "ttl",   "renew",        "renew_deadline", "hold_at_least",
                               "polls", "",      "idle_timeout", "recovers",       "once_per_tick",
                               "waits", "waits", "waits",        "waits"};
  return keys.at(static_cast<std::size_t>(means));
}

const LibrarySetting* setting_for_key(const Option& option, std::string_view key) {
  for (const LibrarySetting& one : terms_of(option).settings)
    if (!one.names.empty() && key_of(one.means) == key &&
        (key != "ttl" || (one.means == Means::lease_time) == option.has_fixed_lease))
      return &one;
  return nullptr;
}

std::optional<Duration> value_of(const LibrarySetting& setting, const Option& option) {
  const auto given = [&setting](bool is_set, Duration value) {
    return is_set && !setting.names.empty() ? std::optional(value) : std::nullopt;
  };
  switch (setting.means) {
    case Means::ttl:
    case Means::idle_timeout:
      return given(has_ttl(option) && !option.has_fixed_lease, option.ttl);
    case Means::lease_time:
      return given(option.has_fixed_lease, option.ttl);
    case Means::renewal:
      return renewal_period(option);
    case Means::deadline:
      return option.deadline;
    case Means::hold:
      return given(option.hold_at_least > 0s, option.hold_at_least);
    case Means::ttl_limit:
      return raised_ttl_limit(option);
    default:
      return std::nullopt;
  }
}

bool has_default(const LibrarySetting& setting, const Option& option) {
  return setting.means >= Means::recovers ||
         (setting.by_default && value_of(setting, option).value_or(*setting.by_default) == setting.by_default);
}

std::string_view ttl_name(const Option& option) {
  const LibrarySetting* own = setting_for_key(option, option.expires_when_idle      ? "idle_timeout"
                                                      : terms_of(option).grace > 0s ? "renew"
                                                                                    : "ttl");
  return own == nullptr ? "the TTL" : own->name();
}

Json settings_json(const Option& option) {
  Json json = Json::object();
  for (const LibrarySetting& one : terms_of(option).settings)
    if (const std::optional<Duration> value = value_of(one, option))
      json[std::string(one.name())] = format_duration(*value);
  if (const LibrarySetting* once = terms_of(option).setting(Means::once_per_tick);
      once != nullptr && option.once_per_tick)
    json[std::string(once->name())] = true;
  return json;
}

std::string libraries_text() {
  constexpr std::string_view line = "{:<19}{:<24}{:<16}{:<8}{}\n";
  std::string text = fmt::format(line, "library", "setting", "is", "number", "default");
  for (const LibraryTerms& terms : library_terms()) {
    std::string_view label = terms.library;
    if (label.empty()) continue;
    for (const LibrarySetting& one : terms.settings) {
      if (one.names.empty()) continue;
      const std::string unit = one.unit == 0s ? "-" : one.unit == 1ms ? "ms" : one.unit == 1s ? "s" : "min";
      const std::string fallback = one.means >= Means::blocks              ? "-"
                                   : one.means >= Means::recovers          ? "no"
                                   : !one.by_default                       ? "-"
                                   : one.by_default == LockOptions::no_ttl ? "never"
                                                                           : setting_words(*one.by_default);
      const std::string_view key = one.means == Means::ttl_limit    ? "limit of ttl"
                                   : one.means == Means::lease_time ? "ttl, unrenewed"
                                                                    : key_of(one.means);
      text += fmt::format(line, std::exchange(label, ""), one.name(), key, unit, fallback);
    }
    const auto is_its_lock = [&terms](const Algorithm& lock) {
      return terms.model.empty() ? &terms_of(lock) == &terms : lock.name == terms.model;
    };
    std::string rest = limits_of(terms, *std::find_if(algorithms().begin(), algorithms().end(), is_its_lock));
    if (!terms.model.empty()) rest = fmt::format("simulated as {}{}{}", terms.model, rest.empty() ? "" : "; ", rest);
    if (!rest.empty()) text += fmt::format("{:<19}({})\n", label, rest);
  }
  return text;
}

std::vector<std::string> library_settings(const Option& option, bool states_waiting) {
  const Algorithm& lock = algorithm_of(option);
  const LibraryTerms& terms = terms_of(option);
  const Duration deadline = option.deadline.value_or(option.ttl * 2 / 3);
  const Duration renew = renewal_period(option).value_or(0s);
  const auto in = [](Duration length, Duration unit) {
    return fmt::format("{:.12g}", ratio(length / 1ms * 1ms, unit));
  };
  const auto iso = [&](Duration length) {
    return "PT" + (length % 1min == 0s ? in(length, 1min) + "M" : in(length, 1s) + "S");
  };
  const std::int64_t retries = option.waits == endless_wait ? -1 : option.waits / retry_delay_of(option);
  std::vector<std::string> settings;
  const auto add = [&](std::string_view pattern) {
    std::istringstream text(fmt::format(
        fmt::runtime(pattern), fmt::arg("ttl_ms", in(option.ttl, 1ms)), fmt::arg("ttl_s", in(option.ttl, 1s)),
        fmt::arg("ttl_min", in(option.ttl, 1min)), fmt::arg("renew_ms", in(renew, 1ms)),
        fmt::arg("renew_s", in(renew, 1s)), fmt::arg("deadline_ms", in(deadline, 1ms)),
        fmt::arg("deadline_s", in(deadline, 1s)), fmt::arg("ttl_iso", iso(option.ttl)),
        fmt::arg("wait_s", in(option.waits, 1s)), fmt::arg("wait_ms", in(option.waits, 1ms)),
        fmt::arg("retries", retries), fmt::arg("tries", retries < 0 ? INT32_MAX : retries + 1),
        fmt::arg("hold_iso", iso(option.hold_at_least)), fmt::arg("hold_s", in(option.hold_at_least, 1s))));
    for (std::string line; std::getline(text, line);) settings.push_back(line);
  };
  std::string_view waiting = !states_waiting                ? ""
                             : option.waits == 0s           ? terms.waiting.skips
                             : option.waits == endless_wait ? terms.waiting.blocks
                                                            : terms.waiting.times_out;
  if (states_waiting && option.has_fixed_lease && !terms.set_fixed_lease.empty())
    waiting = option.waits == endless_wait ? terms.set_fixed_lease
                                           : "if (!lock.tryLock({wait_ms}, {ttl_ms}, TimeUnit.MILLISECONDS)) return;";
  if (waiting.find("{ttl_") == std::string_view::npos && !option.may_overlap)
    add(!has_ttl(option) ? "no TTL to set" : option.has_fixed_lease ? terms.set_fixed_lease : terms.set_ttl);
  add(waiting);
  if (option.renew && !lock.stays_alive) add(terms.set_renewal);
  if (option.hold_at_least > 0s || option.once_per_tick) add(terms.set_hold);
  add(terms.set_variant);
  if (raised_ttl_limit(option)) add("zoo.cfg: maxSessionTimeout={ttl_ms}");
  if (option.watch && can_watch(option))
    settings.push_back(fmt::format("stop the work on {}",
                                   lock.loss_signal_name.empty() ? "a refused renewal" : lock.loss_signal_name));
  if (option.durable) add(persistence_setting(lock.service));
  return settings;
}

Json system_with(Json values, const JobSystem& system, const Option& option) {
  constexpr std::array<const char*, 4> servers = {"one", "replica", "five", "three-independent"};
  constexpr std::array<const char*, 4> shapes = {"jobs", "scheduled", "leader", "hot-key"};
  const Algorithm& lock = algorithm_of(option);
  for (const char* key : {"ttl", "renew", "hold_at_least", "durable", "watch", "pooled", "settings", "renew_deadline",
                          "idle_timeout", "waits", "once_per_tick", "may_overlap"})
    values.erase(key);
  if (!option.can_fence || terms_of(option).hides_token) values.erase("fencing");
  values["lock"] = title_of(option);
  values["shape"] = shapes.at(static_cast<std::size_t>(system.shape));
  values["servers"] =
      is_on_sql_server(option) ? "sqlserver" : servers.at(static_cast<std::size_t>(option.setup->servers));
  if (has_ttl(option) && can_set_ttl(option))
    values[option.expires_when_idle ? "idle_timeout" : "ttl"] = format_duration(option.ttl);
  if (!has_ttl(option) && can_set_ttl(option) && !option.may_overlap) values["ttl"] = "forever";
  if (can_wait(system, option)) values["waits"] = waits_text(option.waits);
  if (option.once_per_tick) values["once_per_tick"] = true;
  if (option.may_overlap) values["may_overlap"] = true;
  if (option.deadline) values["renew_deadline"] = format_duration(*option.deadline);
  if (!system.is_given("polls") && system.shape != Workload::hot_key && system.polls != JobSystem().polls)
    values["polls"] = format_duration(system.polls);  // the default of today's library
  if (system.is_out_of_phase() || values.contains("phase")) values["phase"] = system.is_out_of_phase() ? "own" : "same";
  if (terms_of(option).setting(Means::recovers) == nullptr) values.erase("recovers");
  if (option.renew) values["renew"] = format_duration(*option.renew);
  if (option.has_fixed_lease) values["renew"] = "never";
  if (option.hold_at_least > 0s) values["hold_at_least"] = format_duration(option.hold_at_least);
  if (option.durable) values["durable"] = true;
  if (option.watch && can_watch(option)) values["watch"] = true;
  if (system.pooled && lock.service == "sql") values["pooled"] = true;
  return values;
}

}  // namespace lockstep::choose
