// What a lock service says about its operations, its own kinds of fact and its errors: what they are called, and how
// they are told. Traces, pictures, the viewer and the readers of scenarios know them from these rows alone.
//
//   constexpr OperationWords operations[] = {
//       {op::grant_lease, "LeaseGrant", Use::request, "LeaseGrant {value:s}"},
//   };
//
// The rows live in the service's words.cpp. sim/services/list/words.hpp finds those of any operation and fact.
#pragma once

#include <span>
#include <string_view>

#include "sim/trace/fact.hpp"
#include "sim/trace/reply_error.hpp"

namespace lockstep {

/// Words with gaps for the fields of a fact: {process}, {peer}, {resource}, {operation}, {token}, {value}, {extra}.
///
/// After a colon stands what a number is: {value:ms} and {value:s} are lengths of time, {extra:key} is "a key" or
/// "3 keys", {value:process} a process, {token:number} the token as it is. {key} is the record with this token:
/// "alice's key file".
class Words {
 public:
  constexpr Words() = default;
  constexpr Words(const char* text) : text_(text) {}
  /// Where it depends on the fact.
  constexpr Words(std::string_view (*choose)(const Fact& fact)) : choose_(choose) {}

  constexpr bool empty() const { return text_.empty() && choose_ == nullptr; }
  std::string_view of(const Fact& fact) const { return choose_ == nullptr ? text_ : choose_(fact); }

 private:
  std::string_view text_;
  std::string_view (*choose_)(const Fact& fact) = nullptr;
};

/// What an operation is used for.
enum class Use : std::uint8_t {
  request,  ///< from a client, which waits for the reply
  locking,  ///< the same, and makes the record with which a client has the lock
  message,  ///< from server to server; no reply answers it
  routine,  ///< the same, and goes back and forth all the time: pictures leave it out
};

struct OperationWords {
  Operation operation{};
  std::string_view name;  ///< as the service's documentation writes it, such as "SET NX PX"
  Use use = Use::request;
  Words told;             ///< as one would type it; nothing: the name, and what it is about
  std::string_view also;  ///< another word by which people look for it
  bool has_payload = false;  ///< its requests and replies carry one: sim/trace/payload.hpp
};

/// The sign of a fact in a picture.
enum class FactMark : std::uint8_t {
  plain,
  synchronized,  ///< a replica has what its master has
  cut_off,       ///< a replica has lost its master
  lost,          ///< data is gone
  switched,      ///< clients or servers are sent elsewhere from here on
  distrustful,   ///< it does not act: its clock is not to be trusted
  candidate,     ///< it wants to lead
};

/// What a fact may keep from happening while nobody gets a lock that is free.
enum class Hindrance : std::uint8_t {
  none,
  requests,     ///< the server refuses them
  redirection,  ///< it sends clients to the peer, which is down
  replacement,  ///< nobody puts another server in the place of one that is down
};

struct FactWords {
  FactKind kind{};
  std::string_view name;  ///< as traces and scenarios write it
  Words phrase;           ///< after the name of its process, with all numbers: "votes for {peer} in epoch {value}"

  /// As people tell it, in a whole sentence without its full stop; nothing: too small for a story.
  Words sentence;
  bool is_turn = false;  ///< it can decide who has a lock
  bool is_once = false;  ///< between the same two processes it is told once

  FactMark mark = FactMark::plain;
  Words label;  ///< beside the mark

  Hindrance hinders = Hindrance::none;

  std::string_view metric;  ///< the number of a run that counts it; facts about the same value count once
  bool hinders_for_value = false;  ///< the hindrance lasts for its value, in milliseconds
  /// If its outcome says whether the server serves requests from now on: the name of the state in which it does not.
  std::string_view not_serving{};
};

struct ErrorWords {
  ReplyError error{};
  std::string_view name;  ///< as the service writes it, such as "READONLY"
};

/// How a run's account tells what becomes of the record of a lock. {0} is the record: "the key", "alice's key".
struct RecordWords {
  std::string_view name = "key";
  // What a request does.
  std::string_view creates = "creates {0}", overwrites = "overwrites {0}", deletes = "deletes {0}";
  std::string_view renews = "sets the TTL of {0} to {1}";
  std::string_view is_refused = "is refused, since {0} exists";
  // Of a lock that belongs to a session: a release of its holder that fails, and another's acquire that succeeds.
  std::string_view misses_session{}, shares_session{};
  // What happens without one.
  std::string_view expires = "{0} expires";
  std::string_view holder_learns = "counts the lease as over";
  std::string_view was_deleted = "deleted";
  OperationSet made_by{};  ///< a run with one of these requests has such records
};

/// A request that the account calls by its purpose: "renewal".
struct PurposeWords {
  Operation operation{};
  std::string_view name;
};

/// What becomes of a record at its deadline.
enum class RecordExpiry : std::uint8_t {
  removed,    ///< no request finds it any more
  kept,       ///< it stays, and can be taken over
  by_leader,  ///< it counts until the leader has it removed
};

struct ServiceWords {
  std::span<const OperationWords> operations;
  std::span<const FactWords> facts;
  std::span<const ErrorWords> errors;
  std::string_view node;     ///< what a picture calls one of its nodes
  std::string_view monitor;  ///< and one of its servers of Role::monitor
  ClockKind ttl_clock = ClockKind::wall;  ///< on which its servers count a TTL down
  RecordExpiry expiry = RecordExpiry::removed;
  std::span<const RecordWords> records{};  ///< the first, unless a run has another's `made_by`
  std::span<const PurposeWords> purposes{};
  OperationSet watches{};                 ///< their reply wakes a waiter
  OperationSet lookups{};                 ///< they only read the record of a lock
  OperationSet counters{};                ///< their reply is a number that they have drawn
  OperationSet confirmations{};           ///< their reply says whether enough replicas have the record
  bool blocks = true;                     ///< false: no other request than a watch waits for a lock's record
  Operation revoke = no_operation;        ///< it deletes the keys of the lease that is its token
};

}  // namespace lockstep
