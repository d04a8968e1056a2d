// The panels of the story and of the lab, and what they share.
#pragma once

#include <memory>
#include <vector>

#include "viz/panels/lab_desk.hpp"
#include "viz/panels/story_desk.hpp"
#include "viz/shell/panel.hpp"

namespace lockstep::viz {

using StoryDeskPtr = std::shared_ptr<StoryDesk>;
using LabDeskPtr = std::shared_ptr<LabDesk>;

std::unique_ptr<Panel> make_story_panel(StoryDeskPtr story);
std::unique_ptr<Panel> make_state_panel(StoryDeskPtr story);
std::unique_ptr<Panel> make_page_panel(StoryDeskPtr story);
std::unique_ptr<Panel> make_why_panel(StoryDeskPtr story);
std::unique_ptr<Panel> make_hand_panel(LabDeskPtr lab);
std::unique_ptr<Panel> make_editor_panel(LabDeskPtr lab);
std::unique_ptr<Panel> make_lua_panel(LabDeskPtr lab);
std::unique_ptr<Panel> make_partition_panel();
std::unique_ptr<Panel> make_draft_panel(LabDeskPtr lab);
std::unique_ptr<Panel> make_address_panel(LabDeskPtr lab);
/// In viz/experiment.
std::unique_ptr<Panel> make_experiment_panel(LabDeskPtr lab);
/// In viz/schedule.
std::unique_ptr<Panel> make_schedule_panel(LabDeskPtr lab);
std::unique_ptr<Panel> make_tour_panel();

void add_version_actions(ActionList& list, const LabDeskPtr& lab);
void add_fault_actions(ActionList& list, const LabDeskPtr& lab);
void add_editor_actions(ActionList& list, const LabDeskPtr& lab);
/// Every built-in lock, as the argument of an action.
std::vector<Offer> lock_offers(const std::function<Intent(std::string)>& with_lock_named);

// What is saved, as wishes of the model.
std::string proposed_save_path(const Model& model, const LabDesk& lab);
void save_scenario(Model& model, LabDesk& lab, const std::string& file);
void save_view(Model& model, const LabDesk& lab, const std::string& file);
void save_page(Model& model, const std::string& file);
/// See viz/document/draft.hpp. Needs: a scenario is open.
std::string draft_of(const Model& model, const LabDesk& lab);
/// The same of another version, wherever the reader is.
std::string draft_of_version(const Model& model, const LabDesk& lab, const Json& version);
/// The screen, without what is only the reader's taste. Needs: a scenario is open.
ViewFile view_for_address(const Model& model, const LabDesk& lab, const Json& version);
/// For encode_link().
Json linked_view(const Model& model, const LabDesk& lab, const ViewFile& view);
/// To the clipboard, and to the file if one is named.
void copy_link(Model& model, const LabDesk& lab, const std::string& file);

/// The model stands where the view file says.
void apply_view(Model& model, const ViewFile& view);
/// Of that, only the scale and the times that are shown.
void apply_zoom(Model& model, const ViewFile::Position& place);

}  // namespace lockstep::viz
