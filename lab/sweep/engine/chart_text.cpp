#include "lab/sweep/engine/chart_text.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/report/exports/markup.hpp"
#include "lab/report/chart_scale.hpp"
#include "lab/scenario/value_list.hpp"

namespace lockstep {
namespace {

/// 57.665039063s as 57.67s: a label is read, not computed with.
std::string rounded_label(const std::string& text) {
  const std::size_t end = text.find_first_not_of("0123456789.");
  const std::size_t digits = end == std::string::npos ? text.size() : end;
  const std::size_t point = text.find('.');
  constexpr std::size_t kept = 4;
  if (point == std::string::npos || point >= digits || digits <= kept + 1 || text.front() == '0') return text;
  const int decimals = static_cast<int>(kept) - static_cast<int>(std::min(point, kept));
  const std::optional<double> number = number_of(Json::parse(text.substr(0, digits), nullptr, false));
  return number ? fmt::format("{:.{}f}", *number, decimals) + text.substr(digits) : text;
}

}  // namespace

std::string escaped(std::string_view text) { return markup::xml_escaped(text); }

std::string axis_label(const Json& value) {
  const auto inside = [](const Json& member) {
    return member.is_primitive() ? rounded_label(label_of(member)) : axis_label(member);
  };
  std::string text;
  if (value.is_object()) {
    for (const auto& member : value.items())
      text += (text.empty() ? "" : ", ") + member.key() + " " + inside(member.value());
    return text;
  }
  if (value.is_array()) {
    for (const Json& member : value) text += (text.empty() ? "" : ", ") + inside(member);
    return text;
  }
  return rounded_label(label_of(value));
}

}  // namespace lockstep
