#include "lab/measurements/formats.hpp"

#include <fmt/format.h>

#include "lab/input/limits.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/units.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::measuring {

std::string rounded_duration(Duration duration) {
  if (duration >= 7200s) return fmt::format("{:.1f}h", static_cast<double>(duration.count()) / 3600e9);
  Duration step(1);
  while (duration / step >= 1000) step *= 10;
  return format_duration((duration + step / 2) / step * step);
}

std::string name_of_unit(Duration unit) {
  for (const char* name : {"ns", "us", "ms", "s", "min", "h"}) {
    if (unit_named(name) == unit) return name;
  }
  return "units of " + format_duration(unit);
}

std::string counted(std::uint64_t count, std::string_view noun) { return lockstep::counted(count, noun); }

std::string counted_lines(const std::vector<std::size_t>& lines, std::string_view noun) {
  constexpr std::size_t shown = 3;
  std::string text = counted(lines.size(), noun) + (lines.size() == 1 ? " (line " : " (lines ");
  for (std::size_t i = 0; i < lines.size() && i < shown; ++i) text += (i == 0 ? "" : ", ") + std::to_string(lines[i]);
  return text + (lines.size() > shown ? ", ...)" : ")");
}

std::string listed(const std::vector<std::string_view>& names) {
  std::vector<std::string> escaped;
  for (const std::string_view name : names) {
    const std::string text = quote(name);
    escaped.push_back(text.ends_with('"') ? text.substr(1, text.size() - 2) : text);
  }
  return list_of(escaped);
}

Problem problem_in_line(std::size_t line, std::string_view expected, std::string found, std::string option) {
  return {std::move(option), fmt::format("{} in line {} of the file", expected, line), std::move(found), ""};
}

Problem too_many_values() {
  return {"", fmt::format("at most {} values in the file", limits::empirical_values), "more", ""};
}

}  // namespace lockstep::measuring
