#include "lab/scenario/format/json_cursor.hpp"

#include <cmath>

#include "lab/input/limits.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/spelling.hpp"

namespace lockstep {
namespace {

const Json& missing_value() {
  static const Json missing;
  return missing;
}

/// 3.0 is 3, as far as a double is exact.
bool is_whole_float(const Json& value) {
  return value.is_number_float() && std::fabs(value.get<double>()) < 0x1p53 &&
         value.get<double>() == std::floor(value.get<double>());
}

std::string range_text(std::string_view what, const std::string& min, const std::string& max) {
  return std::string(what) + " from " + min + " to " + max;
}

}  // namespace

std::string describe(const Json& value) {
  switch (value.type()) {
    case Json::value_t::null:
      return &value == &missing_value() ? "nothing" : "null";
    case Json::value_t::boolean:
      return value.get<bool>() ? "true" : "false";
    case Json::value_t::string:
      return quote(value.get_ref<const std::string&>());
    case Json::value_t::array:
      return value.empty() ? "an empty array" : "an array of " + std::to_string(value.size());
    case Json::value_t::object:
      return value.empty() ? "an empty object" : "an object";
    case Json::value_t::number_integer:
    case Json::value_t::number_unsigned:
    case Json::value_t::number_float:
      return "the number " + value.dump();
    case Json::value_t::binary:
    case Json::value_t::discarded:
      break;
  }
  return "something else";
}

template <class Step>
JsonCursor JsonCursor::child(const Json& value, Step step) const {
  return has_pointers_ ? JsonCursor(value, pointer_to(pointer_, step), *problems_) : JsonCursor(value, *problems_);
}

JsonCursor JsonCursor::operator[](std::string_view key) const {
  if (is_object())
    for (const auto& [name, value] : value_->get_ref<const Json::object_t&>())
      if (name == key) return child(value, key);
  return child(missing_value(), key);
}

JsonCursor JsonCursor::operator[](std::size_t index) const {
  return child(is_array() && index < value_->size() ? (*value_)[index] : missing_value(), index);
}

void JsonCursor::expected(std::string what, std::string found, std::string suggestion) const {
  problems_->add({pointer_, std::move(what), std::move(found), std::move(suggestion)});
}

void JsonCursor::complain(std::string sentence, std::string suggestion) const {
  problems_->add({pointer_, "", std::move(sentence), std::move(suggestion)});
}

std::optional<std::string> JsonCursor::text(std::string_view what) const {
  if (value_->is_string()) return value_->get<std::string>();
  expected(std::string(what));
  return std::nullopt;
}

std::optional<bool> JsonCursor::boolean() const {
  if (value_->is_boolean()) return value_->get<bool>();
  expected("true or false");
  return std::nullopt;
}

std::optional<std::int64_t> JsonCursor::integer(std::int64_t min, std::int64_t max) const {
  const Json given = as_number(*value_);
  if (given.is_number_unsigned()) {
    const std::uint64_t value = given.get<std::uint64_t>();
    if (value <= static_cast<std::uint64_t>(INT64_MAX)) {
      const std::int64_t number = static_cast<std::int64_t>(value);
      if (number >= min && number <= max) return number;
    }
  } else if (given.is_number_integer() || is_whole_float(given)) {
    const std::int64_t number = given.get<std::int64_t>();
    if (number >= min && number <= max) return number;
  }
  expected(range_text("a whole number", std::to_string(min), std::to_string(max)));
  return std::nullopt;
}

std::optional<std::uint64_t> JsonCursor::natural(std::uint64_t min, std::uint64_t max) const {
  const Json given = as_number(*value_);
  if (given.is_number_unsigned()) {
    const std::uint64_t value = given.get<std::uint64_t>();
    if (value >= min && value <= max) return value;
  } else if (given.is_number_integer() || is_whole_float(given)) {
    // Values that a program made are signed even when not negative.
    const std::int64_t value = given.get<std::int64_t>();
    if (value >= 0 && static_cast<std::uint64_t>(value) >= min && static_cast<std::uint64_t>(value) <= max) {
      return static_cast<std::uint64_t>(value);
    }
  }
  expected(range_text("a whole number", std::to_string(min), std::to_string(max)));
  return std::nullopt;
}

std::optional<double> JsonCursor::number(double min, double max, std::string_view what) const {
  const Json given = as_number(*value_);
  if (given.is_number()) {
    const double value = given.get<double>();
    if (std::isfinite(value) && value >= min && value <= max) return value;
  }
  expected(std::string(what));
  return std::nullopt;
}

std::optional<double> JsonCursor::probability() const { return number(0, 1, "a probability from 0 to 1"); }

std::optional<Duration> JsonCursor::signed_duration() const {
  if (!value_->is_string()) {
    expected(std::string(a_duration));
    return std::nullopt;
  }
  const ParsedDuration parsed = parse_duration(value_->get_ref<const std::string&>());
  if (parsed.value) return parsed.value;
  std::string found = describe(*value_);
  if (!parsed.reason.empty()) found += ", which is " + parsed.reason;
  expected(std::string(a_duration), std::move(found), parsed.suggestion);
  return std::nullopt;
}

std::optional<Duration> JsonCursor::duration() const {
  const std::optional<Duration> value = signed_duration();
  if (!value || *value >= Duration(0)) return value;
  expected("a duration that is not negative");
  return std::nullopt;
}

std::optional<Duration> JsonCursor::positive_duration() const {
  const std::optional<Duration> value = signed_duration();
  if (!value || *value > Duration(0)) return value;
  expected("a duration longer than zero");
  return std::nullopt;
}

std::optional<std::size_t> JsonCursor::word(const std::vector<std::string>& words) const {
  if (!value_->is_string()) {
    expected(quoted_choice(words));
    return std::nullopt;
  }
  const std::string& found = value_->get_ref<const std::string&>();
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == found) return i;
  }
  expected(quoted_choice(words), quote(found), suggest(found, words).value_or(""));
  return std::nullopt;
}

bool is_name(std::string_view text) {
  if (text.empty() || text.size() > limits::name_bytes) return false;
  for (const char c : text) {
    const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    const bool beyond_ascii = static_cast<unsigned char>(c) >= 0x80;
    if (!letter && !beyond_ascii && c != '-' && c != '_' && c != '.' && c != ':') return false;
  }
  return true;
}

std::optional<std::string> JsonCursor::new_name() const {
  if (value_->is_string() && is_name(value_->get_ref<const std::string&>())) return value_->get<std::string>();
  expected(std::string(a_name));
  return std::nullopt;
}

std::optional<std::vector<JsonCursor>> JsonCursor::elements(std::string_view what) const {
  if (!value_->is_array()) {
    expected(std::string(what));
    return std::nullopt;
  }
  std::vector<JsonCursor> result;
  result.reserve(value_->size());
  for (std::size_t i = 0; i < value_->size(); ++i) result.push_back(child((*value_)[i], i));
  return result;
}

std::optional<std::vector<JsonCursor::Member>> JsonCursor::members(std::string_view what) const {
  if (!value_->is_object()) {
    expected(std::string(what));
    return std::nullopt;
  }
  std::vector<Member> result;
  result.reserve(value_->size());
  for (const auto& [key, value] : value_->get_ref<const Json::object_t&>()) {
    result.push_back({key, child(value, std::string_view(key))});
  }
  return result;
}

std::vector<JsonCursor> JsonCursor::each_element() const { return elements().value_or(std::vector<JsonCursor>()); }

std::vector<JsonCursor::Member> JsonCursor::each_member() const { return members().value_or(std::vector<Member>()); }

bool JsonCursor::has_elements(std::size_t count) const {
  if (is_array() && value_->size() == count) return true;
  expected("an array of " + std::to_string(count));
  return false;
}

ObjectCursor::ObjectCursor(const JsonCursor& at, const ObjectSettings& settings, std::string_view what) : at_(at) {
  if (!at.value().is_object()) {
    at.expected(std::string(what.empty() ? settings.example : what));
    return;
  }
  is_object_ = true;
  const std::vector<const Setting*> known = keys_of(settings);
  for (const auto& [key, value] : at.value().get_ref<const Json::object_t&>()) {
    bool is_known = false;
    for (const Setting* setting : known) is_known = is_known || setting->name == key;
    if (is_known) {
      entries_.push_back({key, &value, false});
    } else if (at.problems().count() < limits::problems) {
      std::vector<std::string> names;
      for (const Setting* setting : known) names.emplace_back(setting->name);
      at.problems().add({pointer_of(key), "", "is not a known key", suggest(key, names).value_or("")});
    } else {
      at.problems().add({});  // only counted
    }
  }
}

bool ObjectCursor::has(std::string_view key) const {
  for (const Entry& entry : entries_) {
    if (entry.key == key) return true;
  }
  return false;
}

std::optional<JsonCursor> ObjectCursor::take(std::string_view key) {
  for (Entry& entry : entries_) {
    if (entry.key != key) continue;
    entry.consumed = true;
    return JsonCursor(*entry.value, pointer_of(key), at_.problems());
  }
  return std::nullopt;
}

std::vector<std::string> ObjectCursor::present(const std::vector<std::string>& keys) const {
  std::vector<std::string> result;
  for (const std::string& key : keys) {
    if (has(key)) result.push_back(key);
  }
  return result;
}

void ObjectCursor::missing(std::string_view key, std::string expected) const {
  at_.problems().add({pointer_of(key), std::move(expected), "nothing", ""});
}

void ObjectCursor::finish(std::string_view why) {
  for (Entry& entry : entries_) {
    if (entry.consumed) continue;
    entry.consumed = true;
    at_.problems().add(
        {pointer_of(entry.key), "", "has no effect" + (why.empty() ? std::string() : ' ' + std::string(why)), ""});
  }
}

}  // namespace lockstep
