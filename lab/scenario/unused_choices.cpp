#include "lab/scenario/unused_choices.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

#include "lab/input/problem.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/scenario/build.hpp"
#include "lab/scenario/format/choice_streams.hpp"

namespace lockstep {
namespace {

/// Answers from the record, as a replay does, and strikes out each choice that it uses.
struct ReplayOracle final : Oracle {
  std::map<std::pair<std::string_view, std::uint64_t>, std::int64_t> answers;
  std::set<std::pair<std::string_view, std::uint64_t>> unused;

  std::int64_t answer(const Question& question) override {
    const auto found = answers.find({question.stream, question.ordinal});
    if (found == answers.end()) return question.usual;
    unused.erase(found->first);
    return found->second;
  }
};

}  // namespace

std::optional<std::string> unused_choices_warning(const Scenario& scenario, const Run& done) {
  ReplayOracle oracle;
  for (const Choice& choice : scenario.choices) {
    oracle.answers[{choice.stream, choice.ordinal}] = choice.value;
    if (!is_unknown_stream(choice.stream, scenario)) oracle.unused.emplace(choice.stream, choice.ordinal);
  }
  if (oracle.unused.empty()) return std::nullopt;
  Scenario replay = scenario;
  replay.choices = done.choices;  // what another oracle added; empty without one
  for (const Choice& choice : done.choices) oracle.unused.erase({choice.stream, choice.ordinal});
  BuiltWorld(replay, done.seed, true, &oracle).world().run_until(done.trace.end());
  if (oracle.unused.empty()) return std::nullopt;
  std::vector<std::string> names;
  for (const auto& [stream, ordinal] : oracle.unused) names.push_back(fmt::format("{} #{}", quote(stream), ordinal));
  return fmt::format("Choices were not used, because the run has no such stream or does not reach the ordinal: {}.",
                     list_of(names));
}

}  // namespace lockstep
