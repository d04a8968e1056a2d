#include "viz/editor/saved_forms.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>

#include "lab/analysis/caveats.hpp"
#include "lab/analysis/expectations.hpp"
#include "lab/analysis/number_bounds.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/sweep/engine/decision.hpp"
#include "lab/sweep/engine/seeds.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::viz {
namespace {

/// A check that the author listed stays, exercised or not: a fix may remove the very situation that exercises it.
void renew_checks(Expectations& expect, const analysis::Verdict& verdict) {
  std::vector<Check> listed = std::exchange(expect.never, {});
  for (const Check check : std::exchange(expect.sometimes, {})) listed.push_back(check);
  for (const Check check : verdict.with(analysis::CheckStatus::held)) listed.push_back(check);
  for (const analysis::CheckVerdict& one : verdict.checks) {
    if (one.status == analysis::CheckStatus::violated)
      expect.sometimes.push_back(one.check);
    else if (std::count(listed.begin(), listed.end(), one.check) > 0)
      expect.never.push_back(one.check);
  }
}

/// The first runs that `lockstep run` makes for a probability, as many as a user can wait for.
std::vector<CheckSet> sample_of_runs(const Scenario& scenario) {
  constexpr std::uint64_t events_max = 2'000'000, runs_max = 5'000;
  std::vector<CheckSet> sample;
  try {
    for (std::uint64_t events = 0; events < events_max && sample.size() < std::min(scenario.expect.runs, runs_max);) {
      const Run one = lockstep::run(scenario, {.seed = replication_seed(scenario.seed, sample.size())});
      events += one.counters.events;
      sample.push_back(violated_checks(one));
    }
  } catch (const RunError&) {
    return sample;  // the file is still worth saving, and `run` will report the error
  }
  return sample;
}

void renew_probabilities(Scenario& scenario, std::vector<std::string>& notes) {
  if (scenario.expect.probabilities.empty()) return;
  const std::vector<CheckSet> sample = sample_of_runs(scenario);
  std::erase_if(scenario.expect.probabilities, [&](const ProbabilityExpectation& one) {
    const auto hits = std::count_if(sample.begin(), sample.end(), [&one](const CheckSet& violated) {
      return one.check ? violated[static_cast<std::size_t>(*one.check)] : violated.any();
    });
    const Decision decision = decide(one.claim, static_cast<std::uint64_t>(hits), sample.size());
    const std::string text =
        fmt::format("probability {} {}", one.check ? lockstep::name_of(*one.check) : "any", one.claim.text);
    if (decision == Decision::no) notes.push_back("dropped " + text);
    if (decision == Decision::undecided)
      notes.push_back(fmt::format("kept {}, undecided after {}", text, counted(sample.size(), "run")));
    return decision == Decision::no;
  });
}

/// A declaration that no longer applies would hide the caveat's return. One run cannot tell that for a probability.
void renew_caveats(Scenario& scenario, const Run& run, const analysis::Verdict& verdict) {
  const std::vector<analysis::Caveat> found = analysis::caveats_of(scenario, run, verdict);
  std::erase_if(scenario.expect.caveats, [&](const IntendedCaveat& declared) {
    if (declared.kind == CaveatKind::inconclusive) return scenario.expect.probabilities.empty();
    return std::none_of(found.begin(), found.end(), [&declared](const analysis::Caveat& one) {
      return one.kind == declared.kind &&
             (declared.subject.empty() || std::count(one.subjects.begin(), one.subjects.end(), declared.subject) > 0);
    });
  });
}

std::vector<std::string> keys_in_order(const Json& object) {
  std::vector<std::string> keys;
  for (const auto& member : object.items()) keys.push_back(member.key());
  return keys;
}

}  // namespace

RenewedScenario with_renewed_expectations(Json json, const Scenario& scenario, const Run* run) {
  if (run == nullptr) return {std::move(json), "the expectations were not updated, since the run has not finished"};
  Scenario renewed = scenario;
  std::vector<std::string> notes;
  for (const Check check : scenario.expect.never)
    if (violated_checks(*run)[static_cast<std::size_t>(check)])
      notes.push_back(fmt::format("dropped never {}", lockstep::name_of(check)));
  const analysis::Verdict verdict = analysis::verdict_of(scenario, *run);
  renew_checks(renewed.expect, verdict);
  const Metrics metrics(*run, scenario);
  std::erase_if(renewed.expect.numbers, [&](const NumberExpectation& one) {
    if (analysis::judge_bound(one, metrics).holds) return false;
    notes.push_back("dropped " + one.text);
    return true;
  });
  renew_probabilities(renewed, notes);
  renew_caveats(renewed, *run, verdict);
  json["expect"] = to_json(renewed).value("expect", Json::object());
  if (json["expect"].empty()) json.erase("expect");
  return {std::move(json), fmt::format("{}", fmt::join(notes, "; "))};
}

Json view_patch(const Json* original, const Json& edited) {
  const auto replacement = [](const char* path, const Json& value) {
    return Json{{"op", "replace"}, {"path", path}, {"value", value}};
  };
  if (original == nullptr) return Json::array({replacement("", edited)});
  // The order of an experiment's keys matters, and a patch of them would not keep it.
  if (original->contains("experiment") && edited.contains("experiment") &&
      original->at("experiment") != edited["experiment"]) {
    Json scenario = edited;
    scenario["experiment"] = original->at("experiment");
    Json steps = view_patch(original, scenario);
    steps.push_back(replacement("/experiment", edited["experiment"]));
    return steps;
  }
  // So does the order of the clients, and a patch would put one that was renamed last.
  for (const char* path : {"/clients", "/populations"}) {
    const Json::json_pointer at(path);
    if (!original->contains(at) || !edited.contains(at) ||
        keys_in_order(original->at(at).patch(Json::diff(original->at(at), edited[at]))) == keys_in_order(edited[at]))
      continue;
    Json scenario = edited;
    scenario[at] = original->at(at);
    Json steps = view_patch(original, scenario);
    steps.push_back(replacement(path, edited[at]));
    return steps;
  }
  if (!edited.contains("algorithm") || !edited["algorithm"].contains("lua")) return Json::diff(*original, edited);
  Json rest = edited;
  rest["algorithm"] = original->at("algorithm");
  Json patch = Json::diff(*original, rest);
  patch.push_back(replacement("/algorithm", edited["algorithm"]));
  return patch;
}

}  // namespace lockstep::viz
