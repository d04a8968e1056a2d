// The palette: searches actions and the catalogue, and asks for an action's argument.
#pragma once

#include <string>
#include <vector>

#include "viz/shell/gallery.hpp"
#include "viz/shell/panel.hpp"

namespace lockstep::viz {

void draw_palette(Model& model, Ui& ui, const ActionList& actions, const Area& window, Gallery& gallery);

/// The files and folders of the chooser's folder, then the catalogue.
std::vector<Offer> file_offers(const Model& model);
/// Opens the file chooser; without a folder, where it was last.
void choose_file(Model& model, const std::string& folder);

/// The name that was typed, and whether a file has it.
std::vector<Offer> save_offers(const Model& model);
void ask_where_to_save(Model& model, std::string proposal);

}  // namespace lockstep::viz
