#include "lab/sweep/report/evidence_json.hpp"

#include <algorithm>

#include "lab/scenario/format/caveat_kinds.hpp"

namespace lockstep {
namespace {

Json json_of_counted(const analysis::CountedCaveat& one) {
  return Json::array({name_of(one.kind), one.subjects, one.runs, one.first, one.text, one.duration_needed.count()});
}

bool read_counted(const Json& json, analysis::CountedCaveat& one) {
  const auto name = json.at(0).get<std::string>();
  const auto word = std::find_if(caveat_words.begin(), caveat_words.end(),
                                 [&name](const CaveatWord& each) { return each.name == name; });
  one.kind = static_cast<CaveatKind>(word - caveat_words.begin());
  json.at(1).get_to(one.subjects);
  json.at(2).get_to(one.runs);
  json.at(3).get_to(one.first);
  json.at(4).get_to(one.text);
  if (json.size() > 5) one.duration_needed = Duration(json.at(5).get<std::int64_t>());  // journals of 0.8 lack it
  return word != caveat_words.end();
}

}  // namespace

Json json_of_evidence(const analysis::CaveatEvidence& evidence) {
  Json json = {{"fault_runs", evidence.fault_runs}, {"faults", evidence.faults}, {"runs", evidence.runs}};
  if (evidence.runs == 0) return json;
  json["reached"] = evidence.use.reached;
  json["asked"] = evidence.use.asked;
  json["written"] = evidence.use.written;
  json["fenced"] = evidence.use.fenced;
  json["has_token"] = evidence.use.has_token;
  if (evidence.queue_grows) json["queue_grows"] = *evidence.queue_grows;
  if (evidence.outages.runs > 0) json["outages"] = json_of_counted(evidence.outages);
  for (const analysis::CountedCaveat& one : evidence.common) json["common"].push_back(json_of_counted(one));
  return json;
}

bool read_evidence(const Json& json, analysis::CaveatEvidence& evidence) try {
  json.at("fault_runs").get_to(evidence.fault_runs);
  json.at("faults").get_to(evidence.faults);
  json.at("runs").get_to(evidence.runs);
  if (evidence.runs == 0) return true;
  json.at("reached").get_to(evidence.use.reached);
  json.at("asked").get_to(evidence.use.asked);
  json.at("written").get_to(evidence.use.written);
  json.at("fenced").get_to(evidence.use.fenced);
  json.at("has_token").get_to(evidence.use.has_token);
  if (json.contains("queue_grows")) evidence.queue_grows = json.at("queue_grows").get<bool>();
  for (const Json& one : json.value("common", Json::array()))
    if (!read_counted(one, evidence.common.emplace_back())) return false;
  return !json.contains("outages") || read_counted(json.at("outages"), evidence.outages);
} catch (const Json::exception&) {
  return false;
}

}  // namespace lockstep
