#include "sim/study/classroom/platform_names.hpp"

#include <algorithm>
#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/split.hpp>
#include <vector>

namespace lockstep::grading {
namespace {

bool is_id(const std::string& field) { return !field.empty() && boost::all(field, boost::is_digit()); }

/// Moodle's fields are all before this one; a name may have underscores of its own.
std::optional<PlatformName> moodle_name(std::vector<std::string> fields) {
  fields.erase(std::find(fields.begin(), fields.end(), "assignsubmission"), fields.end());
  if (fields.size() < 2 || !is_id(fields.back())) return std::nullopt;
  std::string id = std::move(fields.back());
  fields.pop_back();
  return PlatformName{boost::join(fields, "_"), std::move(id)};
}

}  // namespace

std::optional<PlatformName> platform_name(const std::string& name) {
  constexpr std::size_t date_length = 19, canvas_digits_min = 3;
  std::vector<std::string> fields;
  boost::split(fields, name, [](char c) { return c == '_'; });
  if (std::count(fields.begin(), fields.end(), "assignsubmission") > 0) return moodle_name(std::move(fields));
  for (std::size_t i = 2; i + 1 < fields.size(); ++i)
    if (fields[i] == "attempt" && fields[i + 1].size() >= date_length && is_id(fields[i + 1].substr(0, 4)))
      return PlatformName{fields[i - 1], ""};
  if (fields.size() > 1 && boost::iequals(fields[1], "late")) fields.erase(fields.begin() + 1);
  const auto is_canvas_id = [](const std::string& field) { return is_id(field) && field.size() >= canvas_digits_min; };
  if (fields.size() >= 3 && is_canvas_id(fields[1]) &&
      ((fields.size() >= 4 && is_canvas_id(fields[2])) || fields[2] == "text.html" || fields[2] == "link.html"))
    return PlatformName{fields[0], fields[1]};
  return std::nullopt;
}

}  // namespace lockstep::grading
