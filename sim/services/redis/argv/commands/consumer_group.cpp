#include "sim/services/redis/argv/commands/consumer_group.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace lockstep::redis::commands {
namespace {

/// Whether XDEL has left a gap at or after `from`. One before the first entry is no gap.
bool has_tombstone(const StreamValue& stream, const StreamId& from) {
  return !stream.entries.empty() && stream.max_deleted >= std::max(from, stream.entries.front().id);
}

/// Redis does not count entries, so it knows this only at the two ends of a stream.
std::int64_t entries_added_up_to(const StreamValue& stream, const StreamId& id) {
  if (stream.entries_added == 0) return 0;
  if (id > stream.last) return ConsumerGroup::unknown;
  if (id == stream.last || stream.entries.empty()) return stream.entries_added;
  const StreamId first = stream.entries.front().id;
  if (id > first || has_tombstone(stream, first)) return ConsumerGroup::unknown;
  return stream.entries_added - std::ssize(stream.entries) + (id == first ? 1 : 0);
}

bool counter_holds(const StreamValue& stream, const ConsumerGroup& group, const StreamId& from) {
  return group.entries_read != ConsumerGroup::unknown && !has_tombstone(stream, from);
}

}  // namespace

ConsumerGroup* find_group(const Key& key, std::string_view name) {
  if (key.type() != Type::stream) return nullptr;
  auto& groups = key.as<StreamValue>().groups;
  const auto found = groups.find(std::string(name));
  return found == groups.end() ? nullptr : &found->second;
}

RespReply no_such_group(const Key& key, std::string_view name) {
  return one_line_error(fmt::format("NOGROUP No such consumer group '{}' for key name '{}'", name, key.name));
}

RespReply no_such_key_or_group(const Key& key, std::string_view name, std::string_view suffix) {
  return one_line_error(fmt::format("NOGROUP No such key '{}' or consumer group '{}'{}", key.name, name, suffix));
}

RespReply one_line_error(std::string text) {
  for (char& c : text)
    if (c == '\r' || c == '\n') c = ' ';
  return error(std::move(text));
}

void group_changed(const Call& call, const Key& key) { call.data.groups_changed(key.id, *key.record); }

void see_consumer(const Call& call, const Key& key, ConsumerGroup& group, const std::string& name) {
  if (group.consumers.insert_or_assign(name, call.now()).second) group_changed(call, key);
}

std::map<std::string_view, std::int64_t> pending_counts(const ConsumerGroup& group) {
  std::map<std::string_view, std::int64_t> counts;
  for (const auto& [id, pending] : group.pending) ++counts[pending.consumer];
  return counts;
}

void advance_group(const StreamValue& stream, ConsumerGroup& group, const StreamId& id) {
  if (!counter_holds(stream, group, id))
    group.entries_read = entries_added_up_to(stream, id);
  else if (group.entries_read < INT64_MAX)  // Deviation: after such an ENTRIESREAD, Redis overflows.
    ++group.entries_read;
  group.last_delivered = id;
}

std::optional<std::int64_t> lag_of(const StreamValue& stream, const ConsumerGroup& group) {
  if (stream.entries_added == 0) return 0;
  const std::int64_t read = counter_holds(stream, group, group.last_delivered)
                                ? group.entries_read
                                : entries_added_up_to(stream, group.last_delivered);
  if (read == ConsumerGroup::unknown) return std::nullopt;
  return stream.entries_added - read;
}

}  // namespace lockstep::redis::commands
