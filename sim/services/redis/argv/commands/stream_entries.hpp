// The ids and entries of a stream, as commands parse, find and reply with them.
#pragma once

#include "sim/services/redis/argv/call.hpp"

namespace lockstep::redis::commands {

inline constexpr StreamId max_stream_id{UINT64_MAX, UINT64_MAX};

RespReply invalid_id();
std::string id_text(const StreamId& id);

/// "5-1", or "5" with the sequence number `missing`.
bool parse_id(std::string_view text, std::uint64_t missing, StreamId& id);
/// Also "-" and "+".
bool parse_id_or_extreme(std::string_view text, std::uint64_t missing, StreamId& id);
// Also the exclusive "(5-1". The result is inclusive.
Call::Problem parse_interval_start(std::string_view text, StreamId& id);
Call::Problem parse_interval_end(std::string_view text, StreamId& id);

/// nullptr if there is none.
const StreamValue::Entry* find_entry(const StreamValue& stream, const StreamId& id);
/// A count of 0 means all.
std::span<const StreamValue::Entry> entries_after(const StreamValue& stream, const StreamId& after, std::int64_t count);
RespReply entry_reply(const StreamValue::Entry& entry);

}  // namespace lockstep::redis::commands
