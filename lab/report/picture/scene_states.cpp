// The bars with which a service describes its servers: sim/service/state/reader.hpp.
#include <algorithm>
#include <array>

#include "lab/report/picture/scene_builder.hpp"
#include "sim/services/list/services.hpp"
#include "sim/services/list/state/readers.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::picture {
namespace {

class StateBarCollector final : public StateReader::Sink {
 public:
  explicit StateBarCollector(Scene& scene) : scene_(scene), open_(scene.lanes.size()) {}

  void move_to(std::int64_t time, std::size_t event) {
    now_ = time;
    event_ = narrow(event);
  }

  void set_bar(ProcessId server, StateRow row, StateBar bar) override {
    if (scene_.lane(server) == nullptr) return;
    const std::size_t lane = scene_.lane_of[server.value];
    const auto index = static_cast<std::size_t>(row);
    if (open_[lane][index].bar == bar) return;
    close(lane, index, row == StateRow::role && bar.wordings.empty());
    open_[lane][index] = {std::move(bar), now_, event_};
  }

  void close_all() {
    now_ = scene_.end;
    for (std::size_t lane = 0; lane < open_.size(); ++lane)
      for (std::size_t row = 0; row < state_rows; ++row) close(lane, row, false);
  }

 private:
  struct OpenBar {
    StateBar bar;
    std::int64_t begin = 0;
    std::uint32_t event = 0;
  };

  /// A role that a crash ends at once has a step on the stage.
  void close(std::size_t lane, std::size_t row, bool may_be_instant) {
    OpenBar& open = open_[lane][row];
    if (open.bar.wordings.empty() || (open.begin == now_ && !may_be_instant)) return;
    const Weight weight = open.bar.tone == StateTone::trouble ? Weight::notable : Weight::calm;
    scene_.lanes[lane].states[row].add({.begin = open.begin,
                                        .end = now_,
                                        .ref = narrow(scene_.state_bars.size()),
                                        .fact = open.event,
                                        .weight = weight});
    scene_.state_bars.push_back(std::move(open.bar));
  }

  Scene& scene_;
  std::vector<std::array<OpenBar, state_rows>> open_;  // by lane
  std::int64_t now_ = 0;
  std::uint32_t event_ = 0;
};

}  // namespace

void SceneBuilder::add_states() {
  StateBarCollector collector(scene_);
  ServiceState state(trace_.observed().server_state ? service_of(scenario_).name : std::string_view(), trace_,
                     &collector);
  for (std::size_t i = 0; i < trace_.facts().size(); ++i) {
    collector.move_to(trace_.facts()[i].at.ns(), i);
    state.read(trace_.facts()[i]);
  }
  collector.close_all();
  if (violations_.empty()) scene_.service_summary = state.summary();  // else the cause says what mattered
  scene_.record_name = record_words_of(trace_).name;
  scene_.has_service_state = !scene_.state_bars.empty() || !state.tables(story_.end).empty();
  scene_.states_replace_keys = state.replaces_keys();
  scene_.is_about_election = violations_.empty() && state.has_had_election();
  scene_.shows_tokens = std::any_of(scenario_.stores.begin(), scenario_.stores.end(),
                                    [](const StoreSpec& store) { return store.checks_fencing_token; });
}

}  // namespace lockstep::picture
