// The workload of an experiment in one sentence, so that a chart can be read without its file.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "lab/report/table.hpp"
#include "lab/scenario/format/step_search.hpp"
#include "lab/scenario/format/workload.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/experiment/results.hpp"
#include "sim/check/words.hpp"

namespace lockstep::experiment {
namespace {

/// Who, how often, which lock, the think time, the critical section, and whether they are measured.
using GroupParts = std::array<std::string, 6>;

struct StepReader {
  GroupParts parts{};
  int held = 0;
  double acquires = 0;
  std::vector<std::string> thinks{}, holds{};

  void read(const std::vector<Step>& steps, double times) {
    for (const Step& step : steps) {
      if (step.kind == StepKind::acquire && held++ == 0) acquires += times;
      if (step.kind == StepKind::release && held > 0) --held;
      if (step.one_of.count > 0) parts[2] = words_of_choice(step.one_of);
      if (step.kind == StepKind::work || step.kind == StepKind::sleep)
        (held > 0 ? holds : thinks).push_back(usual_words(step.duration));
      read(step.body, times * static_cast<double>(step.times.value_or(1)));
    }
  }
};

std::string times_words(std::string_view what, const std::vector<std::string>& lengths) {
  if (lengths.size() > 2) return fmt::format("{} in {} steps", what, lengths.size());
  return lengths.empty() ? "" : fmt::format("{} {}", what, fmt::join(lengths, " and "));
}

std::vector<GroupParts> groups_of(const Scenario& scenario) {
  std::vector<GroupParts> groups;
  const std::size_t count = scenario.jobs ? scenario.jobs->first_worker : scenario.clients.size();
  for (std::size_t first = 0, next = 0; first < count; first = next) {
    const ClientSpec& client = scenario.clients[first];
    const ArrivalsSpec* arrivals = arrivals_of(scenario, first);
    next = first + (arrivals != nullptr ? arrivals->count : 1);
    while (arrivals == nullptr && next < count && scenario.clients[next].does == client.does &&
           scenario.clients[next].is_measured == client.is_measured && arrivals_of(scenario, next) == nullptr)
      ++next;
    StepReader reader;
    reader.read(client.does, 1);
    GroupParts& parts = groups.emplace_back(reader.parts);
    parts[0] = fmt::format("{} client{}", grouped(next - first), next - first == 1 ? "" : "s");
    const std::string acquires = reader.acquires == 1 ? "one acquire" : fmt::format("{:.0f} acquires", reader.acquires);
    parts[1] = is_endless(client.does) ? "in a loop" : acquires + (next - first == 1 ? "" : " each");
    if (arrivals != nullptr) {
      parts[0] =
          arrivals->is_endless ? words_of_arrivals(*arrivals) : parts[0] + " (" + words_of_arrivals(*arrivals) + ")";
      if (arrivals->is_endless) parts[1] = fmt::format("up to {} at once", grouped(arrivals->count));
    }
    parts[3] = times_words("think", reader.thinks);
    parts[4] = times_words("hold", reader.holds);
    parts[5] = client.is_measured ? "" : "not measured";
  }
  if (scenario.jobs)
    groups.push_back({fmt::format("a job every {}{}", words_of(scenario.jobs->interval()),
                                  scenario.jobs->between ? " on average" : ""),
                      "", "", "", "hold " + usual_words(scenario.jobs->takes)});
  return groups;
}

std::string sentence_of(const std::vector<GroupParts>& groups, const std::string& warm_up) {
  constexpr std::size_t named_max = 3;
  std::string text;
  for (std::size_t i = 0; i < std::min(groups.size(), named_max); ++i) {
    std::vector<std::string> parts(groups[i].begin(), groups[i].end());
    std::erase(parts, "");
    text += fmt::format("{}{}", i == 0 ? "Workload: " : "; ", fmt::join(parts, ", "));
  }
  return text + (groups.size() > named_max ? "; and others" : "") + (warm_up.empty() ? "" : "; " + warm_up) + '.';
}

std::string warm_up_of(const Scenario& scenario) {
  return scenario.warm_up > 0s ? "warm-up " + words_of(scenario.warm_up) : "";
}

}  // namespace

std::string workload_of(const Scenario& scenario) { return sentence_of(groups_of(scenario), warm_up_of(scenario)); }

std::string workload_of(const SweepReport& report) {
  std::vector<GroupParts> groups = groups_of(report.points.front().scenario);
  std::string warm_up = warm_up_of(report.points.front().scenario);
  for (const SweepPoint& point : report.points) {
    const std::vector<GroupParts> own = groups_of(point.scenario);
    if (own.size() != groups.size()) return "The workload differs between the points.";
    if (warm_up != warm_up_of(point.scenario)) warm_up = "varied warm-up";
    const GroupParts varied = {point.scenario.arrivals.empty() ? "a varied number of clients" : "varied arrivals",
                               "varied rounds",
                               "a varied set of locks",
                               "varied think time",
                               "varied hold time",
                               "measured at some points"};
    for (std::size_t group = 0; group < groups.size(); ++group)
      for (std::size_t part = 0; part < varied.size(); ++part)
        if (groups[group][part] != own[group][part]) groups[group][part] = varied[part];
  }
  return sentence_of(groups, warm_up);
}

}  // namespace lockstep::experiment
