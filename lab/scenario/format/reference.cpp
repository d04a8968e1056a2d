#include "lab/scenario/format/reference.hpp"

#include "algorithms/registry.hpp"
#include "lab/scenario/format/caveat_kinds.hpp"
#include "sim/services/list/services.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/write_parts.hpp"

namespace lockstep {
namespace {

std::vector<const ObjectSettings*> documented_objects() {
  std::vector<const ObjectSettings*> objects = all_objects();
  objects.push_back(&client_settings);
  for (const LockService* service : lock_services())
    for (const ObjectSettings* own : {service->node, service->whole})
      if (own != nullptr) objects.push_back(own);
  for (const Algorithm& algorithm : algorithms())
    if (algorithm.defaults.own.settings() != nullptr) objects.push_back(algorithm.defaults.own.settings());
  return objects;
}

const ObjectSettings* object_named(std::string_view name) {
  for (const ObjectSettings* object : documented_objects())
    if (object->name == name) return object;
  return nullptr;
}

/// What a service has of its own stands in a table of its own.
void add_rows(const ObjectSettings& object, std::string& table) {
  for (const Setting& row : object.rows) {
    if (row.type == ValueType::own && &object == &object_of(ObjectKind::fault))
      for (const ObjectSettings* own : own_fault_settings()) add_rows(*own, table);
    if (row.type == ValueType::own) continue;
    if (row.type == ValueType::included) {
      add_rows(*row.object_settings, table);
      continue;
    }
    std::string by_default = writing::default_text(object, row);
    const bool is_value = by_default.find(' ') == std::string::npos && by_default.find_first_of("\"0123456789[{") == 0;
    if (is_value || by_default == "true" || by_default == "false") by_default = '`' + by_default + '`';
    table += "| `" + std::string(row.name) + "` | " + text_of(row) + " | " + by_default + " |\n";
  }
}

std::string table_of(const ObjectSettings& object) {
  std::string table = "| key | description | default |\n| --- | --- | --- |\n";
  add_rows(object, table);
  return table;
}

std::string table_of_algorithms() {
  std::string table = "| algorithm | description | options |\n| --- | --- | --- |\n";
  for (const Algorithm& algorithm : algorithms()) {
    std::string options;
    for (const std::string_view option : algorithm.options)
      options.append(options.empty() ? "`" : ", `").append(option) += '`';
    table.append("| `").append(algorithm.name).append("` | ").append(algorithm.summary) += " | " + options + " |\n";
  }
  return table;
}

std::string list_of_checks() {
  std::string list;
  for (const std::string& name : check_names())
    list.append("- `").append(name).append("`: ").append(explain(*check_named(name))) += '\n';
  return list;
}

std::string list_of_caveats() {
  std::string list;
  for (const CaveatWord& word : caveat_words)
    list.append("- `").append(word.name).append(word.subject.empty() ? "" : ":").append(word.subject).append("`: ").append(word.text) += '\n';
  return list;
}

std::string table_of_metrics() {
  constexpr std::string_view units[] = {"number", "duration", "share", "number", "per second"};
  std::string table = "| metric | type | description |\n| --- | --- | --- |\n";
  for (const MetricWord& metric : metric_words())
    table.append("| `").append(metric.pattern).append("` | ").append(units[static_cast<std::size_t>(metric.unit)]) +=
        " | " + std::string(metric.text) + " |\n";
  return table;
}

/// "persistence.mode"
std::string words_of(std::string_view name) {
  std::string list;
  const std::size_t dot = name.find('.');
  const ObjectSettings* object = object_named(name.substr(0, dot));
  if (object == nullptr || dot == std::string_view::npos) return list;
  for (const Setting& row : object->rows) {
    if (row.name != name.substr(dot + 1)) continue;
    for (const Word& word : row.words) list += "- `" + std::string(word.name) + "`: " + std::string(word.text) + '\n';
  }
  return list;
}

/// What a line such as `<!-- keys: persistence -->` stands for; empty: nothing.
std::string meant_by(std::string_view line) {
  if (line == "<!-- algorithms -->") return table_of_algorithms();
  if (line == "<!-- checks -->") return list_of_checks();
  if (line == "<!-- caveats -->") return list_of_caveats();
  if (line == "<!-- metrics -->") return table_of_metrics();
  constexpr std::string_view keys = "<!-- keys: ", words = "<!-- words: ", end = " -->";
  const auto name_after = [&](std::string_view begin) { return line.substr(begin.size(), line.rfind(end) - begin.size()); };
  if (line.substr(0, words.size()) == words) return words_of(name_after(words));
  if (line.substr(0, keys.size()) != keys) return "";
  const ObjectSettings* object = object_named(name_after(keys));
  return object == nullptr ? "" : table_of(*object);
}

}  // namespace

std::string with_tables(std::string_view page) {
  std::string text;
  bool is_old = false;  // a line of a table that has been written anew
  while (!page.empty()) {
    const std::size_t end = page.find('\n');
    const std::string_view line = page.substr(0, end);
    page.remove_prefix(end == std::string_view::npos ? page.size() : end + 1);
    if (line.empty()) is_old = false;
    if (is_old) continue;
    text.append(line) += '\n';
    const std::string anew = meant_by(line);
    text += anew;
    is_old = !anew.empty();
  }
  return text;
}

}  // namespace lockstep
