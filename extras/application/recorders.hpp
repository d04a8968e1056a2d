// The recorders of a run. An effect happens at the end of the time that it takes, even if its process has crashed by
// then. Effects are never removed, so each keeps its number.
#pragma once

#include "extras/application/process_state.hpp"
#include "extras/application/run_context.hpp"

namespace lockstep::application {

class Recorders {
 public:
  Recorders(RunContext& run, Deliver deliver)
      : run_(run), deliver_(std::move(deliver)), effects_(run.test.initial.effects) {}

  static void describe(const ProcessAction& request, Step& step);
  /// Returns whether it may take time, so that a fault can strike meanwhile.
  bool call(ProcessState& process, const ProcessAction& request);
  void note_response(const ProcessState& process, const Json& action);
  const std::map<std::string, std::vector<Effect>>& effects() const { return effects_; }

 private:
  // Each completes the step, and gives fields of its reply.
  Json record(const ProcessAction& request, Step& step);
  Json read(const ProcessAction& request, Step& step);

  RunContext& run_;
  Deliver deliver_;
  std::map<std::string, std::vector<Effect>> effects_;
  std::map<std::pair<std::size_t, std::int64_t>, std::size_t> steps_;  // by process and call
};

}  // namespace lockstep::application
