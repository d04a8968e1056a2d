#include "lab/sweep/engine/cost_tally.hpp"

#include <algorithm>
#include <cmath>
#include <functional>

#include "lab/scenario/format/workload.hpp"

namespace lockstep {
namespace {

template <class Item, class Merge>
void merge_each(std::vector<Item>& into, const std::vector<Item>& from, const Merge& merge) {
  if (into.size() < from.size()) into.resize(from.size());
  for (std::size_t i = 0; i < from.size(); ++i) merge(into[i], from[i]);
}

void add_quotient(cost::Quotient& sum, const cost::Quotient& one) {
  sum.part += one.part;
  sum.whole += one.whole;
}

}  // namespace

void QuotientSums::add(const cost::Quotient& one) {
  merge({one.part, one.whole, one.part * one.part, one.part * one.whole, one.whole * one.whole});
}

void QuotientSums::merge(const QuotientSums& other) {
  part += other.part;
  whole += other.whole;
  part_squared += other.part_squared;
  product += other.product;
  whole_squared += other.whole_squared;
}

std::vector<ClientRank> client_ranks(const Scenario& scenario) {
  constexpr std::size_t ranks_max = 50, names_max = 200;
  std::vector<ClientRank> ranks;
  const std::vector<ClientSpec>& clients = scenario.clients;
  for (std::size_t first = 0, next = 0; first < clients.size() && ranks.size() < names_max; first = next) {
    const std::string_view name = population_of(clients[first].name);
    while (next < clients.size() && population_of(clients[next].name) == name) ++next;
    if (const ArrivalsSpec* arrivals = arrivals_of(scenario, first); arrivals != nullptr && arrivals->is_endless)
      continue;
    const std::size_t count = next - first, shown = std::min(count, ranks_max);
    for (std::size_t i = 0; i < shown; ++i)
      ranks.push_back({count == 1 ? clients[first].name : std::string(name), first, count,
                       shown == 1 ? 0 : i * (count - 1) / (shown - 1)});
  }
  return ranks;
}

void FaultBins::add(const FaultOccurrence& occurrence, FaultKind kind) {
  if (occurrence.fault >= bins_.size()) return;
  const bool is_instant = kind == FaultKind::restart || kind == FaultKind::step_clock || kind == FaultKind::cancel;
  const Duration begin = occurrence.at.since_zero();
  const Duration end = is_instant ? begin : begin + std::min(occurrence.lasts.value_or(length_), length_);
  const auto bins = [this](Duration at) {
    return static_cast<double>(at.count()) / static_cast<double>(length_.count()) * cost::time_bins;
  };
  // The bins whose middles it covers, and at least one.
  const auto first = std::min(static_cast<std::size_t>(std::llround(bins(begin))), cost::time_bins - 1);
  const auto last = std::clamp(static_cast<std::size_t>(std::llround(bins(end))), first + 1, cost::time_bins);
  for (std::size_t bin = first; bin < last; ++bin) bins_[occurrence.fault][bin] = true;
}

void CostTally::add(const std::vector<NumberQuestion>& asked, const std::vector<FoundNumber>& found,
                    const cost::Costs* costs, bool keeps_waits, std::uint64_t replication) {
  const auto group = static_cast<std::size_t>(replication % run_groups);
  questions.resize(asked.size());
  for (std::size_t i = 0; i < asked.size(); ++i) {
    QuestionSums& sums = questions[i];
    sums.groups.resize(run_groups);
    const std::optional<CostMetric>& metric = asked[i].cost;
    const std::optional<cost::Quotient> quotient = metric ? costs->quotient(*metric) : std::nullopt;
    const std::optional<std::int64_t>& value = found[i].value;
    // A negative value wraps around, and so does the sum.
    if (quotient || value)
      add_quotient(sums.groups[group], quotient.value_or(cost::Quotient{static_cast<Wide>(value.value_or(0)), 1}));
    sums.largest = std::max(sums.largest, value.value_or(INT64_MIN));
    sums.lower_bounds += metric && costs->is_lower_bound(*metric) ? 1U : 0U;
    keeps_waits |=
        metric && (metric->kind == CostMetric::Kind::wait_percentile || metric->kind == CostMetric::Kind::served);
  }
  if (costs == nullptr) return;
  unfinished += costs->unfinished.count();
  measured += costs->unfinished.count() + costs->granted.count();
  if (!keeps_waits) return;
  waits.resize(run_groups);
  costs->granted.add_to(waits[group]);
  costs->unfinished.add_to(waits[group]);
  costs->granted.add_to(granted);
}

void CostTally::add_figures(const FigureNeeds& needs, const cost::Costs& costs, const FaultBins& in_force,
                            const Scenario& scenario) {
  over_time.resize(needs.over_time.size(), std::vector<BinSums>(cost::time_bins));
  for (std::size_t i = 0; i < over_time.size(); ++i)
    for (std::size_t bin = 0; bin < cost::time_bins; ++bin) {
      const cost::TimeBin& one = costs.over_time[i][bin];
      over_time[i][bin].sums.add({one.sums.part, needs.over_time[i] == "throughput" ? 1 : one.sums.whole});
      one.waits.add_to(over_time[i][bin].waits);
    }
  if (!over_time.empty())
    faults.resize(std::min(scenario.faults.size(), shaded_faults_max), std::vector<std::uint64_t>(cost::time_bins));
  for (std::size_t fault = 0; fault < faults.size(); ++fault)
    for (std::size_t bin = 0; bin < cost::time_bins; ++bin) faults[fault][bin] += in_force.has(fault, bin) ? 1U : 0U;

  if (!needs.grants_per_client) return;
  const std::vector<ClientRank> ranks = client_ranks(scenario);
  clients.resize(ranks.size());
  // The clients are the last processes of a run.
  std::vector<std::uint64_t> grants(costs.grants_by_process.end() - std::ssize(scenario.clients),
                                    costs.grants_by_process.end());
  for (std::size_t i = 0; i < ranks.size(); ++i) {
    const std::span own = std::span(grants).subspan(ranks[i].first, ranks[i].count);
    if (ranks[i].rank == 0) std::sort(own.begin(), own.end(), std::greater());
    clients[i].add({own[ranks[i].rank], 1});
  }
}

void CostTally::merge(const CostTally& other) {
  const auto by_merge = [](auto& into, const auto& from) { into.merge(from); };
  merge_each(questions, other.questions, [](QuestionSums& into, const QuestionSums& from) {
    merge_each(into.groups, from.groups, add_quotient);
    into.largest = std::max(into.largest, from.largest);
    into.lower_bounds += from.lower_bounds;
  });
  merge_each(waits, other.waits, by_merge);
  granted.merge(other.granted);
  unfinished += other.unfinished;
  measured += other.measured;
  load.merge(other.load);
  merge_each(over_time, other.over_time, [](std::vector<BinSums>& bins, const std::vector<BinSums>& others) {
    merge_each(bins, others, [](BinSums& into, const BinSums& from) {
      into.sums.merge(from.sums);
      into.waits.merge(from.waits);
    });
  });
  merge_each(faults, other.faults, [](std::vector<std::uint64_t>& bins, const std::vector<std::uint64_t>& others) {
    merge_each(bins, others, [](std::uint64_t& into, std::uint64_t from) { into += from; });
  });
  merge_each(clients, other.clients, by_merge);
}

}  // namespace lockstep
