// Unsaved edits as one line of text. A draft holds its document and its whole scenario, so it opens whatever has
// happened to the file since. Links and view files serve as drafts too: in browsers, and from Lockstep 0.7 and before.
#pragma once

#include <optional>

#include "viz/document/document.hpp"

namespace lockstep::viz {

struct Draft {
  Document document;
  std::string file;  ///< the name under which the scenario was read
  Json original;     ///< the editor's form of what was opened
  Json view;         ///< a view file of that, with the edits
  std::string edits;
};

std::string line_of_draft(const Draft& draft);
/// False for a link or a view file.
bool is_draft_line(const std::string& line);
std::optional<Draft> read_draft(const std::string& line);

/// Whether both are links with the same edits of the same scenario, whatever they show of it.
bool have_same_edits(const std::string& one, const std::string& other);

struct DraftLabel {
  std::string name, edits;
  std::string path;  ///< that Save would write; empty: none
};
/// Of any of the three forms.
DraftLabel label_of_draft(const std::string& line);

}  // namespace lockstep::viz
