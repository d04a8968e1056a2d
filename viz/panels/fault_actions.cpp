// The effects of the actions that add, move or remove a fault.
#include <fmt/format.h>

#include <algorithm>

#include "viz/panels/lab_panels.hpp"
#include "viz/rerun/hand.hpp"

namespace lockstep::viz {
namespace {

void inject_fault(Model& model, LabDesk& lab, const Json& fault) {
  if (!lab.has_scenario()) return;
  lab.edit(with_fault(lab.branches().json(), fault), describe_fault(fault));
  model.notice = describe_fault(fault);
}

void inject_at_process(Model& model, LabDesk& lab, const std::string& name, const Json& fault) {
  const auto has_name = [&name](const ProcessInfo& process) { return process.name == name; };
  if (model.has_run() && std::any_of(model.trace().processes().begin(), model.trace().processes().end(), has_name))
    return inject_fault(model, lab, fault);
  model.notice = expected_argument("the name of a process", name);
}

/// Null, with a notice, if the event is not the sending of a message.
const Fact* sending_of(Model& model, std::size_t event) {
  if (model.has_run() && event < model.recording->fact_count() &&
      model.recording->fact(event).kind == FactKind::message_sent)
    return &model.recording->fact(event);
  model.notice = fmt::format("expected the number of a message_sent event, found {}", event);
  return nullptr;
}

void add_process_fault_actions(ActionList& list, const LabDeskPtr& lab) {
  using MakeFault = Json (*)(const std::string&, TrueTime, Duration);
  const auto effect_of = [lab](MakeFault make) {
    return [lab, make](Model& model, const std::string& who, TimeOrCursor at, Duration length) {
      inject_at_process(model, *lab, who, make(who, at.time.value_or(model.cursor.at), length));
    };
  };
  list.add(action::pause_process, effect_of(pause_here));
  list.add(action::crash_process,
           [lab](Model& model, const std::string& who, TimeOrCursor when, std::optional<Duration> length) {
             const TrueTime at = when.time.value_or(model.cursor.at);
             inject_at_process(model, *lab, who, length ? crash_here(who, at, *length, false) : crash_here(who, at));
           });
  list.add(action::step_clock, effect_of(step_clock_here));
  list.add(action::isolate_process, effect_of([](const std::string& who, TrueTime at, Duration length) {
             return cut_here({who}, {}, at, length);
           }));
  list.add(action::inject_live, [lab](Model& model, const LiveFault& fault) {
    lab->apply(model, [&](const Json& scenario) { return with_live_fault(scenario, *model.whole_run(), fault); });
  });
  list.add(action::add_partition, [lab](Model& model, const PartitionGroups& groups) {
    lab->apply(model, [&](const Json& scenario) {
      return with_partition(scenario, groups.one, groups.other, model.cursor.at.since_zero());
    });
  });
}

void add_message_fault_actions(ActionList& list, const LabDeskPtr& lab) {
  list.add(action::drop_message, [lab](Model& model, std::size_t event) {
    if (const Fact* const sent = sending_of(model, event))
      inject_fault(model, *lab, drop_message(model.trace(), *sent));
  });
  list.add(action::slow_message, [lab](Model& model, std::size_t event, std::optional<double> given) {
    const Fact* const sent = sending_of(model, event);
    const double factor = given.value_or(10);
    if (sent == nullptr) return;
    if (factor > 0 && factor <= 1e6) return inject_fault(model, *lab, deliver_later(model.trace(), *sent, factor));
    model.notice = "expected a delay factor above 0 and at most 1000000";
  });
  list.add(action::delay_message, [lab](Model& model, std::size_t event, Duration by) {
    const Fact* const sent = sending_of(model, event);
    if (sent == nullptr) return;
    lab->apply(model, [&](const Json& scenario) {
      if (by < Duration(0)) return refused_edit("expected a delay of at least 0");
      return checked_edit(with_delay(scenario, *model.recording, event, by),
                          by == Duration(0) ? "no delay" : describe_fault(delay_message(model.trace(), *sent, by)));
    });
  });
}

}  // namespace

void add_fault_actions(ActionList& list, const LabDeskPtr& lab) {
  add_process_fault_actions(list, lab);
  add_message_fault_actions(list, lab);
  list.add(action::add_fault, [lab](Model& model, const Json& fault) { inject_fault(model, *lab, fault); });
  list.add(action::remove_fault, [lab](Model& model, std::size_t index) {
    if (!lab->has_scenario()) return;
    const Json& scenario = lab->branches().json();
    if (scenario.contains("faults") && index < scenario["faults"].size())
      return lab->edit(without_fault(scenario, index), "without: " + describe_fault(scenario["faults"][index]));
    model.notice = fmt::format("there is no fault {}", index);
  });
  list.add(action::place_fault, [lab](Model& model, const FaultTool& tool, const std::string& process, TrueTime at) {
    lab->apply(model, [&](const Json& scenario) {
      return with_fault_placed(scenario, tool.name, process, at.since_zero(), lab->lock_command());
    });
  });
  // The steps of one drag are one step of Undo.
  const auto drag_of = [](std::size_t index) { return fmt::format("fault {}", index); };
  list.add(action::move_fault, [=](Model& model, std::size_t index, Duration at, const std::string& process) {
    lab->apply(
        model,
        [&](const Json& scenario) { return with_fault_moved(scenario, index, at, process, lab->lock_command()); },
        drag_of(index));
  });
  list.add(action::stretch_fault, [=](Model& model, std::size_t index, Duration length) {
    lab->apply(
        model, [&](const Json& scenario) { return with_fault_length(scenario, index, length); }, drag_of(index));
  });
}

}  // namespace lockstep::viz
