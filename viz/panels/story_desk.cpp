#include "viz/panels/story_desk.hpp"

#include "lab/analysis/contract/breach_cause.hpp"
#include "lab/analysis/cause/tested_cause.hpp"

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

void StoryDesk::explain(const Model& model, std::size_t violation) {
  const auto& violations = model.recording->run.violations;
  if (violation != explained_ && violation < violations.size()) {
    cause_ = std::make_shared<Cause>(cause_of(model.recording->account, violations[violation]));
    explained_ = violation;
    is_testing_ = true;
    tester_.order([of = model.recording, violation](auto& desk) {
      desk.publish(std::make_shared<const Cause>(tested_cause_of(of->scenario, of->run, of->account, of->run.violations[violation], tested_events_max)));
    });
  }
}

}  // namespace lockstep::viz
