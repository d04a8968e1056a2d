// Managing and listing consumer groups: XGROUP, XINFO GROUPS and XINFO CONSUMERS.
// Source: redis/redis 7.0, src/t_stream.c.
#include <fmt/format.h>

#include <algorithm>

#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/argv/commands/consumer_group.hpp"
#include "sim/services/redis/argv/commands/stream_entries.hpp"
#include "sim/services/redis/argv/engine.hpp"

namespace lockstep::redis::commands {
namespace {

struct XgroupOptions {
  bool make_stream = false;
  std::int64_t entries_read = ConsumerGroup::unknown;
};

RespReply xgroup_syntax_error(const Call& call) {
  return error(
      fmt::format("ERR unknown subcommand or wrong number of arguments for '{}'. Try XGROUP HELP.", call.argv[1]));
}

Call::Problem parse_xgroup_options(const Call& call, XgroupOptions& options) {
  for (std::size_t i = 5; i < call.count(); ++i) {
    if (call.word(1, "create") && call.word(i, "mkstream")) {
      options.make_stream = true;
    } else if (call.word(i, "entriesread") && i + 1 < call.count()) {
      if (Call::Problem problem = call.read_integer(++i, options.entries_read)) return problem;
      if (options.entries_read < ConsumerGroup::unknown)
        return error("ERR value for ENTRIESREAD must be positive or -1");
    } else {
      return xgroup_syntax_error(call);
    }
  }
  return std::nullopt;
}

Call::Problem require_stream(const Key& key) {
  if (key.is_other_than<StreamValue>()) return wrong_type();
  if (key.exists()) return std::nullopt;
  return error(
      "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the MKSTREAM "
      "option to create an empty stream automatically.");
}

RespReply group_info_reply(const StreamValue& stream, const std::string& name, const ConsumerGroup& group) {
  const std::optional<std::int64_t> lag = lag_of(stream, group);
  return map_reply({bulk("name"), bulk(name), bulk("consumers"), integer(std::ssize(group.consumers)), bulk("pending"),
                    integer(std::ssize(group.pending)), bulk("last-delivered-id"), bulk(id_text(group.last_delivered)),
                    bulk("entries-read"),
                    group.entries_read == ConsumerGroup::unknown ? nil() : integer(group.entries_read), bulk("lag"),
                    lag ? integer(*lag) : nil()});
}

}  // namespace

RespReply xgroup_create(Call& call) {
  XgroupOptions options;
  if (Call::Problem problem = parse_xgroup_options(call, options)) return std::move(*problem);
  Key key = call.key(call.argv[2]);
  if (key.exists() || !options.make_stream)
    if (Call::Problem problem = require_stream(key)) return std::move(*problem);
  if (call.count() > 8) return xgroup_syntax_error(call);
  StreamId id = key.exists() ? key.as<StreamValue>().last : StreamId{};
  if (call.argv[4] != "$" && !parse_id(call.argv[4], 0, id)) return invalid_id();
  if (find_group(key, call.argv[3]) != nullptr) return error("BUSYGROUP Consumer Group name already exists");
  call.create_or_get<StreamValue>(key).groups.emplace(
      call.argv[3], ConsumerGroup{.last_delivered = id, .entries_read = options.entries_read});
  group_changed(call, key);
  return ok();
}

RespReply xgroup_setid(Call& call) {
  XgroupOptions options;
  if (Call::Problem problem = parse_xgroup_options(call, options)) return std::move(*problem);
  const Key key = call.key(call.argv[2]);
  if (Call::Problem problem = require_stream(key)) return std::move(*problem);
  ConsumerGroup* group = find_group(key, call.argv[3]);
  if (group == nullptr) return no_such_group(key, call.argv[3]);
  if (call.count() > 7) return xgroup_syntax_error(call);
  StreamId id = key.as<StreamValue>().last;
  if (call.argv[4] != "$" && !parse_id_or_extreme(call.argv[4], 0, id)) return invalid_id();
  group->last_delivered = id;
  group->entries_read = options.entries_read;
  group_changed(call, key);
  return ok();
}

RespReply xgroup_destroy(Call& call) {
  const Key key = call.key(call.argv[2]);
  if (Call::Problem problem = require_stream(key)) return std::move(*problem);
  if (key.as<StreamValue>().groups.erase(std::string(call.argv[3])) == 0) return integer(0);
  group_changed(call, key);
  if (key.record->awaited) call.engine.key_appeared(key.id);  // its blocked consumers get an error
  return integer(1);
}

RespReply xgroup_createconsumer(Call& call) {
  const Key key = call.key(call.argv[2]);
  if (Call::Problem problem = require_stream(key)) return std::move(*problem);
  ConsumerGroup* group = find_group(key, call.argv[3]);
  if (group == nullptr) return no_such_group(key, call.argv[3]);
  if (!group->consumers.emplace(call.argv[4], call.now()).second) return integer(0);
  group_changed(call, key);
  return integer(1);
}

RespReply xgroup_delconsumer(Call& call) {
  const Key key = call.key(call.argv[2]);
  if (Call::Problem problem = require_stream(key)) return std::move(*problem);
  ConsumerGroup* group = find_group(key, call.argv[3]);
  if (group == nullptr) return no_such_group(key, call.argv[3]);
  const std::string consumer(call.argv[4]);
  if (group->consumers.erase(consumer) == 0) return integer(0);
  const auto dropped = std::erase_if(group->pending, [&](const auto& one) { return one.second.consumer == consumer; });
  group_changed(call, key);
  return integer(static_cast<std::int64_t>(dropped));
}

RespReply xinfo_groups(Call& call) {
  const Key key = call.key(call.argv[2]);
  if (!key.exists()) return no_such_key();
  if (key.is_other_than<StreamValue>()) return wrong_type();
  const StreamValue& stream = key.as<StreamValue>();
  RespReply groups = array();
  for (const auto& [name, group] : stream.groups) groups.items.push_back(group_info_reply(stream, name, group));
  return groups;
}

RespReply xinfo_consumers(Call& call) {
  const Key key = call.key(call.argv[2]);
  if (!key.exists()) return no_such_key();
  if (key.is_other_than<StreamValue>()) return wrong_type();
  const ConsumerGroup* group = find_group(key, call.argv[3]);
  if (group == nullptr) return no_such_group(key, call.argv[3]);
  auto counts = pending_counts(*group);
  RespReply consumers = array();
  for (const auto& [name, seen] : group->consumers)
    consumers.items.push_back(map_reply({bulk("name"), bulk(name), bulk("pending"), integer(counts[name]), bulk("idle"),
                                         integer(std::max<std::int64_t>(call.now() - seen, 0))}));
  return consumers;
}

}  // namespace lockstep::redis::commands
