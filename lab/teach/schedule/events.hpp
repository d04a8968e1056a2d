// The instants at which a run stops when it is stepped message by message, and a sentence for what happens in each.
// No sentence tells what comes later, since the user may still change that.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/analysis/account/account.hpp"
#include "lab/report/picture/recording.hpp"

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
  /// Needs: the recording outlives this.
  explicit Events(const picture::Recording& recording);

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
    enum class Kind : std::uint8_t { arrival, sending, loss, resending, entry };
    TrueTime at{};
    Kind kind{};
    const exports::Trip* trip = nullptr;
    const account::Entry* entry = nullptr;
    std::size_t order = 0;  // within its instant
  };

  void add_messages();
  std::vector<Event>::const_iterator after(TrueTime at) const;
  /// Needs: messages that meet the same fate between one process and several others.
  std::string sentence_of(const std::vector<Event>& alike) const;
  std::vector<Sentence> merged(const std::vector<Event>& events) const;

  const picture::Recording& recording_;
  const account::Account& run_;
  const exports::Story& story_;
  std::vector<Event> events_;
};

}  // namespace lockstep::schedule
