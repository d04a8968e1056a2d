#include "lab/search/matrix/cell_search.hpp"

#include <algorithm>
#include <stdexcept>

#include "algorithms/user/user_locks.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/search/explore/explore.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep::matrix {
namespace {

constexpr const char* worker = "worker";

/// A worker holds the lock; one client waits for it from the start, and another comes later. The work fits into the
/// TTL, unless the lock renews itself: then it outlasts the TTL and any lock-delay, so that it depends on the renewals.
Scenario fault_free_scenario(const Algorithm& lock, const Setup& setup, const MatrixOptions& options) {
  Json algorithm = {{"name", lock.name}, {"retry_count", "forever"}, {"retry_delay", {{"uniform", {"1s", "2s"}}}}};
  if (lock.uses("ttl")) algorithm["ttl"] = lock.stays_alive ? "15s" : "40s";
  if (const LuaSource* script = lua_source_of(lock.defaults)) {
    algorithm.erase("name");
    algorithm.update({{"lua_name", script->name}, {"lua", script->text}});
  }
  if (lock.uses("permits")) algorithm["permits"] = 1;
  const bool writes = lock.others_max == nullptr;
  const bool has_tokens = options.fenced && (lock.has_tokens || lock.uses("fencing"));
  if (has_tokens && !lock.has_tokens) algorithm["fencing"] = true;
  const auto client = [&](const char* starts, const char* length, bool is_rival) {
    Json steps = Json::array({{{"acquire", "job"}}});
    if (has_tokens) steps.push_back({{"raise_fence", "data"}});
    if (writes) steps.push_back({{"read", "data"}});
    steps.push_back({{"work", length}});
    if (writes) steps.push_back({{"write", "data"}});
    steps.push_back({{"release", "job"}});
    steps.push_back({{"sleep", "1h"}});  // so the end of its session cleans up nothing
    Json json = {{"starts", starts}, {"if_server_dies", "fails"}, {"does", steps}};
    if (options.watches && lock.loss_signal != LossSignal::never) json["on_refused_renewal"] = "leave";
    if (is_rival && !lock.excluded_by.empty()) json["algorithm"] = {{"name", lock.excluded_by}};
    return json;
  };
  // Without a TTL or a session, it may take a reaper's interval until anything frees the lock.
  Json json = {{"title", std::string(lock.name) + " under a fault"},
               {"duration", lock.uses("ttl") || lock.stays_alive ? "4min" : "13min"},
               {"network", {{"one_way_delay", "1ms"}}},
               {"algorithm", algorithm},
               {"storage", {{"name", "data"}, {"checks_fencing_token", has_tokens}}},
               {"clients",
                {{worker, client("6s", lock.stays_alive ? "80s" : "30s", false)},
                 {"other", client("7s", "3s", true)},
                 {"third", client("25s", "3s", true)}}},
               {"bounds", {{"stuck_lock", "2min"}, {"starvation", "3min"}}}};
  json.merge_patch(Json::parse(setup.scenario));
  json.merge_patch(Json::parse(setup.quick_failover));
  ReadResult read = read_scenario_json(json, "matrix.json", "", options.lock_command);
  if (!read.scenario) throw std::logic_error(format_problems("the matrix's scenario", read.problems));
  return std::move(*read.scenario);
}

std::string_view menu_of(Trouble trouble) {
  switch (trouble) {
    case Trouble::holder_pause:
    case Trouble::pause_before:
      return "pause";
    case Trouble::server_clock:
    case Trouble::client_clock:
      return "step_clock";
    case Trouble::server_restart:
      return "crash<=5s";
    case Trouble::late_release:
      return "stall";
    case Trouble::partition:
      return "partition";
    default:
      return "crash";
  }
}

bool belongs_to(Trouble trouble, const Setup& setup, const explore::Placement& placement, const Trace& trace) {
  const explore::Target& target = *placement.target;
  const bool hits_worker = target.client && trace.name_of(target.client) == worker;
  // Of several single nodes, the first stands for all.
  const bool cuts_off_nodes = hits_worker && !target.servers.empty() && !target.isolates &&
                              (target.servers.size() > 1 || trace.name_of(target.servers.front()) == setup.first);
  switch (trouble) {
    case Trouble::holder_crash:
      return hits_worker;
    case Trouble::holder_pause:
      return hits_worker && placement.point.phase != Phase::asking;
    case Trouble::pause_before:
      return hits_worker && placement.point.phase == Phase::asking;
    case Trouble::client_clock:
      return static_cast<bool>(target.client);
    case Trouble::late_release:
      return cuts_off_nodes && placement.point.phase == Phase::releasing &&
             target.fault.groups.front().front() == worker;
    case Trouble::partition:
      return cuts_off_nodes;
    default:
      return !target.client && target.fault.processes.front() == setup.first;
  }
}

int severity(Harm harm) { return harm == Harm::blocks ? 1 : 2 * static_cast<int>(harm); }

Harm harm_of(const explore::Finding& finding) {
  const auto has = [&finding](Check check) { return finding.failure.checks[static_cast<std::size_t>(check)]; };
  if (has(Check::stale_write) || has(Check::lost_update)) return Harm::data;
  if (has(Check::mutual_exclusion) || has(Check::lease_overlap)) return Harm::both;
  if (has(Check::foreign_release)) return Harm::touched;
  if (finding.failure.mechanism == Mechanism::overtaken) return Harm::none;  // few locks promise an order
  if (finding.only_blocks) return Harm::blocks;
  return has(Check::stuck_lock) || has(Check::starvation) || has(Check::deadlock) ? Harm::nobody : Harm::none;
}

/// A fault that does no harm by itself, and leaves the lock on fewer servers: the worker reaches only a bare majority,
/// or the master does not reach its replicas.
std::optional<FaultSpec> second_fault(const Algorithm& lock, const Setup& setup, Trouble trouble,
                                      const Scenario& scenario) {
  const bool hits_server = trouble == Trouble::server_clock || trouble == Trouble::server_restart;
  if (trouble != Trouble::failover && !(lock.majority && hits_server)) return std::nullopt;
  std::vector<std::string> others;
  for (const NodeSpec& node : scenario.nodes)
    if (node.name != setup.first) others.push_back(node.name);
  if (lock.majority)
    others.erase(others.begin(), others.begin() + static_cast<std::ptrdiff_t>(scenario.nodes.size() / 2));
  return FaultSpec{.name = "partition",
                   .at = Distribution::constant(5s),
                   .kind = FaultKind::partition,
                   .groups = {{lock.majority ? worker : std::string(setup.first)}, others}};
}

SearchedCell search_one_fault(const Algorithm& lock, const Setup& setup, Trouble trouble, const Scenario& scenario,
                              bool wants_witness) {
  SearchedCell found{{std::string(lock.name), trouble, Harm::none}, scenario};
  const Harm worst_possible = lock.others_max == nullptr ? Harm::data : Harm::both;
  const auto worst_of = [](const explore::Result& result) {
    return std::max_element(result.findings.begin(), result.findings.end(),
                            [](const explore::Finding& a, const explore::Finding& b) {
                              return severity(harm_of(a)) < severity(harm_of(b));
                            });
  };
  std::vector<std::string> no_problems;
  explore::Options options{
      .menu = explore::parse_menu(menu_of(trouble), no_problems),
      .max_faults = trouble == Trouble::none ? 0U : 1U,
      .horizon = scenario.duration,
      .finishes = false,
      .timing = {.varies_delays = false, .has_races = trouble == Trouble::none && scenario.faults.empty()},
      .compares = false};
  if (trouble == Trouble::failover) options.menu.front().magnitude = explore::Magnitude::none;  // it stays down
  options.allows = [&](const explore::Placement& placement, const Trace& trace) {
    if (!belongs_to(trouble, setup, placement, trace)) return false;
    if (found.witness->faults.size() == scenario.faults.size()) {
      const explore::MenuItem& item = *placement.target->item;
      FaultSpec& fault = found.witness->faults.emplace_back(placement.fault(trace));
      fault.name = item.name;
      explore::set_magnitude(fault, item.magnitude, std::min(item.bound, Duration(1min).count()), scenario.network);
    }
    return true;
  };
  options.progress = [&](const explore::Result& result) {
    if (!result.findings.empty()) found.cell.harm = harm_of(*worst_of(result));
  };
  options.should_stop = [&] { return found.cell.harm == worst_possible; };

  explore::Result result = explore::search(scenario, options);
  if (!result.incidents.empty()) {
    const explore::Incident& first = result.incidents.front();
    const std::string text = first.what + "\n" + compact_text(to_json(first.scenario));
    if (first.is_defect) throw std::runtime_error(text);
    throw RunError(text);
  }
  options.progress(result);
  found.cell.runs = result.runs();
  // A failover is over once another server has taken over, although the old one stays down.
  if (trouble == Trouble::failover && found.cell.harm == Harm::blocks) found.cell.harm = Harm::nobody;
  if (!wants_witness) {
    found.witness.reset();
  } else if (found.cell.harm != Harm::none) {
    result.findings = {*worst_of(result)};
    explore::finish(result, scenario, options);
    found.witness = std::move(result.findings.front().scenario);
    found.witness->expect = {};  // people change a saved cell to see what else happens
  }
  return found;
}

}  // namespace

SearchedCell search_cell(const Algorithm& lock, Trouble trouble, const MatrixOptions& options, bool wants_witness) {
  const Servers wanted = lock.majority ? Servers::five : trouble == Trouble::failover ? Servers::replica : Servers::one;
  const std::span<const Setup> setups = service_named(lock.service).setups;
  const auto setup =
      std::find_if(setups.begin(), setups.end(), [wanted](const Setup& one) { return one.servers == wanted; });
  if (setup == setups.end() || (trouble == Trouble::failover && lock.majority))
    return {{std::string(lock.name), trouble, Harm::absent}, std::nullopt};

  Scenario scenario = fault_free_scenario(lock, *setup, options);
  SearchedCell single = search_one_fault(lock, *setup, trouble, scenario, wants_witness);
  const std::optional<FaultSpec> second = second_fault(lock, *setup, trouble, scenario);
  if (!second || severity(single.cell.harm) >= severity(Harm::both)) return single;
  scenario.faults.push_back(*second);
  if (severity(search_one_fault(lock, *setup, Trouble::none, scenario, false).cell.harm) >= severity(Harm::both))
    return single;
  SearchedCell pair = search_one_fault(lock, *setup, trouble, scenario, wants_witness);
  pair.cell.needs_second_fault = true;
  single.cell.runs = pair.cell.runs += single.cell.runs;
  return severity(pair.cell.harm) >= severity(Harm::both) ? pair : single;
}

}  // namespace lockstep::matrix
