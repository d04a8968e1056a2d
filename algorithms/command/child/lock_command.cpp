#include "algorithms/command/child/lock_command.hpp"

#include <utility>

#include "algorithms/command/child/lock_process.hpp"
#include "sim/check/client_crash.hpp"

namespace lockstep {

LockCommand::LockCommand(std::string text) {
  if (text.empty()) return;
  shared_ = std::make_shared<Shared>();
  shared_->text = std::move(text);
  add_client_crash_check();
}

const std::string& LockCommand::text() const {
  static const std::string none;
  return shared_ ? shared_->text : none;
}

bool LockCommand::take_first_use() const { return shared_ && shared_->is_unused.exchange(false); }
bool LockCommand::has_diverged() const { return shared_ && shared_->has_diverged; }

void LockCommand::reset() const {
  if (!shared_) return;
  shared_->is_unused = true;
  shared_->is_isolated = shared_->has_diverged = false;
  shared_->runs = 0;
  shared_->known_answers.clear();
  shared_->idle.clear();
}

}  // namespace lockstep
