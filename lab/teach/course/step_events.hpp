// How a lesson's script, and a student's progress, name an event of the run: by kind, subject and occurrence.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/input/json_text.hpp"
#include "lab/report/stage/walkthrough.hpp"

namespace lockstep::course {

struct EventName {
  std::string kind;            ///< one of event_kinds()
  std::string subject{};       ///< a process; empty: any
  std::size_t occurrence = 1;  ///< within the whole run, from 1. What like nodes do is one event
};

std::vector<std::string> event_kinds();

/// The index of the step that tells it.
std::optional<std::size_t> step_of(const stage::Walkthrough& run, const EventName& event);
/// The first event of that step; nothing if it has none with a name.
std::optional<EventName> event_of(const stage::Walkthrough& run, std::size_t step);

/// As a script has it.
Json json_of(const EventName& event);

}  // namespace lockstep::course
