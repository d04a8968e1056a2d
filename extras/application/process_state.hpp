// What a run knows of a process. Nothing that was meant for one life reaches the next.
#pragma once

#include <functional>

#include "extras/application/actions.hpp"

namespace lockstep::application {

struct ProcessEvent {
  std::string fields;
  std::int64_t socket = -1;
  std::size_t step = none;          ///< that it answers
  std::size_t continuation = none;  ///< of that step, if it had to wait
  bool is_visited = false;
};

/// From a start to an exit or crash.
struct Life {
  std::size_t conversation = 0;
  bool is_paused = false, is_timer_visited = false, has_lost_connection = false;
  std::deque<ProcessEvent> inbox{};
  ActionQueue actions{};
  std::map<std::int64_t, std::size_t> connections{};              ///< by socket
  std::map<std::int64_t, std::vector<std::size_t>> last_heard{};  ///< by thread: the steps whose replies it has
  Duration wake = never, timers_from{0};
  std::string wake_place{};
};

struct ProcessState {
  std::size_t number = 0, starts = 0;
  bool is_due = false;  ///< to start, so it has no life
  std::optional<Life> life;
  std::map<std::string, std::size_t> counts;  ///< of its steps by name, over all lives

  bool is_in_life(std::size_t start) const { return life && starts == start; }
};

/// After the latency and `delay`, if the process is then still in the life of that start.
using Deliver = std::function<void(ProcessState&, std::size_t start, ProcessEvent, Duration delay)>;

}  // namespace lockstep::application
