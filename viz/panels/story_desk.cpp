#include "viz/panels/story_desk.hpp"

#include "lab/analysis/contract/breach_cause.hpp"
#include "lab/analysis/tested_cause/tested_cause.hpp"

namespace lockstep::viz {

namespace {
constexpr std::size_t made_at_once = 20'000;  ///< facts: a few milliseconds
constexpr std::size_t facts_per_violation = 10;  ///< in the time that its cause takes
}

void StoryDesk::take(std::shared_ptr<Telling> telling) {
  telling_ = std::move(telling);
  inspected_fact_ = SIZE_MAX;
}

void StoryDesk::pump(const Model& model) {
  // Stepping by hand shows none of this, and makes a new run with each move.
  if (const RecordingPtr shown = model.is_scheduling() ? nullptr : model.recording; shown != seen_) {
    seen_ = shown;
    telling_ = nullptr;
    inspected_fact_ = SIZE_MAX;
    explained_ = SIZE_MAX;
    tester_.cancel();
    is_testing_ = false;
    if (seen_ != nullptr && seen_->fact_count() + facts_per_violation * seen_->run.violations.size() <= made_at_once) {
      worker_.cancel();
      take(std::make_shared<Telling>(seen_));
    } else if (seen_ != nullptr) {
      worker_.order([recording = seen_](auto& desk) { desk.publish(std::make_shared<Telling>(recording)); });
    }
  }
  if (auto made = worker_.take(); made && (*made)->recording == seen_) take(std::move(*made));
  if (auto tested = tester_.take()) {
    cause_ = std::move(*tested);
    is_testing_ = false;
  }
}

std::size_t StoryDesk::step_of(const Model& model, const Page& page, ProcessId client) {
  if (!telling_ || !model.has_run() || telling_->recording != model.recording) return SIZE_MAX;
  const Traffic& traffic = telling_->playback.after(model.cursor.fact + 1);
  return step_at(page, telling_->log.after(client, model.cursor.fact, model.cursor.at), traffic.clients[client.value], traffic.applied);
}

const Inspection* StoryDesk::inspection(const Model& model) {
  if (!telling_ || !model.has_run() || telling_->recording != model.recording) return nullptr;
  if (inspected_fact_ != model.cursor.fact || inspected_at_ != model.cursor.at) {
    inspection_ = inspect(told(*telling_->recording), telling_->log, telling_->playback, model.cursor.fact + 1, model.cursor.at);
    inspected_fact_ = model.cursor.fact;
    inspected_at_ = model.cursor.at;
  }
  return &inspection_;
}

StoryDesk::CauseText StoryDesk::text_of(const Recording& run, std::size_t violation, const Cause& cause) {
  const std::vector<Violation>& all = run.run.violations;
  return {lockstep::describe(run.trace(), cause), std::make_shared<CauseSteps>(steps_of(run.trace(), run.story, all, all[violation], cause))};
}

const std::vector<Reason>& StoryDesk::reasons(const Model& model, std::size_t violation) {
  const auto& violations = model.recording->run.violations;
  if (violation != explained_ && violation < violations.size()) {
    reasons_ = explain_violation(told(*model.recording), model.recording->causality, violations[violation]);
    const Trace& trace = model.recording->trace();
    const Cause untested = cause_of(trace, model.recording->story, violations[violation]);
    cause_ = text_of(*model.recording, violation, untested);
    explained_ = violation;
    is_testing_ = true;
    tester_.order([of = model.recording, violation](auto& desk) {
      Cause cause = tested_cause_of(of->scenario, of->run, of->run.violations[violation]);
      if (violation == of->headline) cause = analysis::with_breach_of_script(cause, of->scenario, of->run);
      desk.publish(text_of(*of, violation, cause));
    });
  }
  return reasons_;
}

}  // namespace lockstep::viz
