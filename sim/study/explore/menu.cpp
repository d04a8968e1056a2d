#include "sim/study/explore/menu.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <cmath>

#include "sim/service/list/services.hpp"
#include "sim/story/format/json_text.hpp"
#include "sim/story/format/problem.hpp"
#include "sim/story/format/suggestion.hpp"
#include "sim/story/format/typed_values.hpp"
#include "sim/story/format/units.hpp"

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
  };
  for (const LockService* service : lock_services())
    for (const OwnFault& own : service->faults)
      menu.push_back({own.name, own.kind, Magnitude::length, own.lasts.empty() ? 1 : 5});
  return menu;
}

std::string_view canonical_name(std::string_view name) {
  if (name == "stop" || name == "pauses") return "pause";
  if (name == "crashes") return "crash";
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

double usual_delay_ns(const NetworkSpec& network) {
  return static_cast<double>(std::max<Duration>(network.one_way_delay.expected(), 1us).count());
}

std::int64_t magnitude_of(const FaultSpec& fault, Magnitude magnitude, const NetworkSpec& network) {
  switch (magnitude) {
    case Magnitude::length:
      return fault.lasts && fault.lasts->is_constant() ? fault.lasts->base().count() : unbounded;
    case Magnitude::delay:
      return std::llround(fault.factor * usual_delay_ns(network));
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
  const auto add = [&menu](const MenuItem& item) {
    std::erase_if(menu, [&item](const MenuItem& earlier) { return earlier.name == item.name; });
    menu.push_back(item);
  };
  for (std::size_t begin = 0, end = 0; begin <= text.size(); begin = end + 1) {
    end = std::min(text.find_first_of(",;", begin), text.size());
    const std::string_view part = text.substr(begin, end - begin);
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
      for (const MenuItem& item : default_menu())
        if (std::none_of(menu.begin(), menu.end(), [&item](const MenuItem& one) { return one.name == item.name; }))
          add(item);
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
    add(item);
  }
  return menu;
}

std::string menu_text(const Menu& menu) {
  std::string text;
  for (const MenuItem& item : menu) {
    text += (text.empty() ? "" : ", ") + std::string(item.name);
    if (item.bound == unbounded) continue;
    text += item.magnitude == Magnitude::ppm      ? fmt::format("<={}ppm", item.bound)
            : item.magnitude == Magnitude::factor ? fmt::format("<={}x", item.bound)
                                                  : "<=" + format_duration(Duration(item.bound));
  }
  return text;
}

void set_magnitude(FaultSpec& fault, Magnitude magnitude, std::int64_t value, const NetworkSpec& network) {
  switch (magnitude) {
    case Magnitude::length:
      fault.lasts.reset();
      if (value != unbounded) fault.lasts = Distribution::constant(Duration(value));
      break;
    case Magnitude::delay:
      fault.factor = std::clamp(std::floor(static_cast<double>(value) / usual_delay_ns(network)), 1.0, 1e6);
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

}  // namespace lockstep::explore
