#include "viz/editor/experiment/file_form.hpp"

#include <algorithm>
#include <filesystem>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/write.hpp"
#include "viz/editor/experiment/settings.hpp"
#include "viz/editor/experiment/variants.hpp"

namespace lockstep::viz {
namespace {

/// Whatever the order of their keys, which a view's patch does not keep.
bool is_same_json(const Json& one, const Json& other) { return Json::diff(one, other).empty(); }

Json with_changes(Json filed, const Json& before, const Json& after) {
  if (is_same_json(before, after)) return filed;
  if (filed.is_array() && before.is_array() && after.is_array() && filed.size() == before.size()) {
    Json list = Json::array();
    for (std::size_t i = 0; i < after.size(); ++i) {
      const auto same = static_cast<std::size_t>(
          std::find_if(before.begin(), before.end(), [&](const Json& one) { return is_same_json(one, after[i]); }) -
          before.begin());
      if (after.size() == before.size())
        list.push_back(with_changes(filed[i], before[i], after[i]));
      else
        list.push_back(same < filed.size() ? filed[same] : after[i]);
    }
    return list;
  }
  if (!filed.is_object() || !before.is_object() || !after.is_object()) return after;
  for (const auto& member : before.items())
    if (!after.contains(member.key())) filed.erase(member.key());
  for (const auto& member : after.items())
    if (const Json old = before.value(member.key(), Json()); !is_same_json(old, member.value())) {
      Json changed = with_changes(filed.value(member.key(), Json()), old, member.value());
      filed[member.key()] = std::move(changed);
    }
  return filed;
}

/// with_changes() puts a client that was renamed last, but their order decides ties.
void order_clients_as(const Json& edited, Json& merged) {
  for (const char* group : {"clients", "populations"}) {
    if (!edited.contains(group) || !merged.contains(group) || !merged[group].is_object()) continue;
    Json ordered = Json::object();
    for (const auto& client : edited[group].items())
      if (merged[group].contains(client.key())) ordered[client.key()] = merged[group][client.key()];
    if (ordered.size() == merged[group].size()) merged[group] = std::move(ordered);
  }
}

/// The editor lists a population's members. A fault has to name the population, to follow a count that varies.
void name_populations(Json& scenario, const Json& meaning, const std::string& file) {
  Json groups = scenario.value("populations", Json::object());
  if (scenario.contains("jobs") && groups.is_object()) groups[std::string(job_workers)] = nullptr;
  if (groups.is_object()) groups["nodes"] = nullptr;
  const Json faults = scenario.value("faults", Json::array());
  for (std::size_t i = 0; i < faults.size(); ++i)
    for (const auto& member : faults[i].items())
      for (const auto& group : groups.items()) {
        // The only server is "nodes" too, but only a fault that was written so has that in its name.
        if (group.key() == "nodes" ? !faults[i].value("name", "").starts_with(member.key() + " nodes")
                                   : !member.value().is_array())
          continue;
        Json named = scenario;
        named["faults"][i][member.key()] = group.key();
        if (editors_form(named, file) == meaning) scenario = std::move(named);
      }
}

/// "redlock and redlock + fencing, by TTL".
std::string title_of_experiment(const Json& scenario) {
  const Json variants = experiment_part(scenario, "variants"), parameters = experiment_part(scenario, "parameters");
  std::string title = variants.size() > 2 ? std::to_string(variants.size()) + " locks compared"
                      : variants.empty()  ? "Results"
                                          : variants.begin().key();
  if (variants.size() == 2) title += " and " + (++variants.begin()).key();
  const char* joint = ", by ";
  for (const auto& parameter : parameters.items())
    if (parameter.key().starts_with('/'))
      title += std::exchange(joint, " and ") + setting_title(scenario, parameter.key());
  return title;
}

/// As the reader of experiments words it.
std::string place_in_experiment(const std::string& parent, const std::string& key) {
  return key.find('/') == std::string::npos ? pointer_to(parent, key) : parent + '/' + quote(key);
}

/// True: nothing is left of it but the points that it was about.
bool remove_below(Json& values, const std::string& pointer, const std::vector<std::string>& pointers) {
  if (std::count(pointers.begin(), pointers.end(), pointer) > 0) return true;
  const auto is_below = [&pointer](const std::string& one) { return one.starts_with(pointer + '/'); };
  if (!values.is_structured() || std::none_of(pointers.begin(), pointers.end(), is_below)) return false;
  Json kept = values.is_array() ? Json::array() : Json::object();
  for (const auto& item : values.items()) {
    if (remove_below(item.value(), place_in_experiment(pointer, item.key()), pointers)) continue;
    if (kept.is_array())
      kept.push_back(item.value());
    else
      kept[item.key()] = item.value();
  }
  values = std::move(kept);
  return values.size() == (values.contains("at") ? 1 : 0);
}

}  // namespace

Json experiment_file_at(const std::string& path, const LockCommand& command) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return nullptr;  // a pipe cannot be read twice
  const Json values = read_values_of_file(path, command).json.value_or(Json());
  return values.contains("experiment") ? values : Json();
}

void copy_experiment(const Json& from, Json& to) {
  if (!from.contains("experiment")) return;
  to.erase("experiment");  // it comes last
  to["experiment"] = from["experiment"];
}

Json editors_form(const Json& scenario, const std::string& file) {
  const ReadResult read = read_scenario_json(scenario, file, directory_of(file));
  if (!read.scenario) return nullptr;
  Json written = to_json(*read.scenario);
  copy_experiment(scenario, written);
  return written;
}

Json short_form(Json edited, const std::string& file) {
  for (const char* key : {"question", "source", "lesson", "exercise", "answer", "expect"}) edited.erase(key);
  const Json meaning = editors_form(edited, file);
  if (meaning.is_null()) return edited;
  const auto drop_if_default = [&](const Json::json_pointer& at) {
    Json shorter = edited;
    shorter[at.parent_pointer()].erase(at.back());
    if (editors_form(shorter, file) == meaning) edited = std::move(shorter);
  };
  for (const char* key : {"algorithm", "network", "storage", "bounds"}) {
    const Json section = edited.value(key, Json());
    if (!section.is_object()) continue;
    for (const auto& member : section.items())
      if (member.key() != "name" && member.key() != "ttl" && member.key() != "one_way_delay")
        drop_if_default(Json::json_pointer() / key / member.key());
  }
  for (const char* key : {"/seed", "/bounds"}) drop_if_default(Json::json_pointer(key));
  name_populations(edited, meaning, file);
  copy_experiment(meaning, edited);
  Json titled = {{"title", title_of_experiment(edited)}};
  titled.update(edited);
  return titled;
}

Json authors_form(const Json& filed, const Json& original, const Json& edited, const std::string& file) {
  if (original == edited) return filed;
  const Json meaning = editors_form(edited, file);
  if (meaning.is_null()) return edited;
  Json merged = with_changes(filed, original, edited);
  order_clients_as(edited, merged);
  if (editors_form(merged, file).is_null()) {
    // A short form does not mix with the long one, so each changed section is taken whole.
    for (const auto& section : edited.items())
      if (section.value() != original.value(section.key(), Json())) merged[section.key()] = section.value();
  }
  // A default may follow a value that was changed, which it does not in the editor.
  merged = with_changes(merged, editors_form(merged, file), meaning);
  copy_experiment(edited, merged);
  if (editors_form(merged, file) != meaning) merged = edited;
  name_populations(merged, meaning, file);
  if (filed.contains("experiment") && merged.value("title", Json()) == title_of_experiment(filed))
    merged["title"] = title_of_experiment(merged);
  return merged;
}

bool has_expectations(const Json& experiment) {
  if (!experiment.is_object()) return false;
  const Json variants = experiment.value("variants", Json::object());
  return experiment.contains("expect") ||
         std::any_of(variants.begin(), variants.end(), [](const Json& one) { return one.contains("expect"); });
}

void remove_expectations(Json& scenario, const std::vector<std::string>& pointers) {
  const auto remove_of = [&pointers](Json& owner, const std::string& place) {
    if (owner.contains("expect") && remove_below(owner["expect"], place + "/expect", pointers)) owner.erase("expect");
  };
  remove_of(scenario["experiment"], "/experiment");
  if (experiment_part(scenario, "variants").empty()) return;
  for (const auto& variant : scenario["experiment"]["variants"].items())
    remove_of(variant.value(), place_in_experiment("/experiment/variants", variant.key()));
}

void add_missing_expectations(Json& experiment, const Json& by_variant) {
  if (!experiment.is_object() || experiment.contains("expect")) return;
  for (const auto& [name, expect] : by_variant.items()) {
    const Json::json_pointer owner = name.empty() ? Json::json_pointer() : Json::json_pointer("/variants") / name;
    if (!expect.empty() && experiment.contains(owner)) experiment[owner].emplace("expect", Json(expect));
  }
}

}  // namespace lockstep::viz
