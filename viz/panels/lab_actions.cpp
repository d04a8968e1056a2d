// The lab's actions: what its controls, keys, scripts and the menu on the timeline ask for.
#include <fmt/format.h>

#include <charconv>
#include <sstream>

#include "lab/input/units.hpp"
#include "viz/editor/live_faults.hpp"
#include "viz/rerun/hand.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/shell/palette.hpp"

namespace lockstep::viz {
namespace {

std::vector<std::string> words_of_argument(const std::string& argument) {
  std::istringstream in(argument);
  std::vector<std::string> words;
  for (std::string word; in >> word;) words.push_back(word);
  return words;
}

/// A whole number, or a notice that says what was expected.
std::optional<std::uint64_t> number_in(Model& model, const std::string& argument, std::string_view what) {
  std::uint64_t number = 0;
  const char* const end = argument.data() + argument.size();
  const auto [stopped, error] = std::from_chars(argument.data(), end, number);
  if (!argument.empty() && error == std::errc() && stopped == end) return number;
  model.notice = fmt::format("expected {}, found \"{}\"", what, argument);
  return std::nullopt;
}

/// A process's name, or what the model's chosen lane or selected event says.
std::optional<std::string> process_named(const Model& model, const std::string& name) {
  if (!model.has_run()) return std::nullopt;
  for (const ProcessInfo& process : model.trace().processes())
    if (process.name == name) return name;
  return std::nullopt;
}

std::optional<TrueTime> time_of(const Model& model, const std::string& text) {
  if (text == "cursor") return model.cursor.at;
  const auto time = parse_time(text);
  return time ? std::optional(TrueTime(*time)) : std::nullopt;
}

using LabDeskPtr = std::shared_ptr<LabDesk>;

void add_fault(Model& model, const LabDeskPtr& lab, const Json& fault) {
  if (!lab->has_scenario()) return;
  lab->edit(with_fault(lab->branches().json(), fault), describe_fault(fault));
  model.notice = describe_fault(fault);
}

/// "WHO TIME ...": the first two words of every fault at a place.
template <class Make>
void at_place(Model& model, const LabDeskPtr& lab, const std::string& argument, std::size_t more, const Make& make) {
  const std::vector<std::string> words = words_of_argument(argument);
  const auto who = words.empty() ? std::nullopt : process_named(model, words[0]);
  const auto at = words.size() < 2 ? std::nullopt : time_of(model, words[1]);
  if (!who || !at || words.size() < 2 + more) {
    model.notice = "expected a process and a time (or \"cursor\"), such as alice 1.2s";
    return;
  }
  std::optional<Duration> length;
  if (words.size() > 2) length = parse_duration(words[2]).value;
  if (more > 0 && !length) {
    model.notice = fmt::format("\"{}\" is not a duration", words[2]);
    return;
  }
  add_fault(model, lab, make(*who, *at, length));
}

const Fact* sending(Model& model, const std::string& argument) {
  const auto index = number_in(model, argument, "the number of a message_sent event");
  if (!index || !model.has_run()) return nullptr;
  if (*index >= model.recording->fact_count() || model.recording->fact(*index).kind != FactKind::message_sent) {
    model.notice = fmt::format("event {} is not a message_sent event", *index);
    return nullptr;
  }
  return &model.recording->fact(*index);
}

std::vector<Offer> version_offers(const Branches& branches) {
  std::vector<Offer> offers;
  for (const Branch& branch : branches.nodes())
    offers.push_back({"lab.branch", std::to_string(offers.size()), branch.label,
                      branch.digest.empty() ? "" : fmt::format("violations: {}", branch.violations)});
  return offers;
}

void add_editing(ActionList& list, const LabDeskPtr& lab) {
  const auto set = [lab](const std::string& gesture) {
    return [lab, gesture](Model& model, const std::string& argument) {
      lab->set(argument, gesture.empty() ? "" : argument.substr(0, argument.find('=')), model.notice);
    };
  };
  list.add({"lab.set", "Change a setting", {}, "", set(""), "POINTER=VALUE"});
  list.add_unlisted({"lab.drag", "Change a setting by dragging", {}, "drag a slider", set("drag"), "POINTER=VALUE"});
  list.add_unlisted(
      {"lab.end-drag", "Release a slider", {}, "", [lab](Model&, const std::string&) { lab->end_gesture(); }, ""});
  list.add({"lab.undo", "Undo", {"Ctrl+Z"}, "", [lab](Model&, const std::string&) { lab->undo(); }, ""});
  list.add(
      {"lab.redo", "Redo", {"Ctrl+Shift+Z", "Ctrl+Y"}, "", [lab](Model&, const std::string&) { lab->redo(); }, ""});
  list.add({"lab.reset",
            "Reset to the original scenario",
            {},
            "",
            [lab](Model&, const std::string&) { lab->go_to(0); },
            ""});
  list.add({"lab.branch",
            "Go to a version of the scenario",
            {},
            "",
            [lab](Model& model, const std::string& argument) {
              const auto branch = number_in(model, argument, "the number of a version");
              if (!branch) return;
              if (*branch >= lab->branches().nodes().size())
                model.notice = fmt::format("there is no version {}", *branch);
              else
                lab->go_to(*branch);
            },
            "NUMBER",
            [lab](const Model&) { return version_offers(lab->branches()); }});
  list.add({"lab.seed",
            "Run with a given seed",
            {},
            "",
            [lab](Model& model, const std::string& argument) {
              if (const auto seed = number_in(model, argument, "a seed (a non-negative integer)"))
                lab->set_seed(*seed);
            },
            "SEED"});
  list.add({"lab.seed-next",
            "Next seed",
            {"Ctrl+]"},
            "",
            [lab](Model&, const std::string&) { lab->set_seed(lab->seed() + 1); },
            ""});
  list.add({"lab.seed-previous",
            "Previous seed",
            {"Ctrl+["},
            "",
            [lab](Model&, const std::string&) {
              if (lab->seed() > 0) lab->set_seed(lab->seed() - 1);
            },
            ""});
  list.add({"lab.seed-violating",
            "Next seed with a violation",
            {"Shift+]"},
            "",
            [lab](Model&, const std::string&) { lab->search_violation(); },
            ""});
  list.add({"lab.goal",
            "Show or hide what the exercise grades",
            {},
            "",
            [lab](Model&, const std::string&) { lab->show_goal(!lab->shows_goal()); },
            ""});
  list.add({"lab.find-failure",
            "Find a failure",
            {},
            "",
            [lab](Model&, const std::string&) { lab->find_failure(); },
            ""});
  list.add({"lab.explain",
            "Find thresholds and remedies",
            {},
            "",
            [lab](Model&, const std::string&) { lab->explain_failure(); },
            ""});
  list.add({"lab.remedy",
            "Apply a remedy",
            {},
            "",
            [lab](Model& model, const std::string& argument) {
              if (const auto index = number_in(model, argument, "the index of a remedy")) lab->apply_remedy(*index);
            },
            "N"});
  list.add({"lab.cancel",
            "Cancel the search, explanation or shrinking",
            {},
            "",
            [lab](Model&, const std::string&) { lab->cancel_diagnosis(); },
            ""});
  list.add({"lab.shrink",
            "Shrink to a minimal failing scenario",
            {},
            "",
            [lab](Model&, const std::string&) { lab->shrink_failure(); },
            ""});
  list.add({"lab.take-shrunk",
            "Show the shrunk scenario",
            {},
            "",
            [lab](Model&, const std::string&) { lab->take_shrunk(); },
            ""});
  list.add({"lab.save",
            "Save the edited scenario",
            {"Ctrl+S"},
            "",
            [lab](Model& model, const std::string& argument) { save_scenario(model, *lab, argument); },
            "[FILE]",
            save_offers});
  list.add({"view.save",
            "Save the view",
            {"Ctrl+Shift+S"},
            "",
            [lab](Model& model, const std::string& argument) { save_view(model, *lab, argument); },
            "[FILE]"});
  list.add({"view.open",
            "Open a view file",
            {},
            "drop it on the window",
            [](Model& model, const std::string& argument) {
              if (!argument.empty()) model.wishes.push_back({Wish::Action::open, argument});
            },
            "FILE",
            file_offers});
  list.add({"view.apply",
            "Apply a view given as JSON",
            {},
            "",
            [lab](Model& model, const std::string& argument) { lab->open_view(model, argument); },
            "JSON"});
  list.add({"view.link",
            "Copy a link to the view",
            {},
            "",
            [lab](Model& model, const std::string& argument) { copy_link(model, *lab, argument); },
            "[FILE]"});
  list.add({"page.save",
            "Save the run as a web page",
            {},
            "",
            [](Model& model, const std::string& argument) { save_page(model, argument); },
            "[FILE]"});
}

void add_faults(ActionList& list, const LabDeskPtr& lab) {
  list.add({"fault.pause",
            "Pause a process here",
            {},
            "right click",
            [lab](Model& model, const std::string& argument) {
              at_place(model, lab, argument, 1,
                       [](const auto& who, TrueTime at, auto length) { return pause_here(who, at, *length); });
            },
            "WHO TIME DURATION"});
  list.add({"fault.crash",
            "Crash a process here",
            {},
            "right click",
            [lab](Model& model, const std::string& argument) {
              at_place(model, lab, argument, 0, [](const auto& who, TrueTime at, auto length) {
                return length ? crash_here(who, at, *length, false) : crash_here(who, at);
              });
            },
            "WHO TIME [DURATION]"});
  list.add({"fault.step-clock",
            "Step a process's wall clock here",
            {},
            "right click",
            [lab](Model& model, const std::string& argument) {
              at_place(model, lab, argument, 1,
                       [](const auto& who, TrueTime at, auto by) { return step_clock_here(who, at, *by); });
            },
            "WHO TIME BY"});
  list.add({"fault.cut",
            "Partition a process from all others here",
            {},
            "right click",
            [lab](Model& model, const std::string& argument) {
              at_place(model, lab, argument, 1,
                       [](const auto& who, TrueTime at, auto length) { return cut_here({who}, {}, at, *length); });
            },
            "WHO TIME DURATION"});
  list.add({"fault.live",
            "Inject a fault as a presenter does",
            {},
            "presenting: click on the stage",
            [lab](Model& model, const std::string& argument) {
              lab->apply(model, [&](const Json& scenario) { return with_live_fault(scenario, *model.whole_run(), LiveFault::parse(argument)); });
            },
            "KIND TIME WHO [OTHER]"});
  list.add({"fault.drop",
            "Drop a message",
            {},
            "right click",
            [lab](Model& model, const std::string& argument) {
              if (const Fact* sent = sending(model, argument))
                add_fault(model, lab, drop_message(model.trace(), *sent));
            },
            "EVENT"});
  list.add({"fault.later",
            "Delay a message",
            {},
            "right click",
            [lab](Model& model, const std::string& argument) {
              const std::vector<std::string> words = words_of_argument(argument);
              const double factor = words.size() > 1 ? std::strtod(words[1].c_str(), nullptr) : 10;
              const Fact* sent = sending(model, words.empty() ? "" : words[0]);
              if (sent == nullptr) return;
              if (!(factor > 0 && factor <= 1e6))
                model.notice = "expected a delay factor above 0 and at most 1000000";
              else
                add_fault(model, lab, deliver_later(model.trace(), *sent, factor));
            },
            "EVENT [FACTOR]"});
  list.add({"fault.add",
            "Add a fault, written as in a scenario file",
            {},
            "",
            [lab](Model& model, const std::string& argument) {
              const Json fault = Json::parse(argument, nullptr, false);
              if (fault.is_object())
                add_fault(model, lab, fault);
              else
                model.notice = "expected a fault such as {\"at\": \"1s\", \"stop\": \"alice\", \"for\": \"5s\"}";
            },
            "JSON"});
  list.add({"fault.remove",
            "Remove a fault",
            {},
            "",
            [lab](Model& model, const std::string& argument) {
              const auto index = number_in(model, argument, "a fault index, starting at 0");
              if (!index || !lab->has_scenario()) return;
              const Json& json = lab->branches().json();
              if (!json.contains("faults") || *index >= json["faults"].size())
                model.notice = fmt::format("there is no fault {}", *index);
              else
                lab->edit(without_fault(json, *index), "without: " + describe_fault(json["faults"][*index]));
            },
            "NUMBER"});
}

}  // namespace

void add_lab_actions(ActionList& list, const std::shared_ptr<LabDesk>& lab) {
  add_editing(list, lab);
  add_faults(list, lab);
}

}  // namespace lockstep::viz
