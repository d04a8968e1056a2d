// A form as the fragment of a URL: a stored format, which lab/scenario/link/README.md defines.
#pragma once

#include "extras/choose/form/form.hpp"

namespace lockstep::choose {

struct FormLink {
  std::string fragment;  ///< "#s1.eNq..."; empty: there is none, and `note` says why
  std::string note;      ///< what it carries
};
/// Needs: `form.measured` has every file that the form names. The link has their durations, but no path or other text.
FormLink link_of_form(Form form);

/// Opens no file, and neither does the form that it returns.
ReadForm open_form_link(std::string_view text);
bool has_form_link(std::string_view text);

}  // namespace lockstep::choose
