// Streams, as far as they go without consumer groups: XADD, XLEN, XRANGE, XREVRANGE, XREAD, XDEL, XTRIM.
// Source: redis/redis 7.0, src/t_stream.c.
#include "sim/services/redis/argv/commands/streams.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/argv/engine.hpp"

namespace lockstep::redis::commands {
namespace {

RespReply invalid_id() { return error("ERR Invalid stream ID specified as stream command argument"); }

std::string text_of(const StreamId& id) { return fmt::format("{}-{}", id.ms, id.sequence); }

bool parse_part(std::string_view text, std::uint64_t& part) {
  std::int64_t number = 0;
  if (!parse_integer(text, number)) return parse_loosely(text, part);
  part = static_cast<std::uint64_t>(number);
  return number >= 0;
}

// "5-1", or "5" with the given sequence number.
bool parse_id(std::string_view text, std::uint64_t missing, StreamId& id) {
  const std::size_t dash = text.find('-');
  if (!parse_part(text.substr(0, dash), id.ms)) return false;
  id.sequence = missing;
  return dash == std::string_view::npos || parse_part(text.substr(dash + 1), id.sequence);
}

struct Bound {
  StreamId id;
  bool open = false;
};

bool parse_bound(std::string_view text, bool low, Bound& bound) {
  bound.open = text.size() > 1 && text[0] == '(';
  if (bound.open) text.remove_prefix(1);
  if (text == "-" || text == "+") {
    bound.id = text == "-" ? StreamId{} : StreamId{UINT64_MAX, UINT64_MAX};
    return !bound.open;
  }
  return parse_id(text, low ? 0 : UINT64_MAX, bound.id);
}

struct Trim {
  enum class By : std::uint8_t { nothing, length, id } by = By::nothing;
  bool about = false;  // "~": only whole nodes are removed
  std::int64_t length = 0;
  StreamId id;
  std::optional<std::int64_t> limit;  // at most so many entries
};

constexpr std::int64_t node_entries = 100;  // stream-node-max-entries

// One option of XADD and XTRIM about trimming: MAXLEN|MINID [=|~] threshold, LIMIT count. `taken`: whether there was
// one.
Call::Problem parse_trim(const Call& call, std::size_t& i, Trim& trim, bool& taken) {
  taken = i + 1 < call.count() && (call.word(i, "maxlen") || call.word(i, "minid") || call.word(i, "limit"));
  if (!taken) return std::nullopt;
  if (call.word(i, "limit")) {
    trim.limit = 0;
    if (Call::Problem problem = call.read_integer(++i, *trim.limit)) return problem;
    if (*trim.limit < 0) return error("ERR The LIMIT argument must be >= 0.");
    return std::nullopt;
  }
  if (trim.by != Trim::By::nothing)
    return error("ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
  trim.by = call.word(i, "maxlen") ? Trim::By::length : Trim::By::id;
  ++i;
  trim.about = i + 1 < call.count() && call.argv[i] == "~";
  if (i + 1 < call.count() && (call.argv[i] == "=" || trim.about)) ++i;
  if (trim.by == Trim::By::length) {
    if (Call::Problem problem = call.read_integer(i, trim.length)) return problem;
    if (trim.length < 0) return error("ERR The MAXLEN argument must be >= 0.");
  } else if (!parse_id(call.argv[i], 0, trim.id)) {
    return invalid_id();
  }
  return std::nullopt;
}

Call::Problem check_trim(const Trim& trim, bool must_trim) {
  if (trim.limit.value_or(0) != 0 && trim.by == Trim::By::nothing)
    return error("ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
  if (must_trim && trim.by == Trim::By::nothing)
    return error("ERR syntax error, XTRIM must be called with a trimming strategy");
  if (trim.limit && !trim.about) return error("ERR syntax error, LIMIT cannot be used without the special ~ option");
  return std::nullopt;
}

/// The most entries at the front, no more than `wanted`, that fill the nodes in which they stand.
std::int64_t whole_nodes(std::int64_t size, std::int64_t wanted) {
  return wanted == size ? size : wanted - wanted % node_entries;
}

std::int64_t apply(const Trim& trim, StreamValue& stream) {
  if (trim.by == Trim::By::nothing) return 0;
  auto end = stream.entries.begin();
  if (trim.by == Trim::By::length) {
    const auto size = static_cast<std::int64_t>(stream.entries.size());
    end += static_cast<std::ptrdiff_t>(std::max<std::int64_t>(size - trim.length, 0));
  } else {
    while (end != stream.entries.end() && end->id < trim.id) ++end;
  }
  auto removed = end - stream.entries.begin();
  if (trim.about) {
    const std::int64_t limit = trim.limit.value_or(100 * node_entries);
    removed =
        whole_nodes(static_cast<std::int64_t>(stream.entries.size()), limit == 0 ? removed : std::min<std::int64_t>(removed, limit));
    end = stream.entries.begin() + removed;
  }
  stream.entries.erase(stream.entries.begin(), end);
  return removed;
}

RespReply entry_reply(const StreamValue::Entry& entry) {
  RespReply fields = array();
  for (const std::string& field : entry.fields) fields.items.push_back(bulk(field));
  return array({bulk(text_of(entry.id)), std::move(fields)});
}

RespReply range_generic(Call& call, bool reverse) {
  Bound low, high;
  if (!parse_bound(call.argv[reverse ? 3 : 2], true, low) || !parse_bound(call.argv[reverse ? 2 : 3], false, high))
    return invalid_id();
  std::int64_t count = -1;
  for (std::size_t i = 4; i < call.count(); i += 2) {
    if (!call.word(i, "count") || i + 1 == call.count()) return syntax_error();
    if (Call::Problem problem = call.read_integer(i + 1, count)) return std::move(*problem);
    count = std::max<std::int64_t>(count, 0);
  }
  const Key key = call.key(call.argv[1]);
  if (key.is_other_than<StreamValue>()) return wrong_type();
  RespReply found = array();
  if (!key.exists()) return found;
  if (count == 0) return nil_array();
  for (const StreamValue::Entry& entry : key.as<StreamValue>().entries)
    if ((low.open ? entry.id > low.id : entry.id >= low.id) && (high.open ? entry.id < high.id : entry.id <= high.id))
      found.items.push_back(entry_reply(entry));
  if (reverse) std::reverse(found.items.begin(), found.items.end());
  if (count > 0 && static_cast<std::int64_t>(found.items.size()) > count)
    found.items.resize(static_cast<std::size_t>(count));
  return found;
}

/// A count of 0 means all.
RespReply entries_after(const StreamValue& stream, const StreamId& after, std::int64_t count) {
  RespReply found = array();
  auto entry = std::partition_point(stream.entries.begin(), stream.entries.end(),
                                    [&](const StreamValue::Entry& one) { return one.id <= after; });
  for (; entry != stream.entries.end() && (count == 0 || std::ssize(found.items) < count); ++entry)
    found.items.push_back(entry_reply(*entry));
  return found;
}

/// `streams` is a map in RESP3, and an array of pairs in RESP2.
void add_stream(const Call& call, RespReply& streams, std::string_view name, RespReply entries) {
  if (call.session.protocol == Protocol::resp2) return streams.items.push_back(array({bulk(name), std::move(entries)}));
  streams.resp3 = RespReply::Resp3::map;
  streams.items.push_back(bulk(name));
  streams.items.push_back(std::move(entries));
}

Call::Problem read_block_time(const Call& call, std::size_t i, UnixMs& until) {
  if (call.scripted) return error("ERR xread command is not allowed with BLOCK option from scripts");
  if (!parse_integer(call.argv[i], until)) return error("ERR timeout is not an integer or out of range");
  if (until < 0) return error("ERR timeout is negative");
  if (until > 0 && !add(until, call.now(), until)) until = 0;
  return std::nullopt;
}

/// Sets `first_key` to the argument after STREAMS.
Call::Problem parse_read_options(const Call& call, Wait& wait, bool& blocks, std::size_t& first_key) {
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
      if (more % 2 == 0) return std::nullopt;
      return error("ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be specified.");
    } else if ((call.word(i, "group") && more > 1) || call.word(i, "noack")) {
      return error(fmt::format("ERR The {} option is only supported by XREADGROUP. You called XREAD instead.",
                               upper_case(call.argv[i])));
    } else {
      break;
    }
  }
  return syntax_error();
}

}  // namespace

std::optional<RespReply> serve_stream_read(const Call& call, const Wait& wait, const Key& key) {
  if (key.type() != Type::stream) return std::nullopt;
  const StreamValue& stream = key.as<StreamValue>();
  const auto place = std::find(wait.keys.begin(), wait.keys.end(), key.name) - wait.keys.begin();
  const StreamId after = wait.after.at(static_cast<std::size_t>(place));
  if (stream.last <= after) return std::nullopt;
  RespReply streams = array();
  add_stream(call, streams, key.name, entries_after(stream, after, wait.count));
  return streams;
}

RespReply xread(Call& call) {
  Wait wait{.kind = Wait::For::stream_read, .database = call.session.database, .count = 0};
  bool blocks = false;
  std::size_t first_key = 0;
  if (Call::Problem problem = parse_read_options(call, wait, blocks, first_key)) return std::move(*problem);
  const std::size_t count = (call.count() - first_key) / 2;
  RespReply streams = array();
  for (std::size_t i = first_key; i < first_key + count; ++i) {
    const Key key = call.key(call.argv[i]);
    if (key.is_other_than<StreamValue>()) return wrong_type();
    const std::string_view id = call.argv[i + count];
    StreamId after = key.exists() ? key.as<StreamValue>().last : StreamId{};
    if (id == ">")
      return error("ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.");
    if (id != "$" && !parse_id(id, 0, after)) return invalid_id();
    wait.keys.emplace_back(call.argv[i]);
    wait.after.push_back(after);
    if (!key.exists()) continue;
    if (RespReply entries = entries_after(key.as<StreamValue>(), after, wait.count); !entries.items.empty())
      add_stream(call, streams, call.argv[i], std::move(entries));
  }
  if (!streams.items.empty()) return streams;
  if (!blocks || call.session.blocking_denied) return nil_array();
  if (wait.count == 0) wait.count = 1000;  // XREAD_BLOCKED_DEFAULT_COUNT
  call.engine.block(call.session, std::move(wait));
  return no_reply();
}

RespReply xadd(Call& call) {
  bool make = true;
  Trim trim;
  std::size_t i = 2;
  for (; i < call.count(); ++i) {
    bool taken = false;
    if (Call::Problem problem = parse_trim(call, i, trim, taken)) return std::move(*problem);
    if (taken) continue;
    if (!call.word(i, "nomkstream")) break;
    make = false;
  }
  std::string_view text = i < call.count() ? call.argv[i] : "*";
  StreamId id;
  const bool automatic = text == "*";
  const bool next_sequence = !automatic && text.size() > 2 && text.substr(text.size() - 2) == "-*";
  if (next_sequence) text.remove_suffix(2);
  if (!automatic && !parse_id(text, 0, id)) return invalid_id();
  if (Call::Problem problem = check_trim(trim, false)) return std::move(*problem);
  const std::size_t fields = i + 1;
  if (fields + 2 > call.count() || (call.count() - fields) % 2 != 0)
    return error("ERR wrong number of arguments for 'xadd' command");
  if (!automatic && !next_sequence && id == StreamId{})
    return error("ERR The ID specified in XADD must be greater than 0-0");

  Key key = call.key(call.argv[1]);
  if (key.is_other_than<StreamValue>()) return wrong_type();
  if (!key.exists() && !make) return nil();
  const StreamId last = key.exists() ? key.as<StreamValue>().last : StreamId{};
  const StreamId after{last.ms, last.sequence + 1};
  if (automatic) {
    id = {static_cast<std::uint64_t>(call.now()), 0};
    if (id <= last) id = after;
  } else if (next_sequence) {
    if (id.ms == last.ms) id = after;
  }
  if (id <= last) return error("ERR The ID specified in XADD is equal or smaller than the target stream top item");
  StreamValue& stream = call.create_or_get<StreamValue>(key);
  stream.entries.push_back({id, {call.argv.begin() + static_cast<std::ptrdiff_t>(fields), call.argv.end()}});
  stream.last = id;
  apply(trim, stream);
  call.changed(key);
  if (key.record->awaited) call.engine.key_appeared(key.id);
  return bulk(text_of(id));
}

RespReply xlen(Call& call) {
  const Key key = call.key(call.argv[1]);
  if (!key.exists()) return integer(0);
  if (key.is_other_than<StreamValue>()) return wrong_type();
  return integer(static_cast<std::int64_t>(key.as<StreamValue>().entries.size()));
}

RespReply xrange(Call& call) { return range_generic(call, false); }
RespReply xrevrange(Call& call) { return range_generic(call, true); }

RespReply xdel(Call& call) {
  const Key key = call.key(call.argv[1]);
  if (!key.exists()) return integer(0);
  if (key.is_other_than<StreamValue>()) return wrong_type();
  std::vector<StreamId> ids(call.count() - 2);
  for (std::size_t i = 2; i < call.count(); ++i)
    if (!parse_id(call.argv[i], 0, ids[i - 2])) return invalid_id();
  std::int64_t removed = 0;
  std::vector<StreamValue::Entry>& entries = key.as<StreamValue>().entries;
  for (const StreamId& id : ids) {
    const auto at = std::find_if(entries.begin(), entries.end(), [&](const auto& entry) { return entry.id == id; });
    if (at == entries.end()) continue;
    entries.erase(at);
    ++removed;
  }
  if (removed > 0) call.changed(key);
  return integer(removed);
}

RespReply xtrim(Call& call) {
  Trim trim;
  for (std::size_t i = 2; i < call.count(); ++i) {
    bool taken = false;
    if (Call::Problem problem = parse_trim(call, i, trim, taken)) return std::move(*problem);
    if (!taken) return syntax_error();
  }
  if (Call::Problem problem = check_trim(trim, true)) return std::move(*problem);
  const Key key = call.key(call.argv[1]);
  if (!key.exists()) return integer(0);
  if (key.is_other_than<StreamValue>()) return wrong_type();
  const std::int64_t removed = apply(trim, key.as<StreamValue>());
  if (removed > 0) call.changed(key);
  return integer(removed);
}

}  // namespace lockstep::redis::commands
