// The table `redis` of a script: any command, to one node or to all, and pub/sub.
#include <deque>
#include <utility>

#include "algorithms/lua/long_poll.hpp"
#include "algorithms/lua/service_api.hpp"
#include "sim/lua/state.hpp"
#include "sim/services/redis/command_payloads.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::lua_lock {
namespace {

using redis::RespReply;
using Argv = std::vector<std::string>;

void push_resp(lua_State* lua, const RespReply& value) {
  switch (value.kind) {
    case RespReply::Type::integer:
      return lua_pushnumber(lua, static_cast<double>(value.number));
    case RespReply::Type::status:
    case RespReply::Type::error:
    case RespReply::Type::bulk:
      return lua_pushlstring(lua, value.text.data(), value.text.size());
    case RespReply::Type::array:
      if (lua_checkstack(lua, 3) == 0) break;
      lua_createtable(lua, static_cast<int>(value.items.size()), 0);
      for (std::size_t i = 0; i < value.items.size(); ++i) {
        push_resp(lua, value.items[i]);
        lua_rawseti(lua, -2, static_cast<int>(i) + 1);
      }
      return;
    default:
      break;
  }
  lua_pushboolean(lua, 0);
}

bool has_output(const Reply& reply) { return !reply.unknown() && reply.error == ReplyError::none; }

const std::vector<RespReply>& output_of(const Client& client, const Reply& reply) {
  return static_cast<const redis::OutputPayload&>(client.payload(reply.value)).values;
}

/// Pushes the value, or nil and the reason. An error that is the script's fault ends the run if `is_strict`.
int push_redis_reply(const Call& call, const Reply& reply, bool is_strict) {
  if (reply.unknown() || reply.error == ReplyError::closed) return push_no_reply(call, reply);
  if (!has_output(reply)) return push_unknown(call.lua, redis::error_reply(reply.error).text);
  const std::vector<RespReply>& values = output_of(*call.client, reply);
  if (values.empty()) return push_unknown(call.lua, "no reply");
  const RespReply& value = values.front();
  if (!value.is_error()) {
    push_resp(call.lua, value);
    return 1;
  }
  if (is_strict && (value.text.starts_with("ERR") || value.text.starts_with("WRONGTYPE")))
    fail_call(call, "Redis replied: " + abbreviated(value.text, 300));
  return push_unknown(call.lua, value.text);
}

class RedisApi final : public ServiceApi {
 public:
  explicit RedisApi(const LockPlace& place) : nodes_(place.nodes) {}

  std::string_view service() const override { return "redis"; }
  std::size_t nodes() const { return nodes_.size(); }

  Task<int> call_one(Call& call, std::size_t node, Argv argv, Duration timeout, bool is_strict) {
    if (is_aborted(call, argv)) co_return push_unknown(call.lua, "connection closed");
    const Request request = request_for(call, std::move(argv));
    const Reply reply = co_await call.client->ask(nodes_[node], request, timeout);
    note(call, reply);
    co_return push_redis_reply(call, reply, is_strict);
  }

  Task<int> call_all(Call& call, Argv argv, Duration timeout) {
    if (is_aborted(call, argv))
      co_return push_replies(call, std::vector<Reply>(nodes_.size(), {.outcome = Outcome::unknown}));
    const Request request = request_for(call, std::move(argv));
    AskAll round = call.client->ask_all(nodes_, request, timeout);
    co_return push_replies(call, co_await round);
  }

  int push_replies(Call& call, std::span<const Reply> replies) {
    lua_State* lua = call.lua;
    lua_createtable(lua, static_cast<int>(replies.size()), 3);
    std::int64_t yes = 0, unknown = 0;
    int index = 0;
    for (const Reply& reply : replies) {
      note(call, reply);
      const bool is_unknown = push_redis_reply(call, reply, true) == 2;
      if (is_unknown) lua_pop(lua, 1);
      lua_rawseti(lua, -2, ++index);
      unknown += is_unknown ? 1 : 0;
      yes += !is_unknown && reply.yes() ? 1 : 0;
    }
    set_number(lua, "yes", yes);
    set_number(lua, "no", index - yes - unknown);
    set_number(lua, "unknown", unknown);
    return 1;
  }

  /// SUBSCRIBE or UNSUBSCRIBE, on a connection of its own to the first node.
  Task<int> change_subscription(Call& call, Argv argv, Duration timeout) {
    const bool opens = subscriber_ == 0;
    if (opens) subscriber_ = new_redis_connection(*call.client);
    const Request request = LockCall(call).redis_command(*call.client, std::move(argv), subscriber_, opens);
    const Reply reply = co_await call.client->ask(nodes_.front(), request, timeout);
    if (!keep_messages(call, reply)) co_return push_redis_reply(call, reply, true);
    lua_pushboolean(call.lua, 1);
    co_return 1;
  }

  Task<int> next_message(Call& call, Duration timeout) {
    if (subscriber_ == 0 && messages_.empty()) co_return push_unknown(call.lua, "not subscribed");
    if (messages_.empty()) {
      Client& client = *call.client;
      if (!receiving_.is_open()) {
        call.mark(LuaMark::Kind::sends);
        receiving_.open(ask_without_timeout(client, nodes_.front(),
                                            redis_connection_request(client, redis::op::receive, subscriber_)));
      }
      const std::optional<Reply> reply = co_await receiving_.wait(client, timeout);
      if (reply) keep_messages(call, *reply);
      if (messages_.empty()) co_return push_no_reply(call, reply.value_or(Reply{}));
    }
    push_resp(call.lua, messages_.front().items[2]);
    push_resp(call.lua, messages_.front().items[1]);
    messages_.pop_front();
    co_return 2;
  }

 private:
  static bool ends_multi(const Argv& argv) {
    return is_redis_command(argv, "exec") || is_redis_command(argv, "discard");
  }

  /// Whether this is the rest of a transaction whose connection is gone. On a new one it would run unguarded.
  static bool is_aborted(Call& call, const Argv& argv) {
    if (call.multi_connection != 0) return false;
    const bool begins = is_redis_command(argv, "multi") || is_redis_command(argv, "watch");
    if (begins || ends_multi(argv)) call.multi_connection.reset();
    return !begins;
  }

  /// A client library reconnects unnoticed, but not within a transaction. From MULTI on, a function has its connection
  /// to itself, as from a pool.
  Request request_for(Call& call, Argv argv) {
    if (const std::uint64_t own = call.multi_connection.value_or(0); own != 0) {
      if (ends_multi(argv)) call.multi_connection.reset();
      if (ends_multi(argv) && connection_ == 0) connection_ = own;
      return call.redis_command(*call.client, std::move(argv), own, false);
    }
    if (connection_ == 0) connection_ = new_redis_connection(*call.client);
    const std::uint64_t connection = connection_;
    const bool opens = !is_watching_;
    is_watching_ |= is_redis_command(argv, "watch");
    is_watching_ &= !is_redis_command(argv, "unwatch") && !is_redis_command(argv, "multi");
    if (is_redis_command(argv, "multi")) call.multi_connection = std::exchange(connection_, 0);
    return call.redis_command(*call.client, std::move(argv), connection, opens);
  }

  void note(Call& call, const Reply& reply) {
    call.note_redis_reply(reply);
    if (!reply.unknown() && reply.error != ReplyError::closed) return;
    if (call.multi_connection) call.multi_connection = 0;
    connection_ = 0;  // a command may still block the old one
    is_watching_ = false;
  }

  /// False: the subscriptions are gone.
  bool keep_messages(const Call& call, const Reply& reply) {
    if (!has_output(reply)) {
      subscriber_ = 0;
      receiving_.close();
      return false;
    }
    for (const RespReply& value : output_of(*call.client, reply))
      if (value.items.size() == 3 && value.items[0].text == "message") messages_.push_back(value);
    return true;
  }

  const std::vector<NodeId>& nodes_;
  std::uint64_t connection_ = 0, subscriber_ = 0;  // 0: none
  bool is_watching_ = false;
  std::deque<RespReply> messages_;
  LongPoll receiving_;
};

RedisApi& redis_of(lua_State* lua) { return static_cast<RedisApi&>(api_of(lua, "redis")); }

Argv check_argv(lua_State* lua, int first) {
  constexpr std::size_t sent_bytes_per_step = 8;
  luaL_checkany(lua, first);
  Argv argv;
  argv.reserve(static_cast<std::size_t>(lua_gettop(lua)));
  for (int i = first; i <= lua_gettop(lua); ++i) {
    argv.push_back(check_string(lua, i));
    LuaHost::of(lua).charge(lua, argv.back().size() / sent_bytes_per_step);
  }
  return argv;
}

template <bool is_strict>
int lua_redis_call(lua_State* lua) {
  RedisApi& api = redis_of(lua);
  Argv argv = check_argv(lua, 1);
  return wait_for(lua, api.call_one(current_call(lua), 0, std::move(argv), node_timeout_of(lua), is_strict));
}

int lua_redis_call_node(lua_State* lua) {
  RedisApi& api = redis_of(lua);
  const std::int64_t node = check_integer(lua, 1);
  luaL_argcheck(lua, node >= 1 && node <= static_cast<std::int64_t>(api.nodes()), 1, "there is no such node");
  Argv argv = check_argv(lua, 2);
  const auto index = static_cast<std::size_t>(node - 1);
  return wait_for(lua, api.call_one(current_call(lua), index, std::move(argv), node_timeout_of(lua), true));
}

int lua_redis_call_all(lua_State* lua) {
  RedisApi& api = redis_of(lua);
  if (api.nodes() > PendingReplies::nodes_max) return luaL_error(lua, "call_all reaches at most 32 nodes");
  Argv argv = check_argv(lua, 1);
  return wait_for(lua, api.call_all(current_call(lua), std::move(argv), node_timeout_of(lua)));
}

template <bool subscribes>
int lua_redis_subscription(lua_State* lua) {
  RedisApi& api = redis_of(lua);
  Argv argv = check_argv(lua, 1);
  argv.insert(argv.begin(), subscribes ? "SUBSCRIBE" : "UNSUBSCRIBE");
  return wait_for(lua, api.change_subscription(current_call(lua), std::move(argv), node_timeout_of(lua)));
}

int lua_redis_next_message(lua_State* lua) {
  RedisApi& api = redis_of(lua);
  const Duration timeout = lua_isnoneornil(lua, 1) ? Client::no_timeout : check_duration(lua, 1);
  return wait_for(lua, api.next_message(current_call(lua), timeout));
}

}  // namespace

std::unique_ptr<ServiceApi> make_redis_api(const LockOptions&, const LockPlace& place) {
  return std::make_unique<RedisApi>(place);
}

void register_redis_functions(lua_State* lua) {
  constexpr luaL_Reg functions[] = {{"call", lua_redis_call<true>},
                                    {"pcall", lua_redis_call<false>},
                                    {"call_node", lua_redis_call_node},
                                    {"call_all", lua_redis_call_all},
                                    {"subscribe", lua_redis_subscription<true>},
                                    {"unsubscribe", lua_redis_subscription<false>},
                                    {"next_message", lua_redis_next_message},
                                    {nullptr, nullptr}};
  luaL_register(lua, "redis", functions);
}

}  // namespace lockstep::lua_lock
