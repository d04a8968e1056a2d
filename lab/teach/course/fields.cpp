#include "lab/teach/course/fields.hpp"

#include <algorithm>

#include "lab/input/suggestion.hpp"

namespace lockstep::course {

Fields::Fields(const JsonCursor& at, std::initializer_list<std::string> required,
               std::initializer_list<std::string> optional)
    : members_(at.members().value_or(std::vector<JsonCursor::Member>())) {
  if (!at.is_object()) return;
  std::vector<std::string> known = required;
  known.insert(known.end(), optional);
  for (const JsonCursor::Member& member : members_)
    if (std::find(known.begin(), known.end(), member.key) == known.end())
      member.value.complain("is not a known key", suggest(member.key, known).value_or(""));
  for (const std::string& key : required)
    if (!find(key)) at.problems().add({pointer_to(at.pointer(), key), "", "is missing", ""});
}

std::optional<JsonCursor> Fields::find(const std::string& key) const {
  for (const JsonCursor::Member& member : members_)
    if (member.key == key) return member.value;
  return std::nullopt;
}

std::string Fields::text(const std::string& key) const {
  const std::optional<JsonCursor> found = find(key);
  if (!found) return "";
  if (!found->is_array()) return found->text().value_or("");
  std::string joined;
  for (const JsonCursor& line : elements(key)) joined += (joined.empty() ? "" : " ") + line.text().value_or("");
  return joined;
}

std::vector<JsonCursor> Fields::elements(const std::string& key) const {
  const std::optional<JsonCursor> found = find(key);
  return found ? found->elements().value_or(std::vector<JsonCursor>()) : std::vector<JsonCursor>();
}

}  // namespace lockstep::course
