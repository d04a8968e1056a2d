#include "viz/headless/former_actions.hpp"

#include <fmt/format.h>

#include "sim/analysis/index/wording.hpp"
#include "sim/sweep/engine/seeds.hpp"

namespace lockstep::viz {
namespace {

void set_bookmark(Model& model, std::size_t digit) {
  if (!model.has_run()) return;
  model.bookmarks.at(digit) = Bookmark{model.cursor.at, model.view, model.scale};
  model.notice = fmt::format("bookmark {} at {} s", digit, exports::seconds(model.cursor.at.ns(), 6));
}

void go_to_bookmark(Model& model, std::size_t digit) {
  const std::optional<Bookmark>& bookmark = model.bookmarks.at(digit);
  if (!bookmark) {
    model.notice = fmt::format("no bookmark {0} yet: Ctrl+{0} sets it", digit);
    return;
  }
  model.set_scale(bookmark->scale);
  model.view = bookmark->view;
  model.view.keep_inside(model.axis);
  model.set_cursor(bookmark->at);
}

/// Opening the experiment instead would change what the script goes on to save.
void count_failing_seeds(Model& model, const std::string& argument) {
  if (!argument.empty() && argument != "on" && argument != "off")
    model.notice = fmt::format("expected on or off, found \"{}\"", argument);
  if (!model.notice.empty() || argument == "off" || !model.has_run() || model.is_read_only()) return;
  constexpr std::uint64_t runs_max = 200, events_max = 2'000'000;
  const Scenario& scenario = model.recording->scenario;
  std::uint64_t runs = 0, failures = 0;
  try {
    for (std::uint64_t events = 0; runs < runs_max && events < events_max; ++runs) {
      RunOptions options;
      options.seed = replication_seed(scenario.seed, runs);
      const Run one = run(scenario, options);
      events += one.trace.facts().size();
      if (!one.violations.empty()) ++failures;
    }
    model.notice = fmt::format("fails in {} of {} runs", failures, runs);
  } catch (const RunError& error) {
    model.notice = error.what();
  }
}

}  // namespace

const ActionList& former_actions() {
  static const ActionList actions = [] {
    ActionList list;
    list.add({.name = "lab.odds", .run = count_failing_seeds});
    for (std::size_t digit = 0; digit <= 9; ++digit) {
      list.add({.name = fmt::format("bookmark.go-{}", digit),
                .keys = {std::to_string(digit)},
                .run = [digit](Model& model, const auto&) { go_to_bookmark(model, digit); }});
      list.add({.name = fmt::format("bookmark.set-{}", digit),
                .keys = {fmt::format("Ctrl+{}", digit)},
                .run = [digit](Model& model, const auto&) { set_bookmark(model, digit); }});
    }
    return list;
  }();
  return actions;
}

}  // namespace lockstep::viz
