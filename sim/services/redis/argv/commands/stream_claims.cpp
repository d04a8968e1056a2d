// Taking over pending entries: XCLAIM and XAUTOCLAIM. Both drop those that the stream no longer has.
// Source: redis/redis 7.0, src/t_stream.c.
#include <fmt/format.h>

#include <algorithm>

#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/argv/commands/consumer_group.hpp"
#include "sim/services/redis/argv/commands/stream_entries.hpp"

namespace lockstep::redis::commands {
namespace {

constexpr std::int64_t autoclaim_default_count = 100;
constexpr std::int64_t autoclaim_max_count = INT64_MAX / 16;
constexpr std::int64_t autoclaim_attempts_per_entry = 10;

struct ClaimOptions {
  std::int64_t min_idle = 0;
  UnixMs delivery_time = 0;
  std::int64_t retry_count = -1;  // negative: not given
  bool just_id = false, force = false;
  StreamId last_id;

  bool is_idle_enough(const PendingEntry& pending, UnixMs now) const {
    return min_idle <= 0 || now - pending.delivery_time >= min_idle;
  }
};

Call::Problem read_claim_integer(const Call& call, std::size_t i, std::string_view what, std::int64_t& value) {
  if (parse_integer(call.argv[i], value)) return std::nullopt;
  return error(fmt::format("ERR Invalid {} argument for {}", what, upper_case(call.spec.name)));
}

Call::Problem parse_xclaim_options(const Call& call, std::size_t first, ClaimOptions& options) {
  for (std::size_t i = first; i < call.count(); ++i) {
    const bool has_value = i + 1 < call.count();
    if (call.word(i, "force")) {
      options.force = true;
    } else if (call.word(i, "justid")) {
      options.just_id = true;
    } else if (call.word(i, "idle") && has_value) {
      std::int64_t idle = 0;
      if (Call::Problem problem = read_claim_integer(call, ++i, "IDLE option", idle)) return problem;
      options.delivery_time = call.now() - std::max<std::int64_t>(idle, 0);
    } else if (call.word(i, "time") && has_value) {
      if (Call::Problem problem = read_claim_integer(call, ++i, "TIME option", options.delivery_time)) return problem;
    } else if (call.word(i, "retrycount") && has_value) {
      if (Call::Problem problem = read_claim_integer(call, ++i, "RETRYCOUNT option", options.retry_count))
        return problem;
    } else if (call.word(i, "lastid") && has_value) {
      if (!parse_id(call.argv[++i], 0, options.last_id)) return invalid_id();
    } else {
      return one_line_error(fmt::format("ERR Unrecognized XCLAIM option '{}'", call.argv[i]));
    }
  }
  if (options.delivery_time < 0 || options.delivery_time > call.now()) options.delivery_time = call.now();
  return std::nullopt;
}

Call::Problem parse_xautoclaim_options(const Call& call, ClaimOptions& options, std::int64_t& count) {
  for (std::size_t i = 6; i < call.count(); ++i) {
    if (call.word(i, "justid")) {
      options.just_id = true;
    } else if (call.word(i, "count") && i + 1 < call.count()) {
      if (Call::Problem problem = call.read_integer(++i, count, 1, autoclaim_max_count, "ERR COUNT must be > 0"))
        return problem;
    } else {
      return syntax_error();
    }
  }
  return std::nullopt;
}

/// Makes the entry pending for the command's consumer, and returns its part of the reply.
RespReply claim_entry(const Call& call, ConsumerGroup& group, const StreamValue::Entry& entry,
                      const ClaimOptions& options) {
  PendingEntry& pending = group.pending[entry.id];
  pending.consumer = call.argv[3];
  pending.delivery_time = options.delivery_time;
  if (options.retry_count >= 0)
    pending.delivery_count = static_cast<std::uint64_t>(options.retry_count);
  else if (!options.just_id)
    ++pending.delivery_count;
  group.consumers[pending.consumer] = call.now();
  return options.just_id ? bulk(id_text(entry.id)) : entry_reply(entry);
}

}  // namespace

RespReply xclaim(Call& call) {
  const Key key = call.key(call.argv[1]);
  if (key.is_other_than<StreamValue>()) return wrong_type();
  ConsumerGroup* group = find_group(key, call.argv[2]);
  if (group == nullptr) return no_such_key_or_group(key, call.argv[2]);
  ClaimOptions options{.delivery_time = call.now()};
  if (Call::Problem problem = read_claim_integer(call, 4, "min-idle-time", options.min_idle))
    return std::move(*problem);
  std::vector<StreamId> ids;
  std::size_t i = 5;
  for (StreamId id; i < call.count() && parse_id(call.argv[i], 0, id); ++i) ids.push_back(id);
  if (Call::Problem problem = parse_xclaim_options(call, i, options)) return std::move(*problem);

  bool changed = options.last_id > group->last_delivered;
  if (changed) group->last_delivered = options.last_id;
  RespReply claimed = array();
  for (const StreamId& id : ids) {
    const StreamValue::Entry* entry = find_entry(key.as<StreamValue>(), id);
    const auto at = group->pending.find(id);
    if (entry == nullptr)
      changed |= group->pending.erase(id) > 0;
    else if (at == group->pending.end() ? options.force : options.is_idle_enough(at->second, call.now()))
      claimed.items.push_back(claim_entry(call, *group, *entry, options));
  }
  if (changed || !claimed.items.empty()) group_changed(call, key);
  return claimed;
}

RespReply xautoclaim(Call& call) {
  ClaimOptions options{.delivery_time = call.now()};
  StreamId start;
  std::int64_t count = autoclaim_default_count;
  if (Call::Problem problem = read_claim_integer(call, 4, "min-idle-time", options.min_idle))
    return std::move(*problem);
  if (Call::Problem problem = parse_interval_start(call.argv[5], start)) return std::move(*problem);
  if (Call::Problem problem = parse_xautoclaim_options(call, options, count)) return std::move(*problem);
  const Key key = call.key(call.argv[1]);
  if (key.is_other_than<StreamValue>()) return wrong_type();
  ConsumerGroup* group = find_group(key, call.argv[2]);
  if (group == nullptr) return no_such_key_or_group(key, call.argv[2]);

  RespReply claimed = array(), deleted = array();
  const auto handled = [&] { return std::ssize(claimed.items) + std::ssize(deleted.items); };
  auto at = group->pending.lower_bound(start);
  for (std::int64_t attempts = count * autoclaim_attempts_per_entry;
       attempts > 0 && handled() < count && at != group->pending.end(); --attempts) {
    if (const StreamValue::Entry* entry = find_entry(key.as<StreamValue>(), at->first)) {
      if (options.is_idle_enough(at->second, call.now()))
        claimed.items.push_back(claim_entry(call, *group, *entry, options));
      ++at;
    } else {
      deleted.items.push_back(bulk(id_text(at->first)));
      at = group->pending.erase(at);
    }
  }
  if (handled() > 0) group_changed(call, key);
  const StreamId cursor = at == group->pending.end() ? StreamId{} : at->first;
  return array({bulk(id_text(cursor)), std::move(claimed), std::move(deleted)});
}

}  // namespace lockstep::redis::commands
