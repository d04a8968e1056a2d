#include "viz/headless/former_controls.hpp"

#include <algorithm>
#include <map>

#include "algorithms/registry.hpp"

namespace lockstep::viz {

std::string present_name_of(const std::string& control) {
  static const std::map<std::string, std::string> names = {{"editor/undo", "undo"},
                                                           {"editor/redo", "redo"},
                                                           {"editor/save", "save"},
                                                           {"editor/duration", "lab/duration"},
                                                           {"lab/undo", "undo"},
                                                           {"lab/plot", "experiment/chart"},
                                                           {"lab/redo", "redo"},
                                                           {"lab/reset", "reset"},
                                                           {"lab/edit", "tab/lab"},
                                                           {"lab/algorithm.name", "editor/lock"},
                                                           {"lab/algorithm.lua", "editor/lua"},
                                                           {"lab/algorithm.extension", "editor/renewal"},
                                                           {"lessons/course", "course"},
                                                           {"tab/editor", "tab/lab"},
                                                           {"tab/why", "tab/verdicts"}};
  if (const auto found = names.find(control); found != names.end()) return found->second;
  if (control == "editor/fencing" || control == "lab/algorithm.fencing" ||
      control == "lab/storage.checks_fencing_token")
    return "editor/fencing/writes";
  const std::string rest = control.substr(control.find('/') + 1);
  if (control.starts_with("lab/remove-fault/")) return "editor/" + rest;
  return control.starts_with("editor/") && rest.find('.') < rest.find('/') ? "lab/" + rest : control;
}

std::optional<Intent> intent_of_former(const std::string& control) {
  static const std::map<std::string, std::string> actions = {{"by-hand", "schedule.toggle"},
                                                             {"lab/odds", "lab.odds"},
                                                             {"next-violation", "cursor.next-violation"},
                                                             {"previous-violation", "cursor.previous-violation"},
                                                             {"edit", "editor.toggle"},
                                                             {"lab/save", "lab.save"},
                                                             {"lab/save-view", "view.save"},
                                                             {"lab/save-page", "page.save"},
                                                             {"lessons/next", "lessons.next"},
                                                             {"lessons/previous", "lessons.previous"},
                                                             {"story/predict", "story.predict"},
                                                             {"tab/steps", "panel.steps"},
                                                             {"tab/lessons", "panel.lessons"},
                                                             {"tab/branches", "panel.branches"},
                                                             {"tab/compare", "panel.compare"},
                                                             {"compare/before", "compare.before"},
                                                             {"compare/seed", "compare.seed"},
                                                             {"compare/real", "compare.real"},
                                                             {"compare/close", "compare.close"},
                                                             {"lab/plot/timing", "lab.find-failure"}};
  if (const auto found = actions.find(control); found != actions.end()) return Intent{found->second, ""};
  if (control == "editor/fencing") return Intent{"lock.fencing", ""};
  if (control == "lab/algorithm.fencing") return Intent{"lab.toggle", "/algorithm/fencing"};
  if (control == "lab/storage.checks_fencing_token") return Intent{"lab.toggle", "/storage/checks_fencing_token"};
  if (control.starts_with("experiment/form/variant/") && control.ends_with(" + fencing"))
    return Intent{"experiment.variant", control.substr(control.rfind('/') + 1)};
  if (control.starts_with("lab/example/")) return Intent{"lab.seed-violating", ""};
  if (control.starts_with("branches/")) return Intent{"lab.branch", control.substr(control.find('/') + 1)};
  const std::string last = control.substr(control.rfind('/') + 1);
  if (control.starts_with("compare/") && find_algorithm(last) != nullptr) return Intent{"compare.algorithm", last};
  if (control.starts_with("lab/plot/")) return Intent{"lab.plot-point", last};
  if (const std::size_t begin = control.find('/'), end = control.rfind('/'); last == "plot" && begin < end) {
    std::string pointer = control.substr(begin, end - begin);
    std::replace(pointer.begin(), pointer.end(), '.', '/');
    return Intent{"lab.plot", pointer};
  }
  return std::nullopt;
}

}  // namespace lockstep::viz
