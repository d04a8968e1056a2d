// The other runs that a fix has to survive: without the exercise's faults, at other timings, and with further faults.
#pragma once

#include "lab/teach/grade/objection.hpp"
#include "sim/lua/step_budget.hpp"

namespace lockstep::grading {

/// How far the runs with the exercise's own faults, or those without them, are searched.
enum class Reach : std::uint8_t { none = 1, one_run, timing };

/// The work for one submission. Needs: it lives on the thread that runs, and `options` outlive it.
class Effort {
 public:
  /// A submission may take so many Lua steps, and so many more for each run of its searches.
  static constexpr std::uint64_t lua_steps_at_first = 100'000'000, lua_steps_per_run = 10'000;

  explicit Effort(const GradeOptions& options) : options_(options) {}

  void count_run();
  /// Asks the caller, so other tasks may run meanwhile.
  bool should_stop();

  const GradeOptions& options() const { return options_; }
  std::uint64_t runs() const { return runs_; }
  bool is_stopped() const { return is_stopped_; }
  bool computes_too_much() const { return lua_steps_.is_exceeded(); }

  analysis::Contract contract;  ///< of the submission's lock

 private:
  const GradeOptions& options_;
  std::uint64_t runs_ = 0;
  bool is_stopped_ = false;
  LuaStepBudget lua_steps_{lua_steps_at_first};
};

/// With a fault model everything is searched. Without one, as much as the exercise's answer survives: a question about
/// one schedule stays solvable. The first call finds that out, and later ones remember it.
Reach reach_of(const Exercise& exercise, bool has_own_faults, const GradeOptions& options);

/// The first variant of a fix that fails, as simple as it can be made. Errors: RunError.
std::optional<Objection> failing_variant(const Exercise& exercise, const Scenario& scenario, Effort& effort);

}  // namespace lockstep::grading
