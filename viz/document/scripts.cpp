#include "viz/document/scripts.hpp"

#include <algorithm>

#include "lab/scenario/format/lua_file_name.hpp"
#include "viz/document/disk.hpp"

namespace lockstep::viz {
namespace {

std::string text_of_script(const Json& lua) {
  std::string text;
  for (const Json& line : lua)  // a string is its own only element
    if (line.is_string()) text += line.get<std::string>() + '\n';
  return text.substr(0, text.find_last_not_of('\n') + 1);
}

void add_scripts(const Json& values, const std::string& pointer, std::vector<Script>& found) {
  if (!values.is_structured()) return;
  for (const auto& item : values.items()) {
    const std::string place = pointer_to(pointer, item.key());
    const Json& value = item.value();
    if (value.is_object() || (item.key() != "lua" && !item.key().ends_with("/lua"))) {
      add_scripts(value, place, found);
    } else if (value.is_string() && is_lua_file_name(value.get<std::string>())) {
      found.push_back({place, file_name_in(value.get<std::string>()), ""});
    } else {
      const Json name = values.value(item.key() + "_name", Json());
      found.push_back({place, name.is_string() ? name.get<std::string>() : "script", text_of_script(value)});
    }
  }
}

}  // namespace

std::vector<Script> scripts_in(const Json& values) {
  std::vector<Script> found;
  add_scripts(values, "", found);
  return found;
}

std::vector<Script> dropped_scripts(const Json& before, const Json& after) {
  std::vector<Script> dropped = scripts_in(before);
  const std::vector<Script> kept = scripts_in(after);
  std::erase_if(dropped, [&kept](const Script& one) {
    return one.text.empty() || std::any_of(kept.begin(), kept.end(), [&one](const Script& other) {
             return other.text == one.text || (other.pointer == one.pointer && other.name == one.name);
           });
  });
  return dropped;
}

}  // namespace lockstep::viz
