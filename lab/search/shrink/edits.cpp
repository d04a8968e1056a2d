#include "lab/search/shrink/edits.hpp"

#include <algorithm>
#include <cstdlib>

namespace lockstep::shrinking {
namespace {

using Program = std::vector<Step>;

/// The release that matches this acquire, or the end.
Program::const_iterator release_of(Program::const_iterator acquire, Program::const_iterator end) {
  int depth = 0;
  return std::find_if(acquire, end, [&](const Step& step) {
    if (step.name == acquire->name && step.kind == StepKind::acquire) ++depth;
    return step.name == acquire->name && step.kind == StepKind::release && --depth == 0;
  });
}

/// Whether it releases more often than it acquires, so that removing it would leave a lock held.
bool releases_outer_lock(Program part) {
  const std::vector<Step*> steps = all_steps(part);
  return std::count_if(steps.begin(), steps.end(), [&](const Step* each) { return each->kind == StepKind::release; }) >
         std::count_if(steps.begin(), steps.end(), [&](const Step* each) { return each->kind == StepKind::acquire; });
}

}  // namespace

void remove_faults(Scenario& scenario, std::size_t first, std::size_t count) {
  const auto begin = scenario.faults.begin() + static_cast<std::ptrdiff_t>(first);
  const auto end = begin + static_cast<std::ptrdiff_t>(count);
  for (auto fault = begin; fault != end; ++fault)
    std::erase_if(scenario.choices, [&](const Choice& choice) {
      const std::string owner = choice.stream.substr(0, choice.stream.rfind('/')), name = "fault/" + fault->name;
      return owner == name || (fault->rate && owner.starts_with(name + '/'));
    });
  scenario.faults.erase(begin, end);
}

void remove_processes(Scenario& scenario, const Names& names) {
  const auto is_gone = [&](const std::string& name) { return names.contains(name); };
  const std::size_t clients = std::erase_if(scenario.clients, [&](const ClientSpec& one) { return is_gone(one.name); });
  if (scenario.jobs) scenario.jobs->first_worker -= clients;
  std::erase_if(scenario.nodes, [&](const NodeSpec& node) { return is_gone(node.name); });
  for (ClientSpec& client : scenario.clients) std::erase_if(client.nodes, is_gone);

  NetworkSpec& network = scenario.network;
  std::erase_if(network.links, [&](const LinkSpec& link) { return is_gone(link.a) || is_gone(link.b); });
  for (SiteSpec& site : network.sites) {
    std::erase_if(site.hosts, is_gone);
    if (site.hosts.empty())
      std::erase_if(network.between_sites,
                    [&](const BetweenSitesSpec& link) { return link.a == site.name || link.b == site.name; });
  }
  std::erase_if(network.sites, [](const SiteSpec& site) { return site.hosts.empty(); });

  for (std::size_t i = scenario.faults.size(); i-- > 0;) {
    FaultSpec& fault = scenario.faults[i];
    bool is_void = std::erase_if(fault.processes, is_gone) > 0 && fault.processes.empty();
    for (std::vector<std::string>& group : fault.groups)
      if (std::erase_if(group, is_gone) > 0 && group.empty()) is_void = true;
    if (is_void || (fault.when && (is_gone(fault.when->process) || is_gone(fault.when->peer))))
      remove_faults(scenario, i, 1);
  }
}

std::vector<Program> simpler_programs(const Program& steps) {
  std::vector<Program> programs;
  const auto replace = [&](Program::const_iterator begin, Program::const_iterator end, const Program& by) {
    Program program(steps.begin(), begin);
    program.insert(program.end(), by.begin(), by.end());
    program.insert(program.end(), end, steps.end());
    if (!program.empty()) programs.push_back(std::move(program));
  };
  for (auto step = steps.begin(); step != steps.end(); ++step) {
    const auto release = step->kind == StepKind::acquire ? release_of(step, steps.end()) : steps.end();
    if (release != steps.end()) {
      if (!releases_outer_lock({step, release + 1})) replace(step, release + 1, {});
      // A client keeps its last lock: without any it would fail for want of one.
      if (std::count_if(steps.begin(), steps.end(), [&](const Step& each) { return each.kind == StepKind::acquire; }) >
          1)
        replace(step, release + 1, {step + 1, release});
    } else if (!releases_outer_lock({*step})) {
      replace(step, step + 1, {});
    }
    if (step->kind != StepKind::loop) continue;
    replace(step, step + 1, step->body);
    Step loop = *step;
    for (const std::uint64_t times : {2U, 3U, 5U, 10U, 100U}) {
      loop.times = times;
      if (!step->times || times < *step->times) replace(step, step + 1, {loop});
    }
    loop.times = step->times;
    for (Program& body : simpler_programs(step->body)) {
      loop.body = std::move(body);
      replace(step, step + 1, {loop});
    }
  }
  return programs;
}

std::vector<Step*> all_steps(Program& steps) {
  std::vector<Step*> all;
  for (Step& step : steps) {
    all.push_back(&step);
    for (Step* inner : all_steps(step.body)) all.push_back(inner);
  }
  return all;
}

void shift_earlier(Scenario& scenario, Duration by) {
  const auto shift = [by](Distribution& time) {
    if (time.is_constant()) time = Distribution::constant(std::max(time.base() - by, Duration(0)));
  };
  for (ClientSpec& client : scenario.clients) shift(client.starts);
  for (FaultSpec& fault : scenario.faults)
    if (fault.at) shift(*fault.at);
  scenario.duration -= by;
}

std::vector<std::int64_t> rounder_values(std::int64_t value, std::int64_t unit, bool also_smaller) {
  const std::int64_t size = std::abs(value), sign = value < 0 ? -1 : 1;
  std::vector<std::int64_t> values;
  const auto add = [&](std::int64_t one) {
    if (std::count(values.begin(), values.end(), sign * one) == 0) values.push_back(sign * one);
  };
  for (std::int64_t power = unit; also_smaller && power < size; power *= 10)
    for (const std::int64_t digit : {1, 2, 5})
      if (digit * power < size) add(digit * power);
  std::int64_t step = 1;
  while (step <= size / 10) step *= 10;
  for (; size % step != 0; step /= 10) {
    add(size / step * step);
    add(size / step * step + step);
  }
  return values;
}

}  // namespace lockstep::shrinking
