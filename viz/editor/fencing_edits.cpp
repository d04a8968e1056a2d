#include "viz/editor/fencing_edits.hpp"

#include "viz/editor/lock_edits.hpp"
#include "viz/editor/process_edits.hpp"

namespace lockstep::viz {
namespace {

/// Unless a holder raises the fence before it reads, its predecessor's late write is accepted and then overwritten.
/// `is_due`: the client has acquired a lock, and raised no fence since.
void fence_reads(const Json& steps, const std::string& pointer, bool is_on, bool is_due, Json& overrides) {
  for (std::size_t i = 0; steps.is_array() && i < steps.size(); ++i) {
    const Json& step = steps[i];
    const std::string here = pointer_to(pointer, i);
    if (step.contains("loop")) fence_reads(step["loop"], here + "/loop", is_on, is_due, overrides);
    if (step.contains("raise_fence") && !is_on) overrides[here] = {{"sleep", "0s"}};
    if (step.contains("read") && is_on && is_due)
      overrides[here] = {{"loop", Json::array({{{"raise_fence", step["read"]}}, step})}, {"times", 1}};
    is_due = (is_due || step.contains("acquire")) && !step.contains("release") && !step.contains("raise_fence");
  }
}

/// Without an experiment nothing points at steps, so they are plainly inserted and removed.
void set_read_fences(Json& scenario, bool is_on) {
  const Json overrides = read_fence_overrides(scenario, is_on);
  for (auto next = overrides.rbegin(); next != overrides.rend(); ++next) {
    const Json::json_pointer at(next.key());
    Json& steps = scenario.at(at.parent_pointer());
    if (!steps.is_array() || scenario.contains("experiment"))
      scenario[at] = next.value();
    else if (is_on)
      steps.insert(steps.begin() + std::stoi(at.back()), next.value()["loop"].front());
    else
      steps.erase(std::stoul(at.back()));
  }
}

}  // namespace

Json read_fence_overrides(const Json& scenario, bool is_on) {
  Json overrides = Json::object();
  for (const ClientEntry& entry : clients_in(scenario)) {
    const Json& client = scenario.at(Json::json_pointer(entry.pointer));
    if (client.contains("does")) fence_reads(client["does"], entry.pointer + "/does", is_on, false, overrides);
    if (client.contains("read_modify_write") && (client.value("raise_fence", Json()) == true) != is_on)
      overrides[entry.pointer + "/raise_fence"] = is_on;
  }
  return overrides;
}

bool has_reads_to_fence(const Json& scenario) {
  return !read_fence_overrides(scenario, true).empty() || !read_fence_overrides(scenario, false).empty();
}

Fencing fencing_in(const Json& scenario) {
  if (!has_fencing(scenario)) return Fencing::off;
  const bool fences_reads = has_reads_to_fence(scenario) && read_fence_overrides(scenario, true).empty();
  return fences_reads ? Fencing::reads_and_writes : Fencing::writes;
}

Edit with_fencing_chosen(Json scenario, Fencing fencing, bool keeps_tokens) {
  const bool fences_reads = fencing == Fencing::reads_and_writes;
  if (fences_reads && !has_reads_to_fence(scenario)) return refused_edit("no client reads under the lock");
  if (fencing == Fencing::off && keeps_tokens) {
    set_token_checks(scenario, false);
    return checked_edit(std::move(scenario), "fencing off");
  }
  set_read_fences(scenario, fences_reads);
  Edit edit = with_fencing(std::move(scenario), fencing != Fencing::off);
  if (edit.scenario && fencing != Fencing::off) edit.note = fences_reads ? "fenced reads and writes" : "fenced writes";
  return edit;
}

}  // namespace lockstep::viz
