#include "viz/schedule/schedule_desk.hpp"

#include <fmt/ranges.h>

#include "lab/analysis/index/wording.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/teach/grade/allowed_faults.hpp"
#include "lab/teach/schedule/same_moves.hpp"
#include "sim/kernel/phrases.hpp"
#include "viz/panels/lab_panels.hpp"

namespace lockstep::viz {
namespace {

std::string state_of_flight(const schedule::Flight& flight, TrueTime now) {
  using enum schedule::Flight::State;
  if (flight.state == lost) return "lost; sent again in " + exports::short_length(flight.resent_at - now);
  if (flight.state == blocked) return "blocked by a partition";
  return flight.state == held          ? "held"
         : flight.state == held_behind ? "held behind an earlier one"
         : flight.state == resent      ? "sent again"
                                       : "";
}

void add_message_row(std::vector<MessageRow>& rows, const account::Account& run, const schedule::Moves& moves,
                     const std::vector<schedule::Flight>& flights, TrueTime now) {
  std::vector<std::string> from, to, labels;
  const auto add_once = [](std::vector<std::string>& list, std::string_view word) {
    if (std::find(list.begin(), list.end(), word) == list.end()) list.emplace_back(word);
  };
  for (const schedule::Flight& flight : flights) {
    add_once(from, run.trace.name_of(flight.trip->from));
    add_once(to, run.trace.name_of(flight.trip->to));
    add_once(labels, schedule::label_of(run, *flight.trip));
  }
  std::string name = fmt::format("{}>{}", fmt::join(from, ","), fmt::join(to, ","));
  while (std::any_of(rows.begin(), rows.end(), [&](const MessageRow& row) { return row.name == name; })) name += '+';
  rows.push_back({name, fmt::format("{} \u2192 {}", fmt::join(from, ", "), fmt::join(to, ", ")),
                  fmt::format("{}", fmt::join(labels, " / ")), state_of_flight(flights.front(), now), flights,
                  moves.of_flights(flights)});
}

/// What a puzzle fixes.
Json settings_but_faults(const Scenario& scenario) {
  Json values = to_json(scenario);
  for (const char* key :
       {"faults", "title", "counterexample", "question", "source", "lesson", "exercise", "answer", "expect"})
    values.erase(key);
  return values;
}

}  // namespace

void ScheduleDesk::add_actions(ActionList& list) {
  list.add(action::toggle_by_hand, [](Model& model) {
    if (!model.has_run() || model.is_read_only()) return;
    model.is_scheduling() ? model.screens.end_stepping_by_hand() : model.step_by_hand();
  });
  using Where = std::function<std::optional<TrueTime>(const schedule::Events&, TrueTime)>;
  const auto add = [&](const ActionOf<>& step, const Where& where) {
    list.add(step, [this, where](Model& model) {
      if (!model.is_scheduling() || is_busy()) return;
      follow(model);
      const TrueTime now = model.cursor.at;
      model.set_cursor(events_->up_to(now, where(*events_, now).value_or(now)));
    });
  };
  add(action::by_hand_next, &schedule::Events::next);
  add(action::by_hand_previous, &schedule::Events::previous);
  add(action::by_hand_skip, &schedule::Events::next_change);
  add(action::by_hand_advance,
      [](auto& events, TrueTime now) { return events.next_deadline(now).value_or(schedule::Sentence{now}).at; });
  add(action::by_hand_first, [](auto&, TrueTime) { return TrueTime(); });
  add(action::by_hand_last, [](auto& events, TrueTime) { return events.previous(TrueTime::max()); });
  list.add(action::hold_message, [this](Model& model) { choose_first(model, schedule::Move::Kind::hold); });
  list.add(action::deliver_message, [this](Model& model) { choose_first(model, schedule::Move::Kind::deliver); });
  list.add(action::by_hand_restart, [this](Model& model) {
    if (!model.is_scheduling() || !lab_->has_scenario() || is_busy()) return;
    Scenario calm = model.recording->scenario;
    std::erase_if(calm.faults, schedule::is_move);
    Json version = lab_->branches().json();
    version["faults"] = to_json(calm).value("faults", Json::array());
    if (calm.faults.empty()) version.erase("faults");
    go_on(model, puzzle_.puzzle ? lab_->branches().root() : version, "without the moves", TrueTime());
  });
  list.add(action::show_solution, [this](Model&) {
    if (puzzle_.won && puzzle_.fix != nullptr) lab_->go_to(winning_version_);
  });
  list.add(action::try_fix, [this](Model& model, std::size_t number) { pick_fix(model, number); });
}

void ScheduleDesk::choose_first(Model& model, schedule::Move::Kind kind) {
  if (!model.is_scheduling() || is_busy()) return;
  follow(model);
  for (const bool is_held : {true, false})
    for (const MessageRow& row : situation_.together)
      for (const schedule::Move& move : row.moves)
        if (move.kind == kind && (row.flights.front().state == schedule::Flight::State::held) == is_held)
          return choose(move);
  model.notice = fmt::format("No message can be {} now.", kind == schedule::Move::Kind::hold ? "held" : "delivered");
}

schedule::Moves ScheduleDesk::moves_at(TrueTime at) const {
  return {*run_->recording, at, puzzle_.puzzle ? &puzzle_.puzzle->moves : nullptr};
}

void ScheduleDesk::open(Model& model) {
  opening_ = model.openings;
  puzzle_ = {};
  chosen_.reset();
  destination_.reset();
  cursors_.clear();
  model.by_hand.is_puzzle_solved = false;
  if (model.is_read_only() || !lab_->rules().has_fault_model ||
      !course::is_puzzle(read_values_of_file(lab_->file()).json.value_or(Json())))
    return;
  course::ReadPuzzle read = course::read_puzzle(lab_->file());
  if (read.puzzle == nullptr) return model.fail(std::move(read.problems));
  puzzle_.puzzle = std::move(read.puzzle);
  model.step_by_hand();
}

void ScheduleDesk::pump(Model& model) {
  if (!model.has_run()) return;
  if (opening_ != model.openings) open(model);
  if (std::exchange(stop_requests_, model.stop_requests) != model.stop_requests) destination_.reset();
  const std::optional<schedule::Move> move = std::exchange(chosen_, std::nullopt);
  if (model.awaited_view && !model.awaited_view->comparison) {
    const std::size_t fix = std::exchange(model.awaited_view, std::nullopt)->fix;
    if (model.is_scheduling()) follow(model);
    if (puzzle_.won) pick_fix(model, fix);
  }
  if (!model.is_scheduling()) {
    cursors_.clear();
    if (!model.shows(Pane::code)) return destination_.reset();
  } else {
    model.is_playing = false;
  }
  if (lab_->is_running()) return;
  if (move && run_->recording == model.recording && lab_->current_run() != nullptr) make(model, *move);
  if (lab_->is_running() || (lab_->current_run() == nullptr && lab_->problems().empty() && destination_)) return;
  follow(model);
}

void ScheduleDesk::follow(Model& model) {
  const bool is_new = run_ == nullptr || run_->recording != model.recording;
  const std::size_t version = lab_->branches().current();
  if (is_new) {
    run_ = std::make_unique<const stage::Walkthrough>(model.recording, std::nullopt, "");
    events_ = std::make_unique<const schedule::Events>(*run_->recording);
    if (!destination_ && cursors_.contains(version)) model.set_cursor(cursors_[version]);
    follow_puzzle();
  }
  if (const std::optional<TrueTime> at = std::exchange(destination_, std::nullopt)) model.set_cursor(*at);
  if (model.is_scheduling() && model.cursor.at == TrueTime() && (is_new || situation_.at > TrueTime()) &&
      events_->sentences({}, 1).empty())
    model.set_cursor(events_->next({}).value_or(TrueTime()));
  if (lab_->current_run() != nullptr) cursors_[version] = model.cursor.at;
  if (is_new || situation_.at != model.cursor.at) describe(model.cursor.at);
  if (!model.is_scheduling()) return;
  if (puzzle_.puzzle && puzzle_.fix == nullptr && puzzle_.reached && *puzzle_.reached <= situation_.at) {
    puzzle_.won = run_->recording;
    if (lab_->current_run() != nullptr) winning_version_ = version;
  }
  if (puzzle_.won && (puzzle_.puzzle->fixes.empty() || (puzzle_.fix != nullptr && puzzle_.fix->is_right)))
    model.by_hand.is_puzzle_solved = true;
  model.by_hand.sentence.clear();
  for (const schedule::Sentence& sentence : situation_.sentences)
    if (sentence.at == situation_.sentences.back().at) model.by_hand.sentence += sentence.text + ' ';
}

void ScheduleDesk::follow_puzzle() {
  if (puzzle_.puzzle == nullptr) return;
  const course::Puzzle& puzzle = *puzzle_.puzzle;
  const Scenario& shown = run_->recording->scenario;
  const Json settings = settings_but_faults(shown);
  puzzle_.fix = nullptr;
  for (const course::Fix& fix : puzzle.fixes)
    if (settings == settings_but_faults(fix.scenario)) puzzle_.fix = &fix;
  puzzle_.is_changed = (puzzle_.fix == nullptr && settings != settings_but_faults(puzzle.exercise.scenario)) ||
                       !grading::objection_to_faults(puzzle.exercise, shown).empty();
  puzzle_.reached = puzzle_.is_changed ? std::nullopt : puzzle.reached_at(*run_->recording);
}

void ScheduleDesk::describe(TrueTime at) {
  constexpr std::size_t instants_told = 8;
  const schedule::Moves moves = moves_at(at);
  situation_ = {.at = at,
                .sentences = events_->sentences(at, instants_told),
                .deadline = events_->next_deadline(at),
                .is_last = !events_->next(at)};
  std::vector<schedule::Flight> flights = moves.flights();
  // Those that the user can act on come first.
  std::stable_partition(flights.begin(), flights.end(),
                        [](const auto& one) { return one.state <= schedule::Flight::State::held; });
  flights.resize(std::min(flights.size(), Situation::messages_max));
  situation_.further_messages = moves.flights().size() - flights.size();
  for (const auto& group : grouped(run_->recording->story, flights))
    add_message_row(situation_.together, run_->recording->account, moves, group, at);
  for (const schedule::Flight& flight : flights)
    add_message_row(situation_.singly, run_->recording->account, moves, {flight}, at);
  for (const stage::Box& box : run_->cast.boxes) {
    if (box.is_group()) continue;
    const ProcessId process = box.members.front();
    situation_.moves[process] = moves.of_process(process);
    if (box.role == Role::client) situation_.code.push_back(schedule::code_of(*run_->recording, process, at));
  }
}

void ScheduleDesk::make(Model& model, const schedule::Move& move) {
  const schedule::Moved moved = moves_at(situation_.at).make(move);
  model.notice = moved.note;
  if (!moved.scenario) return;
  Json version = lab_->branches().json();
  if (moved.scenario->faults != run_->recording->scenario.faults) {
    const Json written = to_json(*moved.scenario);
    version["faults"] = written.value("faults", Json::array());
    if (written.contains("duration")) version["duration"] = written["duration"];
  }
  const std::string what = move.process ? std::string(model.trace().name_of(move.process))
                                        : schedule::label_of(run_->recording->account, *move.flights.front().trip);
  go_on(model, std::move(version), fmt::format("{} {}", schedule::title_of_move(move.kind), what), moved.at);
}

void ScheduleDesk::pick_fix(Model& model, std::size_t number) {
  if (!puzzle_.won || number == 0 || number > puzzle_.puzzle->fixes.size()) {
    model.notice = "there is no such fix: reach a puzzle's goal first";
    return;
  }
  const course::Fix& fix = puzzle_.puzzle->fixes[number - 1];
  try {
    const schedule::SameMoves same = schedule::with_same_moves(*puzzle_.won, fix.scenario);
    if (same.left_out > 0)
      model.notice =
          fmt::format("Left out {}: this lock has no such message or process.", counted(same.left_out, "move"));
    const RecordingPtr fixed = picture::record(same.scenario);
    // Where it fails again, or else where the store prevents that.
    std::optional<TrueTime> again = puzzle_.puzzle->reached_at(*fixed);
    for (const exports::StoreAccess& access : fixed->story.accesses)
      if (!again && !access.accepted) again = access.at;
    go_on(model, to_json(same.scenario), fix.label,
          again.value_or(puzzle_.puzzle->reached_at(*puzzle_.won).value_or(TrueTime()) + 100ms));
    model.by_hand.tried_fix = lab_->branches().current();
    if (model.host.has_address) note_address_of_fix(model, number);
  } catch (const RunError& error) {
    model.notice = error.what();
  }
}

void ScheduleDesk::note_address_of_fix(Model& model, std::size_t number) const {
  ViewFile view = view_for_address(model, *lab_, lab_->branches().nodes()[winning_version_].json);
  view.place = {.cursor = puzzle_.puzzle->reached_at(*puzzle_.won).value_or(TrueTime()).ns()};
  view.event = -1;
  view.fix = number;
  model.address.indirect = {linked_view(model, *lab_, view), model.openings, lab_->branches().current()};
}

void ScheduleDesk::go_on(Model& model, Json version, std::string label, TrueTime at) {
  if (version == lab_->branches().json()) return model.set_cursor(at);
  destination_ = at;
  lab_->edit(std::move(version), std::move(label));
}

}  // namespace lockstep::viz
