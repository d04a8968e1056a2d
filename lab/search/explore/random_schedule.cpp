#include "lab/search/explore/random_schedule.hpp"

#include <algorithm>

#include "lab/search/explore/trial.hpp"
#include "lab/search/shrink/edits.hpp"

namespace lockstep::explore {

RandomSchedules::RandomSchedules(const analysis::Program& program, const Run& plain, const Options& options,
                                 const Retiming& retiming, Targets& targets)
    : program_(program),
      options_(options),
      retiming_(retiming),
      scale_(std::min(program.contract.ttl > 0s ? program.contract.ttl : program.scenario.algorithm.ttl,
                      program.scenario.duration / 4)) {
  constexpr std::size_t clients_max = 40;
  for (const Fact& fact : plain.trace.facts()) {
    if (fact.kind != FactKind::message_sent || plain.trace.role_of(fact.process) != Role::client ||
        (sender_of_.size() == clients_max && !sender_of_.contains(fact.process)))
      continue;
    const auto [at, is_new] = sender_of_.try_emplace(fact.process, senders_.size());
    if (is_new) senders_.emplace_back(plain.trace.name_of(fact.process), 0);
    ++senders_[at->second].second;
  }
  std::vector<const Target*> all;
  for (const Target& target : targets.of_servers()) all.push_back(&target);
  for (const auto& [client, index] : sender_of_)
    for (const Target& target : targets.of_client(client))
      if (!target.isolates || options.timing.is_free()) all.push_back(&target);
  for (const MenuItem& item : options.menu) {
    std::vector<const Target*> kind;
    std::copy_if(all.begin(), all.end(), std::back_inserter(kind),
                 [&item](const Target* one) { return one->item == &item; });
    if (!kind.empty() && item.bound > 0) kinds_.insert(kinds_.end(), item.rank <= 1 ? 3 : 1, kind);
  }
}

Scenario RandomSchedules::draw(std::uint64_t number) const {
  Draws draws(random::mix(program_.scenario.seed) + random::mix(number + 1));
  Scenario scenario = retiming_.at_random(draws, scale_);
  // The suite's lengths stand for any that are shorter. Those of a user's program are the user's assumptions.
  if (!program_.name.empty() && options_.timing.is_free() && draws.one_in(2))
    for (ClientSpec& client : scenario.clients)
      for (Step* step : shrinking::all_steps(client.does))
        if (step->kind == StepKind::work && draws.one_in(2))
          step->duration =
              Distribution::constant(draws.up_to(step->duration.base() / draws.among({1, 1, 10})) / 1ms * 1ms + 1ms);
  const std::size_t faults =
      kinds_.empty() ? 0 : std::min(draws.among<std::size_t>({0, 1, 1, 1, 2, 2, 2, 3}), options_.max_faults);
  std::vector<const MenuItem*> bounded;  // a second fault could prolong the first beyond the bound
  for (std::size_t i = 0; i < faults; ++i) {
    const std::vector<const Target*>& kind = kinds_[draws.below(kinds_.size())];
    const Target& target = *kind[draws.below(kind.size())];
    if (std::count(bounded.begin(), bounded.end(), target.item) > 0) continue;
    if (target.item->bound != unbounded || target.item->kind == FaultKind::slow_link) bounded.push_back(target.item);
    scenario.faults.push_back(draw_fault(target, scenario, draws));
  }
  return scenario;
}

FaultSpec RandomSchedules::draw_fault(const Target& target, const Scenario& scenario, Draws& draws) const {
  FaultSpec fault = target.fault;
  fault.name = unused_fault_name(scenario.faults, scenario.faults.size() + 1);
  if (senders_.empty() || draws.one_in(6)) {
    fault.at = Distribution::constant(draws.up_to(scale_ * draws.among({0, 1, 3})));
  } else {
    const auto own = sender_of_.find(target.client);
    const auto& [client, messages] =
        senders_[own != sender_of_.end() && !draws.one_in(4) ? own->second : draws.below(senders_.size())];
    const FactKind fact =
        draws.among({FactKind::granted, FactKind::message_sent, FactKind::message_sent, FactKind::message_delivered});
    // Another timing has other retries, and a loop without end has all that it can show in its first rounds.
    const std::uint64_t last =
        fact == FactKind::granted ? 1 : std::min(messages + 2, draws.among<std::uint64_t>({6, 30, 300}));
    fault.when = {.fact = fact, .process = client, .nth = 1 + draws.below(last)};
    if (draws.one_in(fact == FactKind::granted ? 2 : 8))
      fault.after = Distribution::constant(draws.up_to(scale_ / draws.among({1, 5})));
  }
  set_magnitude(fault, target.item->magnitude, draw_magnitude(*target.item, draws), scenario.network);
  return fault;
}

std::int64_t RandomSchedules::draw_magnitude(const MenuItem& item, Draws& draws) const {
  const std::int64_t largest = largest_magnitude(item, program_.scenario);
  const std::int64_t sign =
      item.magnitude == Magnitude::step || item.magnitude == Magnitude::ppm ? draws.among({1, -1}) : 1;
  if (item.magnitude == Magnitude::none || draws.one_in(item.bound == unbounded ? 6 : 2)) return sign * largest;
  if (item.magnitude == Magnitude::ppm || item.magnitude == Magnitude::factor)
    return sign * std::min(largest, 2 + static_cast<std::int64_t>(draws.below(
                                            static_cast<std::uint64_t>(largest / draws.among({1, 10}) + 1))));
  const Duration longest = std::min(scale_ * draws.among({2, 20, 100, 200, 200, 400}) / 100, Duration(largest));
  return sign * std::min(Duration(draws.up_to(longest) / 1ms * 1ms + 1ms).count(), largest);
}

}  // namespace lockstep::explore
