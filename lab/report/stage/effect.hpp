// What one server did with a request.
#pragma once

#include "lab/report/stage/draft.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::stage {

/// Of the record of a lock.
struct RecordChange {
  enum class Kind : std::uint8_t { creates, overwrites, deletes, renews, hands_over };
  Kind kind{};
  ProcessId other{};  ///< whose record it is, unless the client's own
  Resource lock{};
  std::optional<Duration> ttl{};
  bool ends_at_once = false;
};

struct Effect {
  enum class Kind : std::uint8_t {
    lost,
    unanswered,
    error,
    changes,
    draws,
    confirmed,
    unconfirmed,
    finds,
    queues,
    refused,
    no_change,
    answered,
    // Of the protected store.
    reads,
    writes,
    fences,
    outdated_version,
    sold_out,
    lower_token,
    used_token
  };
  Kind kind{};
  std::size_t fact = 0;    ///< with which it takes effect
  std::int64_t value = 0;  ///< a number, or a ReplyError
  std::uint64_t token = 0;
  std::optional<ProcessId> found{};  ///< the owner of the record that it met
  std::vector<RecordChange> changes{};

  bool is_rejection() const { return kind >= Kind::outdated_version; }
  bool begins_with(RecordChange::Kind change) const { return !changes.empty() && changes.front().kind == change; }
  picture::Tone tone() const;
  /// As Draft::traits.
  std::vector<std::int64_t> traits(const Scope& scope) const;
};

struct RequestName {
  std::string words;   ///< "SET NX PX", "renewal"; empty: it has no name that a beginner would know
  std::string verb{};  ///< as the protocol spells it
  bool is_script = false;
};

inline bool is_access(Operation operation) {
  return operation >= store::op::read && operation <= store::op::raise_fence;
}
RequestName name_of_request(const Scope& scope, const exports::Trip& request);
Effect effect_of(const Scope& scope, const exports::Exchange& exchange);

/// What follows the request's name: "creates the key". Of the store, a whole clause.
std::string effect_words(const Scope& scope, const exports::Exchange& exchange, const Effect& effect);
/// "write, token 2" for a request that carries a fencing token, and else `label`.
std::string label_with_token(const exports::Trip& trip, const std::string& label);
/// On the arrow of the reply.
std::string reply_label(const Scope& scope, const exports::Exchange& exchange, const Effect& effect);

}  // namespace lockstep::stage
