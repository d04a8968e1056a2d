// The advice of `lockstep choose` on a terminal, as a page for somebody who decides, and as JSON.
#pragma once

#include <string>

#include "lab/report/console.hpp"
#include "extras/choose/advice.hpp"

namespace lockstep::choose {

struct AdvicePage {
  const JobSystem& system;
  const Advice& advice;
  std::vector<Assumption> assumptions;
  std::string command;  ///< how to repeat it
};

/// At most 80 columns wide. Lines are numbered, so that one can ask for a run of one of them.
std::string advice_text(const Console& console, const AdvicePage& page, bool all);
/// Its tables and assumptions alone.
std::string advice_details(const Console& console, const AdvicePage& page);
/// Self-contained: the answer on top, one picture, the table, the assumptions, how to repeat it.
std::string advice_html(const AdvicePage& page);
std::string advice_json(const AdvicePage& page);

}  // namespace lockstep::choose
