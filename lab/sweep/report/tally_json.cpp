// A tally as JSON and back: what a journal keeps and what ranks send each other.
#include "lab/sweep/engine/plan.hpp"
#include "lab/sweep/engine/tally.hpp"
#include "lab/sweep/report/cost_json.hpp"
#include "lab/sweep/report/evidence_json.hpp"
#include "lab/sweep/report/stored_values.hpp"

namespace lockstep {
namespace {

Json json_of(const CheckTally& check) {
  return Json::array(
      {check.runs, check.violations, to_text(check.squares), to_text(check.with_acquisitions), Json(check.examples)});
}

void read_check(const JsonCursor& entry, Tally& tally) {
  const std::optional<std::uint64_t> number = entry[0].natural(0, hits_in_use() - 1);
  if (!number || !entry.has_elements(2)) return;
  CheckTally& check = tally.checks[static_cast<std::size_t>(*number)];
  read_stored_array(entry[1], check.runs, check.violations, check.squares, check.with_acquisitions, check.examples);
}

void read_latency(const JsonCursor& at, Histogram& latency) {
  std::vector<std::uint64_t> numbers;
  read_stored(at, numbers);
  std::vector<Histogram::Bucket> buckets;
  for (std::size_t i = 2; i + 1 < numbers.size(); i += 2)
    buckets.push_back({static_cast<std::size_t>(numbers[i]), numbers[i + 1]});
  if (numbers.empty() || numbers.size() % 2 != 0 ||
      !latency.restore(buckets, static_cast<std::int64_t>(numbers[0]), static_cast<std::int64_t>(numbers[1])))
    at.expected("a histogram");
}

}  // namespace

Json json_of(const Tally& tally) {
  Json checks = Json::array();  // only those that found something, by number
  for (std::size_t i = 0; i < hits_in_use(); ++i)
    if (tally.checks[i].runs > 0) checks.push_back(Json::array({i, json_of(tally.checks[i])}));
  Json latency = Json::array(
      {static_cast<std::uint64_t>(tally.latency.smallest()), static_cast<std::uint64_t>(tally.latency.largest())});
  for (const Histogram::Bucket& bucket : tally.latency.buckets()) {
    latency.push_back(bucket.index);
    latency.push_back(bucket.count);
  }
  Json servers = Json::array();
  for (const ServerTally& server : tally.servers)
    servers.push_back(Json::array({to_text(server.busy_ns), server.commands}));
  Json numbers = Json::array();
  for (const NumberTally& number : tally.numbers)
    numbers.push_back(Json::array(
        {number.runs, number.holds, to_text(number.above), to_text(number.below), to_text(number.squares)}));
  Json after_end = Json::object();
  for (std::size_t hit = 0; hit < hit_count; ++hit)
    if (tally.after_end.of(hit) > 0) after_end[hit_name(hit)] = tally.after_end.of(hit);
  return {{"runs", tally.runs},
          {"checks", checks},
          {"acquisitions", tally.acquisitions},
          {"acquisitions_squared", to_text(tally.acquisitions_squared)},
          {"refusals", tally.refusals},
          {"jobs", tally.jobs},
          {"latency", latency},
          {"latency_ns", to_text(tally.latency_ns)},
          {"latency_squared", to_text(tally.latency_squared)},
          {"simulated_ns", to_text(tally.simulated_ns)},
          {"lock_ns", to_text(tally.lock_ns)},
          {"idle_ns", to_text(tally.idle_ns)},
          {"wanted_ns", to_text(tally.wanted_ns)},
          {"fairness_ppb", to_text(tally.fairness_ppb)},
          {"fairness_runs", tally.fairness_runs},
          {"events", tally.events},
          {"messages", tally.messages},
          {"requests", tally.requests},
          {"timeouts", tally.timeouts},
          {"in_vain", tally.in_vain},
          {"servers", servers},
          {"numbers", numbers},
          {"digest", tally.digest},
          {"outcomes", tally.outcomes},
          {"lowest_outcome", tally.lowest_outcome},
          {"highest_outcome", tally.highest_outcome},
          {"observed", tally.observed.bits()},
          {"unfired_faults", tally.unfired_faults},
          {"after_end", after_end},
          {"longer_ns", tally.after_end.length_ns},
          {"unfinished", tally.after_end.unfinished},
          {"unserved", tally.unserved},
          {"evidence", json_of_evidence(tally.evidence)},
          {"costs", json_of_costs(tally.costs)}};
}

std::optional<Tally> tally_from(const Json& json) {
  Problems problems;
  const JsonCursor at(json, problems);
  Tally tally;
  read_stored(at["runs"], tally.runs);
  read_stored(at["acquisitions"], tally.acquisitions);
  read_stored(at["acquisitions_squared"], tally.acquisitions_squared);
  read_stored(at["refusals"], tally.refusals);
  read_stored(at["jobs"], tally.jobs);
  read_stored(at["latency_ns"], tally.latency_ns);
  read_stored(at["latency_squared"], tally.latency_squared);
  read_stored(at["simulated_ns"], tally.simulated_ns);
  read_stored(at["lock_ns"], tally.lock_ns);
  read_stored(at["idle_ns"], tally.idle_ns);
  read_stored(at["wanted_ns"], tally.wanted_ns);
  read_stored(at["fairness_ppb"], tally.fairness_ppb);
  read_stored(at["fairness_runs"], tally.fairness_runs);
  read_stored(at["events"], tally.events);
  read_stored(at["messages"], tally.messages);
  read_stored(at["requests"], tally.requests);
  read_stored(at["timeouts"], tally.timeouts);
  read_stored(at["in_vain"], tally.in_vain);
  read_stored(at["digest"], tally.digest);
  read_stored(at["outcomes"], tally.outcomes);
  read_stored(at["lowest_outcome"], tally.lowest_outcome);
  read_stored(at["highest_outcome"], tally.highest_outcome);
  for (const JsonCursor& entry : at["checks"].each_element()) read_check(entry, tally);
  read_latency(at["latency"], tally.latency);
  for (const JsonCursor& entry : at["servers"].each_element()) {
    ServerTally& server = tally.servers.emplace_back();
    read_stored_array(entry, server.busy_ns, server.commands);
  }
  for (const JsonCursor& entry : at["numbers"].each_element()) {
    NumberTally& number = tally.numbers.emplace_back();
    read_stored_array(entry, number.runs, number.holds, number.above, number.below, number.squares);
  }

  // Journals of earlier releases lack the rest.
  const auto read_if_given = [](const JsonCursor& member, auto& value) {
    if (member.is_given()) read_stored(member, value);
  };
  if (at["observed"].is_given())
    tally.observed = analysis::Observations(at["observed"].natural(0, UINT64_MAX).value_or(0));
  read_if_given(at["unfired_faults"], tally.unfired_faults);
  if (const JsonCursor after_end = at["after_end"]; after_end.is_given()) {
    for (std::size_t hit = 0; hit < hit_count; ++hit)
      if (const JsonCursor count = after_end[hit_name(hit)]; count.is_given())
        read_stored(count, tally.after_end.violations[hit]);
    read_stored(at["longer_ns"], tally.after_end.length_ns);
    read_stored(at["unfinished"], tally.after_end.unfinished);
  }
  read_if_given(at["unserved"], tally.unserved);
  if (at["evidence"].is_given() && !read_evidence(at["evidence"].value(), tally.evidence)) return std::nullopt;
  if (at["costs"].is_given()) read_costs(at["costs"], tally.costs);
  if (!problems.empty()) return std::nullopt;
  return tally;
}

}  // namespace lockstep
