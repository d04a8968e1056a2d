// The words for what a server did with a request. Those about the record of a lock are its service's.
#include "lab/report/stage/effect.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::stage {
namespace {

std::string change_words(const Scope& scope, const RecordChange& change) {
  const std::string record = scope.record_of(change.other, change.lock),
                    ttl = length_text(change.ttl.value_or(Duration(0)));
  switch (change.kind) {
    case RecordChange::Kind::creates:
      if (change.ends_at_once) return say(scope.words.creates, record).words + ", which is gone at once";
      // The TTL is that of a session, which may be older than the record.
      if (change.ttl && !scope.is_for_cues && scope.log.service().expiry == RecordExpiry::by_leader)
        return say(scope.words.creates, record).words + ", with " + ttl + " until it expires";
      return say(scope.words.creates, record).words + (change.ttl ? " with a TTL of " + ttl : "");
    case RecordChange::Kind::overwrites:
      return say(scope.words.overwrites, record).words;
    case RecordChange::Kind::deletes:
      return say(scope.words.deletes, record).words;
    case RecordChange::Kind::renews:
      return say(scope.words.renews, record, ttl).words;
    case RecordChange::Kind::hands_over:
      break;
  }
  return say(scope.words.hands_over, record, scope.recording.trace().name_of(change.other)).words;
}

std::string error_words(const Scope& scope, const Effect& effect) {
  return scope.is_for_cues ? "fails with an error"
                           : fmt::format("fails with an error ({})", name_of(static_cast<ReplyError>(effect.value)));
}

std::string changes_words(const Scope& scope, const Effect& effect) {
  std::string text;
  for (const RecordChange& change : effect.changes)
    text += (text.empty()                                    ? ""
             : change.kind == RecordChange::Kind::hands_over ? ", so that "
                                                             : " and ") +
            change_words(scope, change);
  if (effect.value == 0 || scope.is_for_cues) return text;
  // A statement that fails changes nothing but by its rollback.
  return scope.log.service().expiry == RecordExpiry::kept ? error_words(scope, effect) + "; the rollback " + text
                                                          : text + ", but " + error_words(scope, effect);
}

std::string found_words(const Scope& scope, const exports::Exchange& exchange, const Effect& effect) {
  if (effect.found && effect.found != exchange.client)
    return *effect.found || !scope.is_for_cues ? scope.record_of(*effect.found) : "nobody's key";
  return fmt::format("{} {}", effect.found ? "its own" : "no", scope.words.name);
}

}  // namespace

std::string effect_words(const Scope& scope, const exports::Exchange& exchange, const Effect& effect) {
  using enum Effect::Kind;
  const Trace& trace = scope.recording.trace();
  const exports::Trip& request = scope.recording.story.trips[exchange.trip];
  const std::string_view who = trace.name_of(exchange.client);
  const std::string found = found_words(scope, exchange, effect);
  const auto rejected = [&](const std::string& why) {
    return fmt::format("{} rejects {}'s {}, since {}", trace.name_of(exchange.server), who,
                       request.operation == store::op::raise_fence ? "token" : "write", why);
  };
  switch (effect.kind) {
    case lost:
      return "never arrives";
    case unanswered:
      return "gets no reply";
    case error:
      return error_words(scope, effect);
    case changes:
      return changes_words(scope, effect);
    case draws:
      return fmt::format("draws the number {}", effect.value);
    case confirmed:
      return "confirms that enough replicas have the key";
    case unconfirmed:
      return "ends before enough replicas have the key";
    case finds:
      return "finds " + found;
    case queues:
      return effect.found == ProcessId() && !scope.is_scripted() ? "joins the queue" : "queues behind " + found;
    case refused:
      return say(scope.words.is_refused, found).words;
    case no_change:
      if (!scope.is_for_cues && !effect.found && words_of(request.operation).use == Use::locking &&
          !words_of(request.operation).has_payload)
        return "is refused";
      return fmt::format("finds {} and changes nothing", found);
    case answered:
      return "is answered";
    case reads:
      return fmt::format("{} reads {}", who, effect.value);
    case writes:
      return fmt::format("{} writes {}{}", who, effect.value,
                         effect.token != 0 ? fmt::format(" with token {}", effect.token) : "");
    case fences:
      return fmt::format("{} presents token {}, and lower ones are rejected from now on", who, effect.token);
    case outdated_version:
      return rejected("the value has been written since the read");
    case sold_out:
      return rejected("nothing is left");
    case lower_token:
      return rejected("it has seen a higher token");
    case used_token:
      break;
  }
  return rejected(fmt::format("another holder has already used token {}", effect.token));
}

std::string label_with_token(const exports::Trip& trip, const std::string& label) {
  if (trip.is_reply || trip.token == 0) return label;
  if (trip.operation == store::op::write_fenced) return fmt::format("write, token {}", trip.token);
  return trip.operation == store::op::raise_fence ? fmt::format("token {}", trip.token) : label;
}

std::string reply_label(const Scope& scope, const exports::Exchange& exchange, const Effect& effect) {
  using enum Effect::Kind;
  switch (effect.kind) {
    case error:
      return "error";
    case changes:
      return effect.value != 0
                 ? "error"
                 : std::string(effect.begins_with(RecordChange::Kind::deletes) ? scope.words.was_deleted : "OK");
    case draws:
    case reads:
      return std::to_string(effect.value);
    case confirmed:
      return "confirmed";
    case unconfirmed:
      return "not confirmed";
    case finds:
      return found_words(scope, exchange, effect);
    case queues:
      return "queued";
    case refused:
      return "refused";
    case no_change:
      return "no change";
    default:
      return effect.is_rejection() ? "rejected" : "OK";
  }
}

}  // namespace lockstep::stage
