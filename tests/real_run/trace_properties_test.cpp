// Each property of a trace has its own effects, whoever the producer was.
#include <catch2/catch_test_macros.hpp>

#include "cli/common/export_run.hpp"
#include "lab/analysis/caveats.hpp"
#include "lab/report/picture/recording.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"

namespace lockstep {
namespace {

struct EffectsOfProperties {
  bool names_tokens, has_cause, can_be_repeated;
  friend bool operator==(const EffectsOfProperties&, const EffectsOfProperties&) = default;
};

EffectsOfProperties effects_of(const TraceProperties& properties) {
  const Scenario scenario =
      read_scenario_file(story_named("gc-pause", LOCKSTEP_SOURCE_DIR "/scenarios").value()).scenario.value();
  Run done = run(scenario);
  const std::uint64_t digest = done.trace.digest();
  done.trace.set_properties(properties);
  CHECK(done.trace.digest() == digest);
  const std::string text = export_run(scenario, done, ExportFormat::text, picture::Occasion::page);
  return {.names_tokens = text.find(" clock, as ") != std::string::npos,
          .has_cause = !picture::Recording(scenario, done).cause.steps.empty(),
          .can_be_repeated = analysis::is_repeatable(scenario, done)};
}

TEST_CASE("a trace loses only what depends on the property that it lacks") {
  CHECK(effects_of({}) == EffectsOfProperties{true, true, true});
  CHECK(effects_of({.precision = 50ms}) == EffectsOfProperties{true, true, true});
  CHECK(effects_of({.observed = {.clients = ClientEvents::lock_calls}}) == EffectsOfProperties{false, false, true});
  CHECK(effects_of({.observed = {.server_state = false}}) == EffectsOfProperties{true, false, true});
  CHECK(effects_of({.scenario = ScenarioRole::guides}) == EffectsOfProperties{true, true, false});
}

}  // namespace
}  // namespace lockstep
