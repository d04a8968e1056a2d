// The instants at which a run stops when it is stepped message by message, and a sentence for what happens in each.
// No sentence tells what comes later, since the user may still change that.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/report/stage/draft.hpp"

namespace lockstep::schedule {

struct Sentence {
  TrueTime at{};
  std::string text;
  bool is_violation = false;
};

inline constexpr Duration prompt_reply = 200us;

/// When a message has arrived, and has been answered if the server does that at once.
TrueTime handled_at(const exports::Story& story, const exports::Trip& trip);

class Events {
 public:
  /// Needs: what the scope refers to outlives this.
  explicit Events(const stage::Scope& scope);

  /// Nothing: the run has no further event.
  std::optional<TrueTime> next(TrueTime at) const;
  TrueTime previous(TrueTime at) const;
  /// The next event that is more than a message: a grant, an expiry, a fault. Or else the last one.
  std::optional<TrueTime> next_change(TrueTime at) const;
  /// The next expiry or timeout of a present key or request, if the run goes on as it is.
  std::optional<Sentence> next_deadline(TrueTime at) const;
  /// `to`, or the first violation on the way there.
  TrueTime up_to(TrueTime from, TrueTime to) const;

  /// Those of the last instants up to this one, the newest last. What several servers do alike is one sentence.
  std::vector<Sentence> sentences(TrueTime at, std::size_t instants) const;

 private:
  struct Event {
    enum class Kind : std::uint8_t {
      arrival,
      sending,
      loss,
      resending,
      timeout,
      fact,
      clock,
      expiry,
      lapse,
      violation
    };
    TrueTime at{};
    Kind kind{};
    std::size_t index = 0;  // into the trips, exchanges, facts, clock steps, keys, holds or violations
    std::size_t order = 0;  // within its instant
  };
  /// Around the names of the servers.
  struct Wording {
    std::string before;
    std::vector<std::string> servers{};
    std::string after{};
  };

  void add_messages();
  void add_deadlines();
  std::vector<Event>::const_iterator after(TrueTime at) const;
  Wording wording_of(const Event& event) const;
  Wording wording_of_message(const Event& event) const;
  std::string wording_of_fact(std::size_t index) const;
  std::vector<Sentence> merged(const std::vector<Event>& events) const;
  std::string name(ProcessId process) const { return std::string(scope_.recording.trace().name_of(process)); }

  stage::Scope scope_;
  const exports::Story& story_;
  std::vector<Event> events_;
};

}  // namespace lockstep::schedule
