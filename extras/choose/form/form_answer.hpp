// What `lockstep choose` answers to a form, with a scenario for each cause of duplicates.
#pragma once

#include "extras/choose/advice_page.hpp"
#include "extras/choose/form/form_link.hpp"

namespace lockstep::choose {

struct FieldProblem {
  std::string key;  ///< empty: of the whole form
  std::string text;
};

/// One cause under the lock in use or the advised one.
struct CauseExample {
  std::string group;  ///< "Today: set-token, TTL 30 s"
  std::string text;   ///< "A worker pauses: 5700 a month"
  std::string link;   ///< opens its timeline in the viewer; empty: the scenario is too large for one
};

struct FormAnswer {
  std::vector<FieldProblem> problems;  ///< if there are any, nothing else is filled in
  JobSystem system;
  Advice advice;
  std::vector<Assumption> assumptions;
  std::string command;
  std::vector<CauseExample> causes;
  std::map<std::string, std::string> point_links;  ///< by the text of a point of the plot; empty: too large for one
  FormLink link;

  AdvicePage page() const { return {system, advice, assumptions, command}; }
};

/// Nothing if it was interrupted.
std::optional<FormAnswer> answer_form(Form form, TrialOptions options);

}  // namespace lockstep::choose
