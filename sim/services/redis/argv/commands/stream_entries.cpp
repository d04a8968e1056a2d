#include "sim/services/redis/argv/commands/stream_entries.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace lockstep::redis::commands {
namespace {

bool parse_part(std::string_view text, std::uint64_t& part) {
  std::int64_t number = 0;
  if (!parse_integer(text, number)) return parse_loosely(text, part);
  part = static_cast<std::uint64_t>(number);
  return number >= 0;
}

bool parse_interval_id(std::string_view text, std::uint64_t missing, StreamId& id) {
  return text.starts_with('(') ? parse_id(text.substr(1), missing, id) : parse_id_or_extreme(text, missing, id);
}

}  // namespace

RespReply invalid_id() { return error("ERR Invalid stream ID specified as stream command argument"); }

std::string id_text(const StreamId& id) { return fmt::format("{}-{}", id.ms, id.sequence); }

bool parse_id(std::string_view text, std::uint64_t missing, StreamId& id) {
  const std::size_t dash = text.find('-');
  if (!parse_part(text.substr(0, dash), id.ms)) return false;
  id.sequence = missing;
  return dash == std::string_view::npos || parse_part(text.substr(dash + 1), id.sequence);
}

bool parse_id_or_extreme(std::string_view text, std::uint64_t missing, StreamId& id) {
  if (text != "-" && text != "+") return parse_id(text, missing, id);
  id = text == "-" ? StreamId{} : max_stream_id;
  return true;
}

Call::Problem parse_interval_start(std::string_view text, StreamId& id) {
  if (!parse_interval_id(text, 0, id)) return invalid_id();
  if (!text.starts_with('(')) return std::nullopt;
  if (id == max_stream_id) return error("ERR invalid start ID for the interval");
  if (++id.sequence == 0) ++id.ms;
  return std::nullopt;
}

Call::Problem parse_interval_end(std::string_view text, StreamId& id) {
  if (!parse_interval_id(text, UINT64_MAX, id)) return invalid_id();
  if (!text.starts_with('(')) return std::nullopt;
  if (id == StreamId{}) return error("ERR invalid end ID for the interval");
  if (id.sequence-- == 0) --id.ms;
  return std::nullopt;
}

const StreamValue::Entry* find_entry(const StreamValue& stream, const StreamId& id) {
  const auto entry = std::partition_point(stream.entries.begin(), stream.entries.end(),
                                          [&](const StreamValue::Entry& one) { return one.id < id; });
  return entry != stream.entries.end() && entry->id == id ? &*entry : nullptr;
}

std::span<const StreamValue::Entry> entries_after(const StreamValue& stream, const StreamId& after,
                                                  std::int64_t count) {
  const auto first = std::partition_point(stream.entries.begin(), stream.entries.end(),
                                          [&](const StreamValue::Entry& one) { return one.id <= after; });
  const std::span<const StreamValue::Entry> all(first, stream.entries.end());
  return count == 0 || count >= std::ssize(all) ? all : all.first(static_cast<std::size_t>(count));
}

RespReply entry_reply(const StreamValue::Entry& entry) {
  RespReply fields = array();
  for (const std::string& field : entry.fields) fields.items.push_back(bulk(field));
  return array({bulk(id_text(entry.id)), std::move(fields)});
}

}  // namespace lockstep::redis::commands
