#include "lab/search/explore/replay.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/search/explore/judging.hpp"
#include "lab/search/explore/retiming.hpp"
#include "sim/kernel/defect.hpp"

namespace lockstep::explore {
namespace {

Scenario with_timing_of(const Scenario& saved, Scenario now) {
  for (ClientSpec& client : now.clients)
    for (const ClientSpec& then : saved.clients)
      if (then.name == client.name) client.starts = then.starts;
  if (!analysis::program_of(now).empty() && now.clients.size() == saved.clients.size()) now.clients = saved.clients;
  now.arrivals = saved.arrivals.empty() ? saved.arrivals : now.arrivals;
  now.network.one_way_delay = saved.network.one_way_delay;
  now.network.links = saved.network.links;
  now.seed = saved.seed;
  return now;
}

Replay replay(const std::string& file, const Scenario& own, const std::vector<analysis::Program>& programs,
              Judging judging) {
  const Options& options = judging.options;
  const ReadResult saved = read_scenario_file(file, own.lock_command);
  if (!saved.scenario) return {file, "it is not a valid scenario"};
  const auto program = std::find_if(programs.begin(), programs.end(), [&](const analysis::Program& one) {
    return one.name == analysis::program_of(*saved.scenario);
  });
  if (program == programs.end()) return {file, "its program is not among those of this search"};
  const Scenario& scenario = program->name.empty() ? own : program->scenario;
  if (options.compares && program->contract.applies) judging.contract = &program->contract;
  Scenario now = scenario;
  now.expect = {};
  now.duration = std::max(now.duration, saved.scenario->duration);
  if (program->name.empty()) now.duration = options.horizon.value_or(now.duration);
  const Scenario base = now;
  bool is_allowed = true;
  for (const FaultSpec& fault : saved.scenario->faults) {
    if (!is_injected(fault) || std::find(now.faults.begin(), now.faults.end(), fault) != now.faults.end()) continue;
    is_allowed = is_allowed && is_on_menu(fault, options.menu, now);
    now.faults.push_back(fault);
  }
  for (const Choice& choice : saved.scenario->choices) {
    if (std::find(now.choices.begin(), now.choices.end(), choice) != now.choices.end()) continue;
    is_allowed = is_allowed &&
                 std::any_of(options.menu.begin(), options.menu.end(), [](const MenuItem& item) { return !item.kind; });
    now.choices.push_back(choice);
  }
  const std::size_t count = now.faults.size() + now.choices.size() - scenario.faults.size() - scenario.choices.size();
  if (!is_allowed || count > options.max_faults) return {file, "its faults are outside --faults or --max-faults"};
  if (!read_scenario_json(to_json(now), now.file, "").scenario)
    return {file, "its faults do not fit the scenario any more"};
  const DefectsThrow defects_throw;
  try {
    Replay replayed{file, "", judging.findings_in(now, run(now))};
    std::erase_if(replayed.findings, [](const Finding& finding) { return finding.only_blocks; });
    if (const Scenario then = with_timing_of(*saved.scenario, now); replayed.findings.empty() && then != now) {
      if (Retiming(base, run(base), options.timing, options.menu).admits(then) &&
          read_scenario_json(to_json(then), then.file, "").scenario)
        replayed.findings = judging.findings_in(then, run(then));
      else if (count == 0)
        return {file, "its timing is outside that of the search"};
    }
    if (count == 0 && replayed.findings.empty())
      if (auto blocked = analysis::find_blocking_lock(scenario)) replayed.findings = {finding_of(std::move(*blocked))};
    std::erase_if(replayed.findings, [](const Finding& finding) { return finding.only_blocks; });
    for (Finding& finding : replayed.findings) {
      finding.size = {static_cast<std::int64_t>(count), 1};  // behind what the search itself finds with as many faults
      finding.runs = 0;
    }
    return replayed;
  } catch (const std::exception& error) {
    return {file, std::string("it has no verdict: ") + error.what()};
  }
}

}  // namespace

std::string file_name_of(const Finding& finding, const Scenario& scenario) {
  return fmt::format("{}.{}.json", scenario.name, finding.name());
}

std::vector<Replay> replay_saved(const std::string& folder, const Scenario& scenario, const Options& options) {
  std::vector<Replay> replays;
  std::vector<std::string> kinds = check_names();
  kinds.insert(kinds.end(), {"expect", "obligation"});
  std::vector<std::string> files;
  for (const std::string& file : scenarios_below(folder).files)
    for (const std::string& kind : kinds)
      if (stem_of(file).starts_with(fmt::format("{}.{}.", scenario.name, kind))) files.push_back(file);
  if (files.empty()) return replays;
  const std::vector<analysis::Program> programs = programs_of(scenario, options);
  const Judging judging{options, nullptr, obligations_broken_by_reference(scenario, options)};
  for (const std::string& file : files) replays.push_back(replay(file, scenario, programs, judging));
  return replays;
}

}  // namespace lockstep::explore
