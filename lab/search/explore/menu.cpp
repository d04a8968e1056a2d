#include "lab/search/explore/menu.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <cmath>
#include <set>

#include "lab/analysis/waits.hpp"
#include "lab/input/json_text.hpp"
#include "lab/input/problem.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/typed_values.hpp"
#include "lab/input/units.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep::explore {
namespace {

Menu all_items() {
  Menu menu = {
      {"pause", FaultKind::stop},
      {"crash", FaultKind::crash},
      {"partition", FaultKind::partition, Magnitude::length, 1},
      {"step_clock", FaultKind::step_clock, Magnitude::step, 1},
      {"stall", FaultKind::stall, Magnitude::length, 2},
      {"power_loss", FaultKind::power_loss, Magnitude::length, 2},
      {"data_loss", FaultKind::restart, Magnitude::none, 3, true, true},
      {"drift", FaultKind::drift, Magnitude::ppm, 3},
      {"slow", FaultKind::slow, Magnitude::factor, 3},
      {"slow_link", FaultKind::slow_link, Magnitude::delay, 4},
      {"suspend", FaultKind::suspend, Magnitude::length, 4},
      {"shutdown", FaultKind::shutdown, Magnitude::length, 5},
      {"order", std::nullopt, Magnitude::none, 0},
      {"restart", FaultKind::restart, Magnitude::none, 1, false},
      {"loss", FaultKind::loss, Magnitude::length, 4, false},
      {"slow_command", FaultKind::slow_command, Magnitude::length, 4, false},
      {"slow_server", FaultKind::slow_server, Magnitude::factor, 4, false},
      {"cancel", FaultKind::cancel, Magnitude::none, 0, false},
  };
  for (const LockService* service : lock_services())
    for (const OwnFault& own : service->faults)
      if (!own.searched.empty()) menu.push_back({own.name, own.kind, Magnitude::length, own.lasts.empty() ? 1 : 5});
  return menu;
}

std::string_view canonical_name(std::string_view name) {
  if (name == "stop" || name == "pauses") return "pause";
  if (name == "crashes") return "crash";
  if (name == "cancellation" || name == "cancellations") return "cancel";
  if (name == "partitions") return "partition";
  if (name == "clock" || name == "clock_jump") return "step_clock";
  return name == "delay" ? "stall" : name;
}

std::string trimmed(std::string_view text) { return boost::algorithm::trim_copy(std::string(text)); }

/// Returns what is wrong.
std::string read_bound(const std::string& text, MenuItem& item) {
  if (item.magnitude == Magnitude::none) return "takes no bound";
  std::optional<Duration> value;
  if (item.magnitude == Magnitude::ppm) {
    if (text.ends_with("ppm")) value = parse_measured(trimmed(text.substr(0, text.size() - 3)), 1ns);
    if (text.ends_with("%")) value = parse_measured(trimmed(text.substr(0, text.size() - 1)), 10'000ns);
    if (!value || *value < 1ns || *value > 900'000ns) return "expected a bound from 1ppm to 90%, found " + quote(text);
  } else if (item.magnitude == Magnitude::factor) {
    if (text.find('.') == std::string::npos)
      value = parse_measured(text.substr(0, text.size() - (text.ends_with("x") ? 1 : 0)), 1ns);
    if (!value || *value < 2ns || *value > 1'000'000ns)
      return "expected a whole factor from 2x to 1000000x, found " + quote(text);
  } else {
    const Typed<Duration> typed = parse_typed_duration(text);
    if (!typed.value) return typed.error;
    value = typed.value;
    if (*value < 1us || *value > 8760h) return "expected a bound from 1us to a year, found " + quote(text);
  }
  item.bound = value->count();
  return "";
}

double usual_delay_ns(const FaultSpec& fault, const NetworkSpec& network) {
  return static_cast<double>(analysis::delay_of_links(fault, network).count());
}

/// Removes "@alice+bob" from an entry of a menu, before or after its bound.
std::vector<std::string> take_targets(std::string& entry) {
  std::vector<std::string> targets;
  const std::size_t at = entry.find('@');
  if (at == std::string::npos) return targets;
  const std::size_t end = std::min(entry.find_first_of("<=:", at), entry.size());
  boost::algorithm::split(targets, entry.substr(at + 1, end - at - 1), boost::algorithm::is_any_of("+@"));
  for (std::string& target : targets) target = trimmed(target);
  entry.erase(at, end - at);
  return targets;
}

/// The process itself, or a member of the population.
bool is_meant_by(const std::string& target, const std::string& process) {
  return process == target || (process.starts_with(target + '-') &&
                               process.find_first_not_of("0123456789", target.size() + 1) == std::string::npos);
}

std::int64_t magnitude_of(const FaultSpec& fault, Magnitude magnitude, const NetworkSpec& network) {
  switch (magnitude) {
    case Magnitude::length:
      return fault.lasts && fault.lasts->is_constant() ? fault.lasts->base().count() : unbounded;
    case Magnitude::delay:
      return std::llround(fault.factor * usual_delay_ns(fault, network));
    case Magnitude::step:
      return std::abs(fault.by.count());
    case Magnitude::ppm:
      return std::llround(std::abs(fault.ppm));
    case Magnitude::factor:
      return std::llround(fault.factor);
    case Magnitude::none:
      break;
  }
  return 0;
}

}  // namespace

Menu default_menu() {
  Menu menu = all_items();
  std::erase_if(menu, [](const MenuItem& item) { return !item.is_default; });
  return menu;
}

Menu parse_menu(std::string_view text, std::vector<std::string>& problems) {
  const Menu all = all_items();
  std::vector<std::string> names;
  for (const MenuItem& item : all) names.emplace_back(item.name);
  Menu menu;
  std::set<std::string_view> defaults;  // which a later entry of the same kind replaces
  const auto add = [&menu](const MenuItem& item) {
    std::erase_if(menu, [&item](const MenuItem& earlier) {
      return earlier.name == item.name && earlier.targets == item.targets;
    });
    menu.push_back(item);
  };
  for (std::size_t begin = 0, end = 0; begin <= text.size(); begin = end + 1) {
    end = std::min(text.find_first_of(",;", begin), text.size());
    std::string part(text.substr(begin, end - begin));
    const std::vector<std::string> targets = take_targets(part);
    std::string name = trimmed(part);
    std::optional<std::string> bound;
    for (const std::string_view separator : {"<=", " of at most ", " at most ", ":", "="}) {
      const std::size_t at = part.find(separator);
      if (at == std::string_view::npos || bound) continue;
      name = trimmed(part.substr(0, at));
      bound = trimmed(part.substr(at + separator.size()));
    }
    std::replace(name.begin(), name.end(), '-', '_');
    if (name == "default" && !bound) {
      for (MenuItem item : default_menu()) {
        item.targets = targets;
        if (std::any_of(menu.begin(), menu.end(), [&item](const MenuItem& one) { return one.name == item.name; }))
          continue;
        add(item);
        defaults.insert(item.name);
      }
      continue;
    }
    const auto found = std::find(names.begin(), names.end(), canonical_name(name));
    if (found == names.end()) {
      const std::optional<std::string> meant = suggest(name, names);
      problems.push_back(quote(name) + " is not a kind of fault; " +
                         (meant ? "did you mean " + quote(*meant) + "?"
                                : fmt::format("expected KIND or KIND<=BOUND with one of {}", fmt::join(names, ", "))));
      continue;
    }
    MenuItem item = all[static_cast<std::size_t>(found - names.begin())];
    if (const std::string wrong = bound ? read_bound(*bound, item) : ""; !wrong.empty())
      problems.push_back(name + ": " + wrong);
    item.targets = targets;
    if (defaults.erase(item.name) > 0)
      std::erase_if(menu, [&item](const MenuItem& earlier) { return earlier.name == item.name; });
    add(item);
  }
  return menu;
}

std::string menu_text(const Menu& menu) {
  std::string text;
  for (const MenuItem& item : menu) {
    text += (text.empty() ? "" : ", ") + std::string(item.name);
    if (!item.targets.empty()) text += fmt::format("@{}", fmt::join(item.targets, "+"));
    if (item.bound == unbounded) continue;
    text += item.magnitude == Magnitude::ppm      ? fmt::format("<={}ppm", item.bound)
            : item.magnitude == Magnitude::factor ? fmt::format("<={}x", item.bound)
                                                  : "<=" + format_duration(Duration(item.bound));
  }
  return text;
}

std::int64_t largest_magnitude(const MenuItem& item, const Scenario& scenario) {
  if (item.magnitude == Magnitude::none) return 0;
  if (item.bound != unbounded) return item.bound;
  if (item.magnitude == Magnitude::step) return std::max<Duration>(1h, 2 * scenario.duration).count();
  if (item.magnitude == Magnitude::ppm) return 900'000;
  if (item.magnitude == Magnitude::factor) return item.kind == FaultKind::slow ? 300 : 1'000'000;
  const OwnFault* own = item.kind ? own_fault(*item.kind) : nullptr;
  const bool must_end = item.magnitude == Magnitude::delay || item.kind == FaultKind::slow_command ||
                        (own != nullptr && (!own->lasts.empty() || !own->to.empty()));
  return must_end ? scenario.duration.count() : unbounded;
}

void set_magnitude(FaultSpec& fault, Magnitude magnitude, std::int64_t value, const NetworkSpec& network) {
  switch (magnitude) {
    case Magnitude::length:
      fault.lasts.reset();
      if (value != unbounded) fault.lasts = Distribution::constant(Duration(value));
      break;
    case Magnitude::delay:
      fault.factor = std::clamp(std::floor(static_cast<double>(value) / usual_delay_ns(fault, network)), 1.0, 1e6);
      fault.lasts = Distribution::constant(1ms);
      break;
    case Magnitude::step:
      fault.by = Duration(value);
      break;
    case Magnitude::ppm:
      fault.ppm = static_cast<double>(value);
      break;
    case Magnitude::factor:
      fault.factor = static_cast<double>(value);
      break;
    case Magnitude::none:
      break;
  }
}

bool is_on_menu(const FaultSpec& fault, const Menu& menu, const NetworkSpec& network) {
  return std::any_of(menu.begin(), menu.end(), [&](const MenuItem& item) {
    return item.kind == fault.kind && item.loses_data == (fault.data_kept == false) &&
           magnitude_of(fault, item.magnitude, network) <= item.bound;
  });
}

bool is_on_menu(const FaultSpec& fault, const Menu& menu, const Scenario& scenario) {
  return std::any_of(menu.begin(), menu.end(), [&](const MenuItem& item) {
    return is_on_menu(fault, {item}, scenario.network) && strikes_target(fault, item, scenario);
  });
}

bool strikes_target(const FaultSpec& fault, const MenuItem& item, const Scenario& scenario) {
  if (item.targets.empty()) return true;
  std::vector<std::string> struck = fault.processes;
  for (const std::vector<std::string>& group : fault.groups) struck.insert(struck.end(), group.begin(), group.end());
  bool has_client = false;
  std::set<std::string_view> shared_processes;
  for (const ClientSpec& client : scenario.clients) {
    if (std::find(struck.begin(), struck.end(), client.name) == struck.end()) continue;
    has_client = true;
    if (!client.process.empty()) shared_processes.insert(client.process);
  }
  return std::any_of(item.targets.begin(), item.targets.end(), [&](const std::string& target) {
    return target == (has_client ? "clients" : "servers") || shared_processes.contains(target) ||
           std::any_of(struck.begin(), struck.end(),
                       [&](const std::string& name) { return is_meant_by(target, name); });
  });
}

std::vector<std::string> unknown_targets(const Menu& menu, const Scenario& scenario) {
  std::vector<std::string> names = {"clients", "servers"}, problems;
  std::set<std::string> shared_processes;
  for (const ClientSpec& client : scenario.clients) {
    names.push_back(client.name);
    if (!client.process.empty() && shared_processes.insert(client.process).second) names.push_back(client.process);
  }
  for (const NodeSpec& node : scenario.nodes) names.push_back(node.name);
  for (const StoreSpec& store : scenario.stores) names.push_back(store.name);
  std::set<std::string> seen;
  for (const MenuItem& item : menu)
    for (const std::string& target : item.targets)
      if (seen.insert(target).second && std::none_of(names.begin(), names.end(), [&target](const std::string& name) {
            return is_meant_by(target, name);
          }))
        problems.push_back(
            fmt::format("{}: expected a target among {}; found {}", item.name, list_of(names), quote(target)));
  return problems;
}

std::optional<MenuItem> item_up_to(const FaultSpec& fault, const NetworkSpec& network) {
  for (MenuItem item : all_items()) {
    if (item.kind != fault.kind || item.loses_data != (fault.kind == FaultKind::restart && fault.data_kept == false))
      continue;
    if (item.magnitude != Magnitude::none) item.bound = magnitude_of(fault, item.magnitude, network);
    return item;
  }
  return std::nullopt;
}

}  // namespace lockstep::explore
