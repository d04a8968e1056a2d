// A run as steps for a beginner: one sentence each, with the messages that it speaks of.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/report/telling/narration.hpp"
#include "sim/teach/stage/cast.hpp"
#include "sim/teach/stage/moment.hpp"

namespace lockstep::stage {

struct Message {
  ProcessId from{}, to{};
  std::string label;
  std::size_t hop = 0;  ///< messages of one hop travel together, after those of the hop before
  bool is_lost = false;
};

struct Step {
  std::string text;
  picture::Tone tone = picture::Tone::plain;
  TrueTime begin{}, end{};
  std::size_t fact = 0;                          ///< the last that has happened
  ProcessId client{};                            ///< whose request it tells; none: it tells something else
  std::map<ProcessId, std::size_t> later_facts;  ///< see Moment
  std::vector<Message> messages;
  std::vector<ProcessId> key_expires_on;  ///< when its TTL ends; a server itself notices that only at the next request
  bool is_news = false;                   ///< also if it has happened before
  const Violation* violation = nullptr;   ///< that it tells
};

enum class Telling : std::uint8_t {
  /// For a lesson's script, which finds steps by their words, and for progress, which counts them: neither may change.
  /// It has every client, from the start.
  scripted,
  /// With every kind of fault, and the verdict. Of a long run, the part around its failure.
  full
};

/// Retries and renewals that repeat are one step. A step counts the requests that are left out.
std::vector<Step> steps_of(const picture::Recording& recording, const Cast& cast, Telling telling);

}  // namespace lockstep::stage
