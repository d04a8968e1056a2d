// A broken obligation on a page: its rule, what happened, and the lines of the lock's code.
#pragma once

#include "lab/analysis/contract/obligation.hpp"
#include "lab/report/text_page.hpp"

namespace lockstep {

inline void write_breach(TextPage& page, const analysis::Breach& breach, const Scenario& scenario) {
  page.hanging("rule   ", definition_of(breach.obligation));
  page.hanging("broken ", page.wording(breach.what, breach.brief));
  if (breach.places.empty() && !breach.request.empty()) page.hanging("at     ", place_of(breach, scenario));
  for (const analysis::SourcePlace& place : breach.places)
    page.hanging(&place == breach.places.data() ? "at     " : "and    ",
                 place_text(place, scenario) + " (" + place.who + ')');
}

}  // namespace lockstep
