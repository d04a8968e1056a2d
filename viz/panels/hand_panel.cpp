// The menu of a right click on a lane, a box of the stage or a client's code: what could go wrong here.
#include <fmt/format.h>

#include <sstream>

#include "sim/check/words.hpp"
#include "sim/services/list/words.hpp"
#include "viz/rerun/hand.hpp"
#include "viz/shell/controls.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/shell/menu.hpp"

namespace lockstep::viz {
namespace {

class HandPanel final : public Panel {
 public:
  explicit HandPanel(LabDeskPtr lab) : lab_(std::move(lab)) {}
  std::string_view name() const override { return "hand"; }
  std::string_view title() const override { return "Fault menu"; }
  Dock dock() const override { return Dock::over; }
  bool is_visible(const Model& model) const override { return model.menu == "faults" && model.has_run(); }

  void add_actions(ActionList& list) override {
    list.add({"hand.open",
              "Inject a fault here",
              {"Shift+M"},
              "right click on a lane, a box or a client's code",
              [this](Model& model, const std::string& argument) { open(model, argument); },
              "[TIME WHO [EVENT]]"});
    list.add({"fault.delay",
              "Delay a message by a given time",
              {},
              "drag an arrow's head",
              [this](Model& model, const std::string& argument) { delay(model, argument); },
              "EVENT DURATION"});
    list.add({"hand.close", "Close the menu", {}, "", [](Model& model, const std::string&) { model.menu.clear(); }, ""});
    list.add_unlisted({.name = "fault.choose", .title = "Choose the process for a fault at the cursor", .run = [this](Model& model, const std::string& tool) {
                         if (!lab_->has_scenario() || tool.empty()) return;
                         tool_ = tool;
                         model.menu = "faults";
                       }, .argument_hint = "KIND"});
  }

  void draw(const Model& model, Ui& ui) override {
    PopupMenu menu(ui, ui.em(19));
    if (tool_.empty()) return draw_items(model, ui, menu);
    ui.words(fmt::format("Which process, at {}?", words_of(model.cursor.at)), Face::strong, ui.look.ink);
    for (const ProcessInfo& process : model.trace().processes())
      if (menu.item("hand/process/" + process.name, process.name))
        ui.ask("fault.place", fmt::format("{} {} {}", tool_, process.name, model.cursor.at.ns()));
  }

 private:
  void delay(Model& model, const std::string& argument) {
    std::istringstream in(argument);
    std::size_t sent = SIZE_MAX;
    std::string length;
    in >> sent >> length;
    const std::optional<Duration> by = parse_time(length);
    if (!model.has_run() || !by || *by < Duration(0) || sent >= model.recording->fact_count() ||
        model.recording->fact(sent).kind != FactKind::message_sent) {
      model.notice = "expected the number of a message_sent event and a duration, such as 42 1.5s";
      return;
    }
    const Recording& run = *model.recording;
    lab_->apply(model, [&](const Json& scenario) {
      return checked_edit(with_delay(scenario, run, sent, *by),
                          *by == Duration(0) ? "no delay" : describe_fault(delay_message(run.trace(), run.fact(sent), *by)));
    });
  }

  void open(Model& model, const std::string& argument) {
    if (!model.has_run() || model.is_read_only()) return;
    std::istringstream in(argument);
    std::string time, who, fact;
    in >> time >> who >> fact;
    at_ = model.cursor.at;
    who_.clear();
    message_ = SIZE_MAX;
    if (const auto parsed = parse_time(time)) at_ = TrueTime(*parsed);
    if (!who.empty() && who != "-") {
      who_ = who;
    } else if (model.lane) {
      who_ = model.trace().name_of(*model.lane);
    } else if (const Fact& here = model.recording->fact(model.cursor.fact); here.process) {
      who_ = model.trace().name_of(here.process);
    }
    std::size_t index = SIZE_MAX;
    if (!fact.empty()) index = std::strtoull(fact.c_str(), nullptr, 10);
    if (index == SIZE_MAX && argument.empty() && model.selected) index = *model.selected;
    find_message(model, index);
    run_ = model.recording;
    if (who_.empty() && message_ == SIZE_MAX) {
      model.notice = "choose a lane or an event first";
      return;
    }
    tool_.clear();
    model.menu = "faults";
  }

  /// The sending of the message that a fact is about.
  void find_message(const Model& model, std::size_t index) {
    if (index >= model.recording->fact_count()) return;
    const Fact& fact = model.recording->fact(index);
    if (fact.kind == FactKind::message_sent) {
      message_ = index;
      return;
    }
    if (fact.kind != FactKind::message_delivered && fact.kind != FactKind::message_lost) return;
    const ProcessId sender = fact.kind == FactKind::message_lost ? fact.process : fact.peer;
    for (std::size_t i = index; i-- > 0;) {
      const Fact& sent = model.recording->fact(i);
      if (sent.kind != FactKind::message_sent || sent.message != fact.message || sent.process != sender) continue;
      message_ = i;
      return;
    }
  }

  void draw_items(const Model& model, Ui& ui, PopupMenu& menu) {
    const auto item = [&](const std::string& name, const std::string& label, std::string_view action, std::string argument) {
      if (menu.item("hand/" + name, label)) ui.ask(action, std::move(argument));
    };
    const std::string time = fmt::format("{}ns", at_.ns());
    const Duration ttl = model.recording->scenario.algorithm.ttl;
    if (!who_.empty()) {
      ui.words(fmt::format("{} at {}", who_, words_of(at_)), Face::strong, ui.look.ink);
      const std::string place = who_ + ' ' + time;
      const std::string longer = fmt::format("{}ns", (ttl + ttl / 2).count());
      if (std::any_of(model.fault_bars.begin(), model.fault_bars.end(), [this](const FaultBar& bar) {
            return bar.process == who_ && !bar.is_instant && TrueTime(bar.begin) <= at_ && (!bar.length || at_ < TrueTime(bar.begin + *bar.length));
          }))
        item("end", "Resume or restart", "fault.live", fmt::format("end {} {}", time, who_));
      item("pause-1s", "Pause for 1 s", "fault.pause", place + " 1s");
      item("pause-ttl", fmt::format("Pause for {} (1.5 x TTL)", words_of(ttl + ttl / 2)), "fault.pause",
           place + ' ' + longer);
      item("crash", "Crash", "fault.crash", place);
      item("crash-restart", "Crash, restart empty after 1 s", "fault.crash", place + " 1s");
      item("step-forward", fmt::format("Wall clock jumps forward by {}", words_of(ttl)), "fault.step-clock",
           place + ' ' + fmt::format("{}ns", ttl.count()));
      item("step-back", fmt::format("Wall clock jumps back by {}", words_of(ttl)), "fault.step-clock",
           place + ' ' + fmt::format("-{}ns", ttl.count()));
      item("cut", fmt::format("Partition from all others for {}", words_of(ttl)), "fault.cut",
           place + ' ' + fmt::format("{}ns", ttl.count()));
    }
    if (message_ != SIZE_MAX && run_.lock() == model.recording) {
      const Fact& sent = model.recording->fact(message_);
      ui.words(fmt::format("Message {} \u2192 {}, {}", model.trace().name_of(sent.process),
                           model.trace().name_of(sent.peer), name_of(sent.operation)),
               Face::strong, ui.look.ink);
      item("drop", model.recording->scenario.network.datagrams ? "Drop it" : "Drop its packet; TCP sends it again",
           "fault.drop", std::to_string(message_));
      item("later-10", "Delay it 10x", "fault.later", fmt::format("{} 10", message_));
      item("later-1000", "Delay it 1000x", "fault.later", fmt::format("{} 1000", message_));
      item("later-ttl", fmt::format("Delay it by {} (the TTL)", words_of(ttl)), "fault.delay",
           fmt::format("{} {}ns", message_, ttl.count()));
      ui.quiet("Drag its head for any other delay.");
    }
    ui.quiet("Reruns with the same seed; Ctrl+Z undoes it.");
  }

  LabDeskPtr lab_;
  std::string tool_;  // of the editor, which asks for a process; empty: the process is known
  TrueTime at_{};
  std::string who_;
  std::size_t message_ = SIZE_MAX;
  RecordingPtr::weak_type run_;  // in which `message_` is an event
};

}  // namespace

std::unique_ptr<Panel> make_hand_panel(LabDeskPtr lab) { return std::make_unique<HandPanel>(std::move(lab)); }

}  // namespace lockstep::viz
