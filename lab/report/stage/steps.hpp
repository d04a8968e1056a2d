// A run as steps for a beginner: one sentence each, with the messages that it speaks of.
#pragma once

#include <string>
#include <vector>

#include "lab/report/stage/cast.hpp"
#include "lab/report/stage/moment.hpp"
#include "lab/report/state/process_log.hpp"
#include "lab/report/telling/narration.hpp"

namespace lockstep::stage {

struct Message {
  ProcessId from{}, to{};
  std::string label;
  std::size_t hop = 0;  ///< messages of one hop travel together, after those of the hop before
  bool is_lost = false;
  std::size_t sent = 0;  ///< its fact, if the step knows it
  TrueTime arrives{};    ///< or is lost. After the step's end, it stays in flight
};

inline Message message_of(const exports::Trip& trip, std::string label, std::size_t hop = 0) {
  const bool is_lost = trip.arrivals.empty() || (trip.is_reply && trip.ignored && !trip.losses.empty());
  const TrueTime lost = trip.losses.empty() ? trip.lost.value_or(trip.sent) : trip.losses.front();
  return {trip.from, trip.to, std::move(label), hop, is_lost, trip.sent_fact, is_lost ? lost : trip.arrivals.front()};
}

/// "write, token 2" for a request that carries a fencing token, and else `label`.
std::string label_with_token(const exports::Trip& trip, const std::string& label);

enum class StepKind : std::uint8_t {
  // A client's request.
  acquire,
  failed_attempt,
  renewal,
  release,
  foreign_change,
  read,
  write,
  rejected_write,
  effect,
  other_request,
  // What a client does.
  grant,
  wait,
  give_up,
  abandon,
  lapse,
  job,
  // What servers do.
  expiry,
  key_loss,
  copy,
  candidacy,
  vote,
  new_leader,
  herd,
  service_event,
  fault,
  recovery,
  // About the run.
  remark,
  warning,
  outage,
  violation,
  skipped,
  answer
};

struct Step {
  StepKind kind{};
  ProcessId subject{};  ///< whom it is about
  std::string text;
  std::string detail;  ///< a second line: what was left out before it, a cause, a line of source
  picture::Tone tone = picture::Tone::plain;
  TrueTime begin{}, end{};
  std::size_t fact = 0;  ///< the last that the stage shows with it
  std::vector<Message> messages;
  const Violation* violation = nullptr;  ///< that it tells
  account::Step told{};                  ///< without entries for a remark, the answer, or an application's step
  std::size_t repeats = 0;               ///< it stands for so many that repeat an earlier step

  bool is_request() const { return kind <= StepKind::other_request; }
  /// It is injected, or ends what was.
  bool is_fault() const { return kind == StepKind::fault || kind == StepKind::recovery; }
};

enum class Telling : std::uint8_t {
  /// For a lesson's script: with every client, from the start, and without the verdict.
  lesson,
  /// With every kind of fault, and the verdict. Of a long run, the part around its failure.
  full,
  /// The same for a student, whose verdict has no notes for the scenario's author.
  attempt,
  /// Those of `full` that matter most: the failure, or else the answer, is among the first `story_steps_max`.
  story
};

inline constexpr std::size_t story_steps_max = 15;

/// Retries and renewals that repeat are one step. A step counts what is left out.
std::vector<Step> steps_of(const picture::Recording& recording, const picture::ProcessLog& log, const Cast& cast,
                           Telling telling);

}  // namespace lockstep::stage
