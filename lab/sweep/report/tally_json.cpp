// A tally as JSON and back: what a journal keeps and what ranks send each other.
#include "lab/sweep/engine/plan.hpp"
#include "lab/sweep/engine/tally.hpp"
#include "lab/sweep/report/cost_json.hpp"
#include "lab/sweep/report/evidence_json.hpp"

namespace lockstep {
namespace {

/// Reads the members of an object in any order, and remembers whether all were there and right.
class Fields {
 public:
  explicit Fields(const Json& json) : json_(json), good_(json.is_object()) {}

  bool good() const { return good_; }
  void read(const char* key, std::uint64_t& value) {
    if (const Json* at = find(key)) value = whole(*at);
  }
  void read(const char* key, Wide& value) {
    if (const Json* at = find(key)) value = wide(*at);
  }
  const Json* array(const char* key) {
    const Json* at = find(key);
    if (at != nullptr && at->is_array()) return at;
    good_ = false;
    return nullptr;
  }
  std::uint64_t whole(const Json& at) {
    if (at.is_number_unsigned()) return at.get<std::uint64_t>();
    good_ = false;
    return 0;
  }
  Wide wide(const Json& at) {
    const std::optional<Wide> value = at.is_string() ? wide_from(at.get<std::string>()) : std::nullopt;
    if (!value) good_ = false;
    return value.value_or(0);
  }
  void spoil() { good_ = false; }

 private:
  const Json* find(const char* key) {
    const auto at = good_ ? json_.find(key) : json_.end();
    if (at != json_.end()) return &*at;
    good_ = false;
    return nullptr;
  }

  const Json& json_;
  bool good_;
};

Json json_of(const CheckTally& check) {
  return Json::array(
      {check.runs, check.violations, to_text(check.squares), to_text(check.with_acquisitions), Json(check.examples)});
}

void read_check(const Json& json, CheckTally& check, Fields& fields) {
  if (!json.is_array() || json.size() != 5 || !json[4].is_array()) return fields.spoil();
  check.runs = fields.whole(json[0]);
  check.violations = fields.whole(json[1]);
  check.squares = fields.wide(json[2]);
  check.with_acquisitions = fields.wide(json[3]);
  for (const Json& example : json[4]) check.examples.push_back(fields.whole(example));
}

void read_latency(const Json& json, Histogram& latency, Fields& fields) {
  if (json.size() < 2) return fields.spoil();
  std::vector<Histogram::Bucket> buckets;
  for (std::size_t i = 2; i + 1 < json.size(); i += 2)
    buckets.push_back({static_cast<std::size_t>(fields.whole(json[i])), fields.whole(json[i + 1])});
  const auto smallest = static_cast<std::int64_t>(fields.whole(json[0]));
  const auto largest = static_cast<std::int64_t>(fields.whole(json[1]));
  if (json.size() % 2 != 0 || !latency.restore(buckets, smallest, largest)) fields.spoil();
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
          {"not_continued", tally.after_end.not_continued},
          {"unserved", tally.unserved},
          {"evidence", json_of_evidence(tally.evidence)},
          {"costs", json_of_costs(tally.costs)}};
}

std::optional<Tally> tally_from(const Json& json) {
  Tally tally;
  Fields fields(json);
  fields.read("runs", tally.runs);
  if (const Json* checks = fields.array("checks")) {
    for (const Json& entry : *checks) {
      if (!entry.is_array() || entry.size() != 2) return std::nullopt;
      const std::uint64_t i = fields.whole(entry[0]);
      if (i >= hits_in_use()) return std::nullopt;
      read_check(entry[1], tally.checks[static_cast<std::size_t>(i)], fields);
    }
  }
  fields.read("acquisitions", tally.acquisitions);
  fields.read("acquisitions_squared", tally.acquisitions_squared);
  fields.read("refusals", tally.refusals);
  fields.read("jobs", tally.jobs);
  if (const Json* latency = fields.array("latency")) read_latency(*latency, tally.latency, fields);
  fields.read("latency_ns", tally.latency_ns);
  fields.read("latency_squared", tally.latency_squared);
  fields.read("simulated_ns", tally.simulated_ns);
  fields.read("lock_ns", tally.lock_ns);
  fields.read("idle_ns", tally.idle_ns);
  fields.read("wanted_ns", tally.wanted_ns);
  fields.read("fairness_ppb", tally.fairness_ppb);
  fields.read("fairness_runs", tally.fairness_runs);
  fields.read("events", tally.events);
  fields.read("messages", tally.messages);
  fields.read("requests", tally.requests);
  fields.read("timeouts", tally.timeouts);
  fields.read("in_vain", tally.in_vain);
  if (const Json* servers = fields.array("servers")) {
    for (const Json& entry : *servers) {
      if (!entry.is_array() || entry.size() != 2) return std::nullopt;
      ServerTally server;
      server.busy_ns = fields.wide(entry[0]);
      server.commands = fields.whole(entry[1]);
      tally.servers.push_back(server);
    }
  }
  if (const Json* numbers = fields.array("numbers")) {
    for (const Json& entry : *numbers) {
      if (!entry.is_array() || entry.size() != 5) return std::nullopt;
      NumberTally number{.runs = fields.whole(entry[0]), .holds = fields.whole(entry[1])};
      number.above = fields.wide(entry[2]);
      number.below = fields.wide(entry[3]);
      number.squares = fields.wide(entry[4]);
      tally.numbers.push_back(number);
    }
  }
  fields.read("digest", tally.digest);
  fields.read("outcomes", tally.outcomes);
  fields.read("lowest_outcome", tally.lowest_outcome);
  fields.read("highest_outcome", tally.highest_outcome);
  if (json.contains("observed")) tally.observed = analysis::Observations(fields.whole(json.at("observed")));
  if (const Json* faults = json.contains("unfired_faults") ? fields.array("unfired_faults") : nullptr)
    for (const Json& fault : *faults) tally.unfired_faults.push_back(fields.whole(fault));
  if (const auto after_end = json.find("after_end"); after_end != json.end()) {
    for (std::size_t hit = 0; hit < hit_count; ++hit)
      if (after_end->contains(hit_name(hit))) tally.after_end.violations[hit] = fields.whole(after_end->at(hit_name(hit)));
    fields.read("longer_ns", tally.after_end.length_ns);
    fields.read("unfinished", tally.after_end.unfinished);
    if (json.contains("not_continued")) fields.read("not_continued", tally.after_end.not_continued);
  }
  if (json.contains("unserved")) fields.read("unserved", tally.unserved);
  if (json.contains("evidence") && !read_evidence(json.at("evidence"), tally.evidence)) return std::nullopt;
  if (json.contains("costs") && !read_costs(json.at("costs"), tally.costs)) return std::nullopt;
  if (!fields.good()) return std::nullopt;
  return tally;
}

}  // namespace lockstep
