// The entries of a stream: XADD, XLEN, XRANGE, XREVRANGE, XDEL, XTRIM.
// Source: redis/redis 7.0, src/t_stream.c.
#include <algorithm>

#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/argv/commands/stream_entries.hpp"
#include "sim/services/redis/argv/engine.hpp"

namespace lockstep::redis::commands {
namespace {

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

RespReply range_generic(Call& call, bool reverse) {
  StreamId low, high;
  if (Call::Problem problem = parse_interval_start(call.argv[reverse ? 3 : 2], low)) return std::move(*problem);
  if (Call::Problem problem = parse_interval_end(call.argv[reverse ? 2 : 3], high)) return std::move(*problem);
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
    if (entry.id >= low && entry.id <= high) found.items.push_back(entry_reply(entry));
  if (reverse) std::reverse(found.items.begin(), found.items.end());
  if (count > 0 && static_cast<std::int64_t>(found.items.size()) > count)
    found.items.resize(static_cast<std::size_t>(count));
  return found;
}

}  // namespace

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
  ++stream.entries_added;
  apply(trim, stream);
  call.changed(key);
  if (key.record->awaited) call.engine.key_appeared(key.id);
  return bulk(id_text(id));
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
  StreamValue& stream = key.as<StreamValue>();
  std::vector<StreamValue::Entry>& entries = stream.entries;
  for (const StreamId& id : ids) {
    const auto at = std::find_if(entries.begin(), entries.end(), [&](const auto& entry) { return entry.id == id; });
    if (at == entries.end()) continue;
    entries.erase(at);
    stream.max_deleted = std::max(stream.max_deleted, id);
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
