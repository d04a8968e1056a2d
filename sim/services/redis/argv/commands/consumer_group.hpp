// What the commands of consumer groups share: finding a group, its consumers, and its position in the stream.
// Source: redis/redis 7.0, src/t_stream.c.
#pragma once

#include "sim/services/redis/argv/call.hpp"

namespace lockstep::redis::commands {

/// nullptr if the key is no stream, or has no such group.
ConsumerGroup* find_group(const Key& key, std::string_view name);
RespReply no_such_group(const Key& key, std::string_view name);
RespReply no_such_key_or_group(const Key& key, std::string_view name, std::string_view suffix = "");
/// For a text that quotes an argument: an error cannot hold line breaks.
RespReply one_line_error(std::string text);

/// Must follow every change of a group, and nothing else: application tests tell a write from a poll by it.
void group_changed(const Call& call, const Key& key);
/// Creates the consumer if need be. That it was seen again does not count as a change.
void see_consumer(const Call& call, const Key& key, ConsumerGroup& group, const std::string& name);
/// Of the consumers that have pending entries.
std::map<std::string_view, std::int64_t> pending_counts(const ConsumerGroup& group);

/// Needs: `id` is the first entry after the last delivered one.
void advance_group(const StreamValue& stream, ConsumerGroup& group, const StreamId& id);
/// How many entries are still to be delivered; nothing where Redis cannot tell.
std::optional<std::int64_t> lag_of(const StreamValue& stream, const ConsumerGroup& group);

}  // namespace lockstep::redis::commands
