// The editor's actions: each parses its argument and hands the result of one editing operation to the lab.
#include <span>
#include <sstream>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/outside_files.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "viz/editor/fault_edits.hpp"
#include "viz/editor/fencing_edits.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/editor/name_edits.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/editor/puzzle_file.hpp"
#include "viz/editor/system_edits.hpp"
#include "viz/panels/exercise_controls.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/shell/palette.hpp"

namespace lockstep::viz {
namespace {

using EditOperation = std::function<Edit(const Json& scenario, const std::string& argument)>;

struct EditAction {
  std::string name, title, gesture, argument_hint;
  EditOperation operation;
  std::function<std::vector<Offer>(const Model&)> offers = {};
  bool is_dragged = false;  ///< successive ones are one step of undo, until lab.end-drag
};

void add_edit(ActionList& list, const LabDeskPtr& lab, const EditAction& edit) {
  const auto run = [lab, edit](Model& model, const std::string& argument) {
    lab->apply(
        model, [&](const Json& scenario) { return edit.operation(scenario, argument); },
        edit.is_dragged ? "fault " + argument.substr(0, argument.find(' ')) : "");
  };
  list.add({.name = edit.name,
            .title = edit.title,
            .gesture = edit.gesture,
            .run = run,
            .argument_hint = edit.argument_hint,
            .offers = edit.offers});
}

Edit place_fault(const Json& scenario, const std::string& argument, const LockCommand& command) {
  std::string tool, process, time;
  std::istringstream(argument) >> tool >> process >> time;
  const std::optional<Duration> at = parse_time(time);
  return at ? with_fault_placed(scenario, tool, process, *at, command)
            : refused_edit("expected a fault, a process and a time, such as pause alice 1s");
}

Edit move_fault(const Json& scenario, const std::string& argument, const LockCommand& command) {
  std::size_t index = 0;
  std::string time, process;
  std::istringstream(argument) >> index >> time >> process;
  const std::optional<Duration> at = parse_time(time);
  return at ? with_fault_moved(scenario, index, *at, process, command)
            : refused_edit("expected a fault index and a time");
}

Edit stretch_fault(const Json& scenario, const std::string& argument) {
  std::size_t index = 0;
  std::string time;
  std::istringstream(argument) >> index >> time;
  const std::optional<Duration> length = parse_time(time);
  return length ? with_fault_length(scenario, index, *length) : refused_edit("expected a fault index and a duration");
}

Edit add_step(const Json& scenario, const std::string& argument) {
  std::string pointer, kind;
  std::istringstream(argument) >> pointer >> kind;
  return with_step(scenario, pointer, kind);
}

/// For an argument of a name, a space and the rest.
EditOperation of_name_and_rest(Edit (*operation)(Json, const std::string&, const std::string&)) {
  return [operation](const Json& scenario, const std::string& argument) {
    const std::size_t space = argument.find(' ');
    return operation(scenario, argument.substr(0, space), space == std::string::npos ? "" : argument.substr(space + 1));
  };
}

Edit choose_fencing(const Json& scenario, const std::string& name, const ExerciseRules& rules) {
  if (name.empty()) return with_fencing(scenario, !has_fencing(scenario));
  const bool keeps_tokens =
      is_offered_by(rules, "/storage/checks_fencing_token") && !is_offered_by(rules, "/algorithm/fencing");
  for (const FencingChoice& choice : fencing_choices)
    if (name == choice.name) return with_fencing_chosen(scenario, choice.fencing, keeps_tokens);
  return refused_edit("expected off, writes or reads-and-writes, found " + quote(name));
}

Edit toggle_setting(Json scenario, const std::string& pointer) {
  Json& setting = scenario[Json::json_pointer(pointer)];
  setting = setting != true;
  return {.scenario = std::move(scenario), .note = "switch " + pointer};
}

void save_puzzle(Model& model, const LabDesk& lab, const std::string& file) {
  const Recording* const shown = model.screen == Screen::runs ? &model.shown_run() : lab.current_run();
  Edit puzzle = !lab.has_scenario() || shown == nullptr || is_cut_short(*shown)
                    ? refused_edit("it needs a scenario that has run to its end")
                    : puzzle_from(*shown, lab.branches().json().value("title", document_name(model)));
  if (!puzzle.scenario) {
    model.notice = "no puzzle: " + puzzle.note;
    model.failed_write = {"Cannot make a puzzle: " + puzzle.note + '.', false};
    return;
  }
  const std::string path = export_path(model, file, "-puzzle.json");
  for (const std::string& name : name_listed_files(*puzzle.scenario, model.document.outside_files, directory_of(path)))
    puzzle.note += "; it needs " + name;
  model.export_file(path, file_text(*puzzle.scenario));
  model.wishes.back().request.note = puzzle.note;
}

void begin_new_scenario(Model& model, LabDesk& lab, const std::string& argument) {
  if (model.has_unsaved_edits && argument != "discard") return model.open_palette("scenario.new");
  if (model.has_unsaved_edits) {
    model.document.saved = lab.branches().json();  // so that no draft asks about them again
    model.document.is_download = false;
    model.draft.clear();
  }
  model.open_new_scenario();
}

void add_scenario_actions(ActionList& list, const LabDeskPtr& lab) {
  list.add({.name = "scenario.new",
            .title = "New scenario",
            .keys = {"Ctrl+N"},
            .run = [lab](Model& model, const std::string& argument) { begin_new_scenario(model, *lab, argument); },
            .argument_hint = "[discard]",
            .offers = [](const Model& /*model*/) -> std::vector<Offer> {
              return {{.action = "scenario.save-and-new", .label = "Save my edits first"},
                      {.action = "scenario.new", .argument = "discard", .label = "Discard my edits"}};
            }});
  list.add(
      {.name = "scenario.save-as", .title = "Save the scenario under a name", .run = [lab](Model& model, const auto&) {
         if (lab->has_scenario() && model.has_run()) ask_where_to_save(model, proposed_save_path(model, *lab));
       }});
  list.add({.name = "puzzle.save",
            .title = "Save this failure as a puzzle",
            .run = [lab](Model& model, const std::string& file) { save_puzzle(model, *lab, file); },
            .argument_hint = "[FILE]"});
  add_edit(list, lab,
           {.name = "scenario.title", .title = "Change the title", .argument_hint = "TEXT", .operation = with_title});
  add_edit(list, lab,
           {.name = "lab.toggle",
            .title = "Turn a setting on or off",
            .argument_hint = "POINTER",
            .operation = toggle_setting});
  list.add({.name = "editor.toggle",
            .title = "Open or close the editor",
            .keys = {"E"},
            .run = [](Model& model, const auto&) {
              if (model.is_editing)
                model.is_editing = model.shows_all_lanes = false;
              else
                model.begin_editing();
            }});
  list.add_unlisted({.name = "editor.section",
                     .title = "Unfold a section of the editor",
                     .run = [](Model& model, const std::string& name) { model.editor_section = name; },
                     .argument_hint = "[NAME]"});
  list.add_unlisted({.name = "editor.process",
                     .title = "Show a process's steps or clocks in the editor",
                     .run = [](Model& model, const std::string& name) { model.editor_process = name; },
                     .argument_hint = "NAME"});
  list.add({.name = "lock.choose", .title = "List the locks", .run = [](Model& model, const auto&) {
              model.open_palette("lock.set");
            }});
}

void add_lock_actions(ActionList& list, const LabDeskPtr& lab) {
  const auto locks = [](const Model&) {
    std::vector<Offer> offers = lock_offers("lock.set");
    offers.insert(offers.begin(), {.action = "lua.edit", .label = "Your own lock", .detail = "write it in Lua"});
    return offers;
  };
  list.add({.name = "lock.set",
            .title = "Change the lock",
            .run = [lab](Model& model, const std::string& name) { lab->choose_lock(model, name); },
            .argument_hint = "NAME",
            .offers = locks});
  add_edit(list, lab,
           {.name = "lock.fencing",
            .title = "Turn fencing on or off",
            .argument_hint = "[off, writes or reads-and-writes]",
            .operation = [lab](const Json& scenario, const std::string& name) {
              return choose_fencing(scenario, name, lab->rules());
            }});
  add_edit(
      list, lab,
      {.name = "lock.renewal",
       .title = "Turn lease renewal on or off",
       .operation = [](const Json& scenario, const auto&) { return with_renewal(scenario, !has_renewal(scenario)); }});
}

void add_process_actions(ActionList& list, const LabDeskPtr& lab) {
  const auto plain = [](Edit (*operation)(Json)) {
    return [operation](const Json& scenario, const std::string&) { return operation(scenario); };
  };
  const auto clients = [lab](const Model&) {
    std::vector<Offer> offers;
    if (lab->has_scenario())
      for (const ClientEntry& client : clients_in(lab->branches().json()))
        offers.push_back({.action = "client.remove", .argument = client.name, .label = client.name});
    return offers;
  };
  add_edit(list, lab, {.name = "node.add", .title = "Add a node", .operation = plain(with_node)});
  add_edit(list, lab, {.name = "node.remove", .title = "Remove the last node", .operation = plain(without_node)});
  add_edit(list, lab, {.name = "client.add", .title = "Add a client", .operation = plain(with_client)});
  add_edit(list, lab,
           {.name = "client.remove",
            .title = "Remove a client",
            .argument_hint = "NAME",
            .operation = without_client,
            .offers = clients});
  add_edit(list, lab,
           {.name = "client.repeat",
            .title = "Let a client repeat its steps",
            .argument_hint = "NAME TIMES",
            .operation = of_name_and_rest(with_repetition)});
  add_edit(list, lab,
           {.name = "process.rename",
            .title = "Rename a client, server or store",
            .argument_hint = "OLD NEW",
            .operation = of_name_and_rest(with_name)});
  add_edit(list, lab,
           {.name = "step.add", .title = "Insert a step", .argument_hint = "POINTER KIND", .operation = add_step});
  add_edit(list, lab,
           {.name = "step.remove", .title = "Remove a step", .argument_hint = "POINTER", .operation = without_step});
  add_edit(list, lab,
           {.name = "step.up", .title = "Move a step up", .argument_hint = "POINTER", .operation = with_step_earlier});
}

void add_system_actions(ActionList& list, const LabDeskPtr& lab) {
  const auto add_choice = [&](const char* name, const char* title, EditOperation operation,
                              std::span<const EditChoice> choices) {
    std::vector<Offer> offers;
    for (const EditChoice& choice : choices) offers.push_back({name, choice.name, choice.label, choice.help});
    add_edit(list, lab,
             {.name = name,
              .title = title,
              .argument_hint = "NAME",
              .operation = std::move(operation),
              .offers = [offers](const Model&) { return offers; }});
  };
  const auto add = [&](const char* name, const char* title, Edit (*operation)(Json)) {
    add_edit(list, lab, {.name = name, .title = title, .operation = [operation](const Json& scenario, const auto&) {
                           return operation(scenario);
                         }});
  };
  add_choice("node.persistence", "Choose the servers' persistence", with_persistence, persistence_choices);
  add_choice("network.latency", "Choose the latency's distribution", with_latency, latency_choices);
  add("replica.add", "Add a replica, with Sentinel", with_replica);
  add("replica.remove", "Remove a replica", without_replica);
  add("lock.wait", "Turn WAIT for a replica on or off", with_wait_toggled);
}

void add_fault_bar_actions(ActionList& list, const LabDeskPtr& lab) {
  add_edit(list, lab,
           {.name = "fault.place",
            .title = "Place a pause, crash, power loss, clock step or isolation",
            .gesture = "drag it from the editor onto a lane",
            .argument_hint = "KIND WHO TIME",
            .operation = [lab](const Json& scenario, const std::string& argument) {
              return place_fault(scenario, argument, lab->lock_command());
            }});
  add_edit(
      list, lab,
      {.name = "fault.move",
       .title = "Move a fault",
       .gesture = "drag its bar",
       .argument_hint = "NUMBER TIME [WHO]",
       .operation = [lab](const Json& scenario,
                          const std::string& argument) { return move_fault(scenario, argument, lab->lock_command()); },
       .is_dragged = true});
  add_edit(list, lab,
           {.name = "fault.stretch",
            .title = "Change a fault's duration",
            .gesture = "drag an end of its bar",
            .argument_hint = "NUMBER DURATION",
            .operation = stretch_fault,
            .is_dragged = true});
}

}  // namespace

std::vector<Offer> lock_offers(const std::string& action) {
  std::vector<Offer> offers;
  for (const Algorithm& lock : algorithms())
    offers.push_back({.action = action,
                      .argument = std::string(lock.name),
                      .label = std::string(lock.name),
                      .detail = std::string(lock.service) + ": " + std::string(lock.summary),
                      .keywords = std::string(lock.source)});
  return offers;
}

void add_editor_actions(ActionList& list, const LabDeskPtr& lab) {
  add_scenario_actions(list, lab);
  add_lock_actions(list, lab);
  add_process_actions(list, lab);
  add_system_actions(list, lab);
  add_fault_bar_actions(list, lab);
}

}  // namespace lockstep::viz
