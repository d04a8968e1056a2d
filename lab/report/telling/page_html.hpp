// One story as a web page that needs nothing else: the picture, the narration beside it, the verdicts, and how to
// repeat the run. For slides and course pages.
#pragma once

#include <string>

#include "lab/input/json_text.hpp"
#include "lab/report/picture/occasion.hpp"
#include "lab/report/picture/recording.hpp"

namespace lockstep::picture {

/// For a slide or a handout: a page with nothing but that picture, as large as the window.
/// `outside_files`: of list_outside_files(), if the scenario's file may no longer tell them.
std::string page_html(const Recording& recording, Occasion occasion = Occasion::page, const Json& outside_files = {});

}  // namespace lockstep::picture
