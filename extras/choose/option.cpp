#include "extras/choose/option.hpp"

#include <algorithm>

#include "algorithms/registry.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/services/list/services.hpp"
#include "extras/choose/quantities.hpp"

namespace lockstep::choose {
namespace {

using Means = LibrarySetting::Means;

std::string name_of(const Option& option) {
  std::string name(title_of(option));
  if (option.renew && !algorithm_of(option).stays_alive) name += ", renewed";
  if (option.has_fixed_lease) name += ", fixed lease";
  return name;
}

/// Its connections have a keep-alive time of 30 s, and then five probes.
constexpr Setup sql_server = {.servers = Servers::one,
                              .text = "SQL Server",
                              .scenario = R"({"nodes": {"service": "sql", "names": ["sql-server"], "keep_alive": "35s"}})",
                              .first = "sql-server",
                              .keeps_data = true};

/// On which servers a lock would run: on those that there are, unless it needs others.
const Setup& setup_for(const Algorithm& lock, const JobSystem& system) {
  if (system.is_on_sql_server && lock.service == "sql") return sql_server;
  const bool has_one = lock.name == system.lock && system.servers == Servers::one && system.is_given("servers");
  const bool are_independent = independent_nodes(system.servers) > 0;
  const Servers wanted = lock.majority && !has_one ? are_independent ? system.servers : Servers::five
                         : are_independent         ? Servers::one
                                                   : system.servers;
  const std::span<const Setup> setups = service_named(lock.service).setups;
  SIM_ASSERT(!setups.empty(), "a lock service says on which servers it may stand");
  const auto found = std::find_if(setups.begin(), setups.end(), [&](const Setup& one) { return one.servers == wanted; });
  return found != setups.end() ? *found : setups.front();
}

}  // namespace

const Algorithm& algorithm_of(const Option& option) { return *find_algorithm(option.lock); }
std::string_view title_of(const Option& option) { return option.library.empty() ? option.lock : option.library; }

const LibraryTerms& terms_of(const Option& option) {
  return option.library.empty() ? terms_of(algorithm_of(option)) : *find_mapped_library(option.library);
}

bool has_ttl(const Option& option) {
  if (option.may_overlap) return false;
  return option.expires_when_idle || (algorithm_of(option).uses("ttl") && option.ttl != LockOptions::no_ttl);
}

bool can_set_ttl(const Option& option) {
  return option.expires_when_idle ||
         (algorithm_of(option).uses("ttl") && (option.library.empty() || terms_of(option).setting(Means::ttl) != nullptr));
}

bool can_renew(const Option& option) { return algorithm_of(option).uses("extension") && !terms_of(option).set_renewal.empty(); }

bool is_renewed(const Option& option) {
  return option.renew || (algorithm_of(option).stays_alive && !option.has_fixed_lease && !option.expires_when_idle);
}

bool holds_by_itself(const Option& option) {
  const std::string_view key = terms_of(option).hold_key;
  return !key.empty() && algorithm_of(option).uses(key);
}
bool can_wait(const JobSystem& system, const Option& option) {
  return system.shape == Workload::scheduled && (!terms_of(option).manages_lock || terms_of(option).setting(Means::waits) != nullptr);
}

Duration retry_delay_of(const Option& option) { return option.retry_delay.value_or(terms_of(option).waiting.retry_delay); }

bool records_ticks(const Option& option) { return option.once_per_tick || terms_of(option).fires_once; }

bool is_on_sql_server(const Option& option) { return option.setup == &sql_server; }

bool can_overrun(const Option& option) { return has_ttl(option) && !is_renewed(option); }

bool can_watch(const Option& option) {
  return algorithm_of(option).loss_signal == LossSignal::watchable && is_renewed(option);
}

std::optional<Duration> renewal_period(const Option& option) {
  if (option.renew || !is_renewed(option)) return option.renew;
  const LibraryTerms& terms = terms_of(option);
  if (terms.grace > 0s) return option.ttl - terms.grace;
  if (!terms.renewal_key.empty())
    return 2 * terms.renewal_default <= option.ttl ? terms.renewal_default : option.ttl / 4;
  if (terms.renewals_per_ttl > 0) return option.ttl / terms.renewals_per_ttl;
  return std::nullopt;
}

std::optional<Duration> raised_ttl_limit(const Option& option) {
  const LibrarySetting* limit = terms_of(option).setting(Means::ttl_limit);
  return limit != nullptr && option.ttl > limit->by_default ? std::optional(option.ttl) : std::nullopt;
}

std::optional<Duration> raised_tick(const Option& option) {
  const LibraryTerms& terms = terms_of(option);
  if (terms.tick_key.empty() || option.ttl <= terms.tick_allows) return std::nullopt;
  return std::chrono::ceil<std::chrono::milliseconds>(option.ttl / (terms.tick_allows / terms.tick));
}

Duration accepted_ttl(const Algorithm& lock, Duration ttl) { return accepted_ttl(Option{.lock = std::string(lock.name)}, ttl); }

Duration accepted_ttl(const Option& option, Duration ttl) {
  const Algorithm& lock = algorithm_of(option);
  const LibraryTerms& terms = terms_of(option);
  ttl = std::clamp(ttl / terms.ttl_unit * terms.ttl_unit, std::max(terms.ttl_unit, terms.ttl_min), terms.ttl_max);
  return std::clamp(ttl, lock.ttl_min, lock.ttl_max);
}

Option retuned(Option option, Duration ttl, int renewals) {
  const LibraryTerms& terms = terms_of(option);
  option.is_present = option.may_overlap = false;
  if (algorithm_of(option).uses("ttl") && !can_set_ttl(option)) return option;
  const bool extends = can_renew(option) && (option.renew || renewals > 0);
  option.ttl = accepted_ttl(option, extends ? std::max(ttl, terms.renewed_ttl_min) : ttl);
  if (extends && terms.renewals_per_ttl > 0) {
    option.renew = option.ttl / terms.renewals_per_ttl;
  } else if ((extends && renewals > 0) || (option.renew && *option.renew > option.ttl / 2)) {
    option.renew = std::max(rounded_down(option.ttl / (renewals > 0 ? renewals : 3)), terms.renewal_min);
    if (terms.renewal_min >= 1s) option.renew = *option.renew / 1s * 1s;
  }
  if (terms.usual_deadline != nullptr) option.deadline = terms.usual_deadline(option.ttl, renewal_period(option).value_or(0s));
  option.hold_at_least = std::min(option.hold_at_least, option.ttl);
  option.name = name_of(option);
  return option;
}

std::vector<Option> options_for(const JobSystem& system, bool every) {
  const Algorithm& present = *find_algorithm(system.lock);
  std::vector<Option> options;
  const auto add = [&](const Algorithm& lock, std::optional<Duration> renew, bool is_present) {
    Option option{.lock = std::string(lock.name),
                  .ttl = is_present ? system.ttl : accepted_ttl(lock, system.finite_ttl()),
                  .renew = renew,
                  .setup = &setup_for(lock, system),
                  .is_present = is_present,
                  .is_elsewhere = &setup_for(lock, system) != &setup_for(present, system),
                  .can_fence = lock.has_tokens || lock.uses("fencing"),
                  .watch = system.watch,
                  .durable = system.durable && !setup_for(lock, system).keeps_data,
                  .hold_at_least = system.hold_at_least,
                  .has_fixed_lease = is_present && system.has_fixed_lease,
                  .library = is_present ? system.library : "",
                  .deadline = is_present ? system.renew_deadline : std::nullopt,
                  .expires_when_idle = is_present && system.idle_timeout.has_value(),
                  .once_per_tick = &lock == &present && system.once_per_tick,
                  .may_overlap = is_present && system.may_overlap};
    if (is_present && can_wait(system, option)) {
      const Waiting& usual = terms_of(option).waiting;
      if (system.is_given("polls")) option.retry_delay = system.polls;
      option.waits = system.waits.value_or(
          usual.counts_retries ? scaled(retry_delay_of(option), ratio(usual.by_default, usual.retry_delay)) : usual.by_default);
    }
    if (!is_present && (renew || terms_of(option).usual_deadline != nullptr)) option = retuned(option, option.ttl);
    if (system.shape == Workload::leader && can_overrun(option) && !is_present) return;
    option.name = name_of(option);
    const auto is_same = [&](const Option& other) { return other.name == option.name; };
    if (std::none_of(options.begin(), options.end(), is_same)) options.push_back(std::move(option));
  };
  const Duration third = std::max<Duration>(system.finite_ttl() / 3, 1ms);
  add(present, system.renew, true);
  const auto add_both = [&](const Algorithm& lock) {
    add(lock, std::nullopt, false);
    if (lock.uses("extension")) add(lock, third, false);
  };
  add_both(present);
  for (const bool is_usual : {true, false})
    for (const Algorithm& lock : algorithms())
      if (lock.is_usual == is_usual && lock.others_max == nullptr && (is_usual || every)) add_both(lock);
  return options;
}

}  // namespace lockstep::choose
