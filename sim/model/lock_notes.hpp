// How a built-in lock tells the viewer of its steps. It learns nothing by that. In a run without details, such as those
// of a sweep, a note costs one predictable branch.
#pragma once

#include "sim/model/client_process.hpp"
#include "sim/trace/lock_note.hpp"

namespace lockstep {

/// For the account of the run, so every trace has it.
inline void note_decision(const Client& client, Resource lock, LockDecision decision) {
  Recorder& recorder = client.process().recorder();
  if (!recorder.on()) return;
  decision.client = client.process().id();
  decision.lock = lock;
  recorder.record_decision(decision);
}

class LockNotes {
 public:
  LockNotes(const Client& client, Resource lock)
      : process_(client.process().recorder().wants_details() ? &client.process() : nullptr), lock_(lock) {}

  void call(LockProcedure call, LocalTime start = {}) const {
    add(LockNote::Type::call, call, start.reading.count(), 0);
  }
  void request(LockLine line, std::int64_t voters = 0) const { add(LockNote::Type::request, line, voters, 0); }
  void result(LockLine line, std::int64_t value, std::int64_t extra = 0) const {
    add(LockNote::Type::result, line, value, extra);
  }
  void reply(LockLine line, const Reply& reply) const {
    result(line, static_cast<std::int64_t>(reply.outcome), static_cast<std::int64_t>(reply.error));
  }
  void times(LockLine line, Duration first, Duration second = {}) const { result(line, first.count(), second.count()); }
  void decision(LockLine line, bool is_yes) const { result(line, is_yes ? 1 : 0); }

 private:
  template <class Subject>
  void add(LockNote::Type type, Subject subject, std::int64_t value, std::int64_t extra) const {
    if (process_ != nullptr) [[unlikely]]
      keep({type, static_cast<std::uint8_t>(subject)}, value, extra);
  }
  [[gnu::cold, gnu::noinline]] void keep(LockNote note, std::int64_t value, std::int64_t extra) const {
    process_->recorder().record_detail({note.kind(), process_->id(), lock_, value, extra});
  }

  ClientProcess* process_;
  Resource lock_;
};

}  // namespace lockstep
