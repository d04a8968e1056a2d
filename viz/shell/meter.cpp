#include "viz/shell/meter.hpp"

#include <fmt/format.h>

#include "lab/analysis/index/wording.hpp"
#include "lab/scenario/run.hpp"
#include "viz/rerun/background.hpp"

namespace lockstep::viz {
namespace {

std::string with_commas(std::uint64_t number) {
  std::string text = std::to_string(number);
  for (std::size_t at = text.size(); at > 3;) text.insert(at -= 3, ",");
  return text;
}

}  // namespace

std::string Meter::words() const {
  if (events_ == 0) return "";
  return fmt::format("{} of {} s, {} events", exports::seconds(at_, 1), exports::seconds(length_, 1),
                     with_commas(events_));
}

RecordingPtr record_beside(Scenario scenario, Meter& meter, const std::function<bool()>& is_outdated, bool finds_caveats) {
  meter.length_ = scenario.duration.count();
  RunOptions options{.records_details = true};
  options.observers = {[&](const RunProgress& progress) {
    meter.at_ = progress.at.ns();
    meter.events_ = progress.events;
    yield_to_frames();
    if (meter.gives_up_ || (is_outdated && is_outdated())) return WatchWord::give_up;
    return progress.trace.facts().size() < facts_shown ? WatchWord::go_on : WatchWord::stop_here;
  }};
  Run done = run(scenario, options);
  if (done.given_up) return nullptr;
  RecordingPtr recording = std::make_shared<const Recording>(std::move(scenario), std::move(done));
  if (finds_caveats) recording->caveats();
  return recording;
}

bool is_cut_short(const Recording& recording) {
  return recording.trace().end() < TrueTime(recording.scenario.duration);
}

}  // namespace lockstep::viz
