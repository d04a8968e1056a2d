// The effects of the actions that go to another version of the scenario, search from it, or save it.
#include <fmt/format.h>

#include "viz/panels/lab_panels.hpp"
#include "viz/shell/palette.hpp"

namespace lockstep::viz {
namespace {

std::vector<Offer> version_offers(const Branches& branches) {
  std::vector<Offer> offers;
  for (const Branch& branch : branches.nodes())
    offers.push_back({action::go_to_version(offers.size()), branch.label,
                      branch.digest.empty() ? "" : fmt::format("violations: {}", branch.violations)});
  return offers;
}

}  // namespace

void add_version_actions(ActionList& list, const LabDeskPtr& lab) {
  const auto add = [&](const ActionOf<>& plain, void (LabDesk::*effect)()) {
    list.add(plain, [lab, effect](Model&) { ((*lab).*effect)(); });
  };
  list.add(action::set_setting, [lab](Model& model, const Change& change) { model.notice = lab->set(change, ""); });
  list.add(action::drag_setting,
           [lab](Model& model, const Change& change) { model.notice = lab->set(change, change.pointer); });
  add(action::end_drag, &LabDesk::end_gesture);
  add(action::undo, &LabDesk::undo);
  add(action::redo, &LabDesk::redo);
  list.add(action::reset, [lab](Model&) { lab->go_to(0); });
  list.add(
      action::go_to_version,
      [lab](Model& model, std::size_t version) {
        if (version < lab->branches().nodes().size()) return lab->go_to(version);
        model.notice = fmt::format("there is no version {}", version);
      },
      [lab](const Model&) { return version_offers(lab->branches()); });
  list.add(action::set_seed, [lab](Model&, std::uint64_t seed) { lab->set_seed(seed); });
  list.add(action::next_seed, [lab](Model&) { lab->set_seed(lab->seed() + 1); });
  list.add(action::previous_seed, [lab](Model&) {
    if (lab->seed() > 0) lab->set_seed(lab->seed() - 1);
  });
  add(action::next_failing_seed, &LabDesk::search_violation);

  list.add(action::toggle_goal, [lab](Model&) { lab->show_goal(!lab->shows_goal()); });
  add(action::find_failure, &LabDesk::find_failure);
  add(action::find_remedies, &LabDesk::explain_failure);
  list.add(action::apply_remedy, [lab](Model&, std::size_t index) { lab->apply_remedy(index); });
  add(action::cancel_search, &LabDesk::cancel_diagnosis);
  add(action::shrink, &LabDesk::shrink_failure);
  add(action::show_shrunk, &LabDesk::take_shrunk);

  list.add(
      action::save, [lab](Model& model, const std::string& file) { save_scenario(model, *lab, file); }, save_offers);
  list.add(action::save_view, [lab](Model& model, const std::string& file) { save_view(model, *lab, file); });
  list.add(action::apply_view, [lab](Model& model, const std::string& text) { lab->open_view(model, text); });
  list.add(action::copy_link, [lab](Model& model, const std::string& file) { copy_link(model, *lab, file); });
  list.add(action::save_page, save_page);
}

}  // namespace lockstep::viz
