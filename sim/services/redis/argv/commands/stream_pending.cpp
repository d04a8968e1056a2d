// The pending entries of a consumer group: XACK and XPENDING.
// Source: redis/redis 7.0, src/t_stream.c.
#include <algorithm>

#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/argv/commands/consumer_group.hpp"
#include "sim/services/redis/argv/commands/stream_entries.hpp"

namespace lockstep::redis::commands {
namespace {

struct PendingFilter {
  std::int64_t min_idle = 0, count = 0;
  StreamId start, end;
  std::optional<std::string_view> consumer;
};

// [IDLE min-idle-time] start end count [consumer]
Call::Problem parse_pending_filter(const Call& call, PendingFilter& filter) {
  if (call.count() < 6 || call.count() > 9) return syntax_error();
  std::size_t i = 3;
  if (call.word(i, "idle")) {
    if (Call::Problem problem = call.read_integer(i + 1, filter.min_idle)) return problem;
    i += 2;
  }
  if (i + 3 > call.count()) return syntax_error();
  if (i + 3 < call.count()) filter.consumer = call.argv[i + 3];
  if (Call::Problem problem = call.read_integer(i + 2, filter.count)) return problem;
  if (Call::Problem problem = parse_interval_start(call.argv[i], filter.start)) return problem;
  return parse_interval_end(call.argv[i + 1], filter.end);
}

RespReply pending_summary(const ConsumerGroup& group) {
  if (group.pending.empty()) return array({integer(0), nil(), nil(), nil_array()});
  RespReply consumers = array();
  for (const auto& [name, count] : pending_counts(group))
    consumers.items.push_back(array({bulk(name), bulk(std::to_string(count))}));
  return array({integer(std::ssize(group.pending)), bulk(id_text(group.pending.begin()->first)),
                bulk(id_text(group.pending.rbegin()->first)), std::move(consumers)});
}

RespReply pending_details(const ConsumerGroup& group, const PendingFilter& filter, UnixMs now) {
  RespReply found = array();
  for (auto at = group.pending.lower_bound(filter.start); at != group.pending.end(); ++at) {
    const auto& [id, pending] = *at;
    if (id > filter.end || std::ssize(found.items) >= filter.count) break;
    const std::int64_t idle = std::max<std::int64_t>(now - pending.delivery_time, 0);
    if (idle < filter.min_idle || (filter.consumer && *filter.consumer != pending.consumer)) continue;
    found.items.push_back(array({bulk(id_text(id)), bulk(pending.consumer), integer(idle),
                                 integer(static_cast<std::int64_t>(pending.delivery_count))}));
  }
  return found;
}

}  // namespace

RespReply xack(Call& call) {
  const Key key = call.key(call.argv[1]);
  if (key.is_other_than<StreamValue>()) return wrong_type();
  ConsumerGroup* group = find_group(key, call.argv[2]);
  if (group == nullptr) return integer(0);
  std::vector<StreamId> ids;
  for (const std::string_view text : call.argv.subspan(3))
    if (!parse_id(text, 0, ids.emplace_back())) return invalid_id();
  std::size_t acknowledged = 0;
  for (const StreamId& id : ids) acknowledged += group->pending.erase(id);
  if (acknowledged > 0) group_changed(call, key);
  return integer(static_cast<std::int64_t>(acknowledged));
}

RespReply xpending(Call& call) {
  const bool extended = call.count() > 3;
  PendingFilter filter;
  if (extended)
    if (Call::Problem problem = parse_pending_filter(call, filter)) return std::move(*problem);
  const Key key = call.key(call.argv[1]);
  if (key.is_other_than<StreamValue>()) return wrong_type();
  const ConsumerGroup* group = find_group(key, call.argv[2]);
  if (group == nullptr) return no_such_key_or_group(key, call.argv[2]);
  return extended ? pending_details(*group, filter, call.now()) : pending_summary(*group);
}

}  // namespace lockstep::redis::commands
