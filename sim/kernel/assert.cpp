#include "sim/kernel/assert.hpp"

#include <cstdio>
#include <cstdlib>
#include <exception>
#include <utility>

#include "sim/kernel/defect.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/task.hpp"

namespace lockstep {
namespace {

// Threads run worlds of their own; this is the one thing a failed assertion needs from outside.
thread_local std::string replay_hint;
thread_local int defects_throw = 0;

}  // namespace

void detail::abandon_run() { throw; }

void set_replay_hint(std::string command) { replay_hint = std::move(command); }

DefectsThrow::DefectsThrow() { ++defects_throw; }
DefectsThrow::~DefectsThrow() { --defects_throw; }

void fail_lock(const std::string& message) { throw LockError(message); }

void assertion_failed(const char* file, int line, const char* what) {
  if (defects_throw > 0 && std::uncaught_exceptions() == 0)
    throw Defect(std::string(file) + ":" + std::to_string(line) + ": " + what);
  std::fflush(stdout);
  std::fprintf(stderr, "%s:%d: %s\n", file, line, what);
  if (!replay_hint.empty()) std::fprintf(stderr, "  replay with: %s\n", replay_hint.c_str());
  std::fflush(stderr);
  std::_Exit(3);
}

}  // namespace lockstep
