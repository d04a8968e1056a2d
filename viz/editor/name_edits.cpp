#include "viz/editor/name_edits.hpp"

#include <algorithm>
#include <cctype>
#include <set>

#include "lab/scenario/format/reader.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/editor/process_edits.hpp"

namespace lockstep::viz {
namespace {

class Renaming {
 public:
  Renaming(std::string old_name, std::string name, bool is_population)
      : old_(std::move(old_name)), new_(std::move(name)), is_population_(is_population) {}

  /// Where the name is a word of its own: "disk/file", "first_grant.alice", or a population's "worker-2".
  std::string in_text(std::string text) const {
    const auto joins = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '-' || c > '~'; };
    for (std::size_t at = text.find(old_); at != std::string::npos; at = text.find(old_, at + 1)) {
      const std::size_t end = at + old_.size();
      const bool is_member = is_population_ && text[end] == '-' && text[end + 1] >= '1' && text[end + 1] <= '9';
      if ((at > 0 && joins(static_cast<unsigned char>(text[at - 1]))) ||
          (joins(static_cast<unsigned char>(text[end])) && !is_member))
        continue;
      text.replace(at, old_.size(), new_);
      at += new_.size();
    }
    return text;
  }

  /// The order stays, since that of the clients matters.
  void in_key(Json& object, const std::string& key) const {
    Json renamed = Json::object();
    for (const auto& member : object.items())
      renamed[member.key() == key ? in_text(key) : member.key()] = member.value();
    object = std::move(renamed);
  }

  void in_declaration(Json& scenario) const {
    for (const char* group : {"clients", "populations"})
      if (scenario.contains(group)) in_key(scenario[group], old_);
    if (std::vector<std::string> nodes = node_names(scenario); std::count(nodes.begin(), nodes.end(), old_) > 0) {
      std::replace(nodes.begin(), nodes.end(), old_, new_);
      scenario["nodes"].erase("count");
      scenario["nodes"]["names"] = nodes;
    }
    for (const Json::json_pointer& at : stores_in(scenario)) {
      Json& store = scenario[at];
      if (store.value("name", "") != old_) continue;
      store["name"] = new_;
      if (store.contains("registers")) in_key(store["registers"], old_);
    }
  }

  /// A server may be called "redis" like its service, and a client like a lock. So only the reader can tell what refers
  /// to the process: whatever it rejects now.
  void in_references(Json& scenario) const {
    std::set<std::string> tried;
    for (Json before; std::exchange(before, scenario) != scenario;)
      for (const Problem& problem : read_scenario_json(scenario, "scenario", "").problems) {
        if (!problem.pointer.starts_with('/') || !tried.insert(problem.pointer).second) continue;
        const Json::json_pointer at(problem.pointer);
        if (!scenario.contains(at)) continue;
        if (Json& value = scenario[at]; value.is_string() && value != in_text(value))
          value = in_text(value);
        else if (Json& parent = scenario[at.parent_pointer()]; parent.is_object())
          in_key(parent, at.back());
      }
  }

  /// For the parts that the reader does not check: an experiment, and the streams of recorded choices.
  void in_all(Json& value) const {
    if (value.is_string()) value = in_text(value);
    if (!value.is_structured()) return;
    std::vector<std::string> keys;
    for (const auto& member : value.items()) {
      const std::string& key = member.key();
      if (!key.ends_with("service") && key.find("algorithm") == std::string::npos) in_all(member.value());
      if (key.find_first_of("/.") != std::string::npos) keys.push_back(key);
    }
    for (const std::string& key : keys) in_key(value, key);
  }

 private:
  std::string old_, new_;
  bool is_population_;
};

}  // namespace

Edit with_title(Json scenario, const std::string& title) {
  if (title.empty()) return refused_edit("expected a title");
  scenario["title"] = title;
  return checked_edit(std::move(scenario), "another title");
}

std::vector<std::string> names_to_edit(const Json& scenario) {
  std::vector<std::string> names;
  for (const ClientEntry& client : clients_in(scenario)) names.push_back(client.name);
  for (const std::string& node : node_names(scenario)) names.push_back(node);
  for (const Json::json_pointer& store : stores_in(scenario))
    if (const std::string name = scenario.at(store).value("name", "");
        !name.empty() && std::count(names.begin(), names.end(), name) == 0)
      names.push_back(name);
  return names;
}

Edit with_name(Json scenario, const std::string& old_name, const std::string& name) {
  const std::vector<std::string> names = names_to_edit(scenario);
  if (std::count(names.begin(), names.end(), old_name) == 0)
    return refused_edit("nothing is called " + quote(old_name));
  if (std::count(names.begin(), names.end(), name) > 0) return refused_edit(quote(name) + " is taken");
  if (name.empty()) return refused_edit("expected the old name and the new one");
  const Renaming renaming(old_name, name, scenario.value("populations", Json()).contains(old_name));
  renaming.in_declaration(scenario);
  for (const char* part : {"experiment", "choices"})
    if (scenario.contains(part)) renaming.in_all(scenario[part]);
  renaming.in_references(scenario);
  return checked_edit(std::move(scenario), "rename " + old_name + " to " + name);
}

}  // namespace lockstep::viz
