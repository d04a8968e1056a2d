// XREAD and XREADGROUP.
// Source: redis/redis 7.0, src/t_stream.c, src/blocked.c.
#include "sim/services/redis/argv/commands/stream_reads.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/argv/commands/consumer_group.hpp"
#include "sim/services/redis/argv/commands/stream_entries.hpp"
#include "sim/services/redis/argv/engine.hpp"

namespace lockstep::redis::commands {
namespace {

/// ">" stands for this id, as in Redis.
constexpr StreamId undelivered = max_stream_id;

/// `streams` is a map in RESP3, and an array of pairs in RESP2.
void add_stream(const Call& call, RespReply& streams, std::string_view name, RespReply entries) {
  if (call.session.protocol == Protocol::resp2) return streams.items.push_back(array({bulk(name), std::move(entries)}));
  streams.resp3 = RespReply::Resp3::map;
  streams.items.push_back(bulk(name));
  streams.items.push_back(std::move(entries));
}

Call::Problem read_block_time(const Call& call, std::size_t i, UnixMs& until) {
  if (call.scripted)
    return error(fmt::format("ERR {} command is not allowed with BLOCK option from scripts", call.argv[0]));
  if (!parse_integer(call.argv[i], until)) return error("ERR timeout is not an integer or out of range");
  if (until < 0) return error("ERR timeout is negative");
  if (until > 0 && !add(until, call.now(), until)) until = 0;
  return std::nullopt;
}

/// Sets `first_key` to the argument after STREAMS.
Call::Problem parse_read_options(const Call& call, Wait& wait, bool& blocks, std::size_t& first_key) {
  bool has_group = false;
  for (std::size_t i = 1; i < call.count(); ++i) {
    const std::size_t more = call.count() - i - 1;
    if (call.word(i, "block") && more > 0) {
      blocks = true;
      if (Call::Problem problem = read_block_time(call, ++i, wait.until)) return problem;
    } else if (call.word(i, "count") && more > 0) {
      if (Call::Problem problem = call.read_integer(++i, wait.count)) return problem;
      wait.count = std::max<std::int64_t>(wait.count, 0);
    } else if (call.word(i, "streams") && more > 0) {
      first_key = i + 1;
      if (more % 2 != 0)
        return error("ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be specified.");
      if (wait.group_read && !has_group) return error("ERR Missing GROUP option for XREADGROUP");
      return std::nullopt;
    } else if (!(call.word(i, "group") && more > 1) && !call.word(i, "noack")) {
      break;
    } else if (!wait.group_read) {
      return error(fmt::format("ERR The {} option is only supported by XREADGROUP. You called XREAD instead.",
                               upper_case(call.argv[i])));
    } else if (call.word(i, "noack")) {
      wait.group_read->no_ack = true;
    } else {
      has_group = true;
      wait.group_read->group = call.argv[++i];
      wait.group_read->consumer = call.argv[++i];
    }
  }
  return syntax_error();
}

/// Adds one key and its id to `wait`.
Call::Problem parse_read_position(const Key& key, std::string_view id, Wait& wait) {
  if (key.is_other_than<StreamValue>()) return wrong_type();
  if (wait.group_read && find_group(key, wait.group_read->group) == nullptr)
    return no_such_key_or_group(key, wait.group_read->group, " in XREADGROUP with GROUP option");
  StreamId after;
  if (id == "$") {
    if (wait.group_read)
      return error(
          "ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the history of this consumer by "
          "specifying a proper ID, or use the > ID to get new messages. The $ ID would just return an empty result "
          "set.");
    if (key.exists()) after = key.as<StreamValue>().last;
  } else if (id == ">") {
    if (!wait.group_read)
      return error(
          "ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.");
    after = undelivered;
  } else if (!parse_id(id, 0, after)) {
    return invalid_id();
  }
  wait.keys.emplace_back(key.name);
  wait.after.push_back(after);
  return std::nullopt;
}

RespReply entries_reply(std::span<const StreamValue::Entry> entries) {
  RespReply reply = array();
  for (const StreamValue::Entry& entry : entries) reply.items.push_back(entry_reply(entry));
  return reply;
}

void deliver_entries(const Call& call, const Key& key, ConsumerGroup& group, const Wait::GroupRead& read,
                     std::span<const StreamValue::Entry> entries) {
  see_consumer(call, key, group, read.consumer);
  for (const StreamValue::Entry& entry : entries) {
    advance_group(key.as<StreamValue>(), group, entry.id);
    if (!read.no_ack) group.pending[entry.id] = {.consumer = read.consumer, .delivery_time = call.now()};
  }
  if (!entries.empty()) group_changed(call, key);
}

/// Delivers the consumer's own pending entries again. A deleted one has null for its fields.
RespReply read_history(const Call& call, const Key& key, ConsumerGroup& group, const Wait& wait,
                       const StreamId& after) {
  see_consumer(call, key, group, wait.group_read->consumer);
  RespReply found = array();
  bool delivered = false;
  for (auto at = group.pending.upper_bound(after); at != group.pending.end(); ++at) {
    auto& [id, pending] = *at;
    if (pending.consumer != wait.group_read->consumer) continue;
    if (const StreamValue::Entry* entry = find_entry(key.as<StreamValue>(), id)) {
      pending.delivery_time = call.now();
      ++pending.delivery_count;
      delivered = true;
      found.items.push_back(entry_reply(*entry));
    } else {
      found.items.push_back(array({bulk(id_text(id)), nil_array()}));
    }
    if (std::ssize(found.items) == wait.count) break;
  }
  if (delivered) group_changed(call, key);
  return found;
}

/// Nothing if the reply leaves this stream out.
std::optional<RespReply> read_stream(const Call& call, const Key& key, const Wait& wait, const StreamId& after) {
  if (!key.exists()) return std::nullopt;
  ConsumerGroup* group = wait.group_read ? find_group(key, wait.group_read->group) : nullptr;
  if (group != nullptr && after != undelivered) return read_history(call, key, *group, wait, after);
  const auto entries =
      entries_after(key.as<StreamValue>(), group != nullptr ? group->last_delivered : after, wait.count);
  if (entries.empty()) return std::nullopt;
  if (group != nullptr) deliver_entries(call, key, *group, *wait.group_read, entries);
  return entries_reply(entries);
}

RespReply read_streams(Call& call, bool in_group) {
  Wait wait{.kind = Wait::For::stream_read, .database = call.session.database, .count = 0};
  if (in_group) wait.group_read = Wait::GroupRead{};
  bool blocks = false;
  std::size_t first_key = 0;
  if (Call::Problem problem = parse_read_options(call, wait, blocks, first_key)) return std::move(*problem);
  const std::size_t count = (call.count() - first_key) / 2;
  std::vector<Key> keys;
  for (std::size_t i = first_key; i < first_key + count; ++i) {
    keys.push_back(call.key(call.argv[i]));
    if (Call::Problem problem = parse_read_position(keys.back(), call.argv[i + count], wait))
      return std::move(*problem);
  }
  RespReply streams = array();
  for (std::size_t i = 0; i < count; ++i)
    if (std::optional<RespReply> entries = read_stream(call, keys[i], wait, wait.after[i]))
      add_stream(call, streams, keys[i].name, std::move(*entries));
  if (!streams.items.empty()) return streams;
  if (!blocks || call.session.blocking_denied) return nil_array();
  if (wait.count == 0) wait.count = 1000;  // XREAD_BLOCKED_DEFAULT_COUNT
  call.engine.block(call.session, std::move(wait));
  return no_reply();
}

}  // namespace

std::optional<RespReply> serve_stream_read(const Call& call, const Wait& wait, const Key& key) {
  if (key.type() != Type::stream) {
    if (wait.group_read) return error("UNBLOCKED the stream key no longer exists");
    return std::nullopt;
  }
  ConsumerGroup* group = wait.group_read ? find_group(key, wait.group_read->group) : nullptr;
  if (wait.group_read && group == nullptr)
    return error("NOGROUP the consumer group this client was blocked on no longer exists");
  const StreamValue& stream = key.as<StreamValue>();
  const auto place = std::find(wait.keys.begin(), wait.keys.end(), key.name) - wait.keys.begin();
  const StreamId after = group != nullptr ? group->last_delivered : wait.after.at(static_cast<std::size_t>(place));
  if (stream.last <= after) return std::nullopt;
  const auto entries = entries_after(stream, after, wait.count);  // none, if they are already deleted
  if (group != nullptr) deliver_entries(call, key, *group, *wait.group_read, entries);
  RespReply streams = array();
  add_stream(call, streams, key.name, entries_reply(entries));
  return streams;
}

RespReply xread(Call& call) { return read_streams(call, false); }
RespReply xreadgroup(Call& call) { return read_streams(call, true); }

}  // namespace lockstep::redis::commands
