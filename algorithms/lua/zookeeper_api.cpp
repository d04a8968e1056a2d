// The table `zookeeper` of a script: znodes and watches, in a session that the client keeps alive.
#include "algorithms/lua/long_poll.hpp"
#include "algorithms/lua/service_api.hpp"
#include "algorithms/zookeeper/session.hpp"
#include "sim/services/zookeeper/operations.hpp"
#include "sim/services/zookeeper/payloads.hpp"

namespace lockstep::lua_lock {
namespace {

using ZnodeCall = zookeeper::CallPayload;

void push_stat(lua_State* lua, const zookeeper::Stat& stat) {
  lua_createtable(lua, 0, 6);
  set_number(lua, "czxid", stat.czxid);
  set_number(lua, "mzxid", stat.mzxid);
  set_number(lua, "version", stat.version);
  set_number(lua, "cversion", stat.cversion);
  set_number(lua, "ephemeral_owner", stat.ephemeral_owner);
  set_number(lua, "num_children", stat.num_children);
}

int push_znode_result(lua_State* lua, ZnodeCall::Kind kind, const zookeeper::ResultPayload& result) {
  switch (kind) {
    case ZnodeCall::Kind::remove:
      lua_pushboolean(lua, 1);
      return 1;
    case ZnodeCall::Kind::set_data:
    case ZnodeCall::Kind::exists:
      push_stat(lua, result.stat);
      return 1;
    case ZnodeCall::Kind::next_event:
      lua_pushlstring(lua, result.data.data(), result.data.size());
      lua_pushlstring(lua, result.path.data(), result.path.size());
      return 2;
    case ZnodeCall::Kind::create:
      lua_pushlstring(lua, result.path.data(), result.path.size());
      break;
    case ZnodeCall::Kind::get_data:
      lua_pushlstring(lua, result.data.data(), result.data.size());
      break;
    case ZnodeCall::Kind::get_children:
      lua_createtable(lua, static_cast<int>(result.children.size()), 0);
      for (std::size_t i = 0; i < result.children.size(); ++i) {
        lua_pushlstring(lua, result.children[i].data(), result.children[i].size());
        lua_rawseti(lua, -2, static_cast<int>(i) + 1);
      }
      break;
  }
  push_stat(lua, result.stat);
  return 2;
}

/// The lock's znode, or the parent of its queue; empty: this call does not tell.
std::string lock_path_of(const Call& call, const ZnodeCall& znode) {
  if (call.has_key_prefix()) return call.key.starts_with('/') ? call.key : '/' + call.key;
  if (znode.kind != ZnodeCall::Kind::create || !znode.ephemeral) return "";
  const std::string path = znode.sequential ? znode.path.substr(0, znode.path.rfind('/')) : znode.path;
  return path.find(call.key) == std::string::npos ? "" : path;
}

class ZooKeeperApi final : public ServiceApi {
 public:
  ZooKeeperApi(const LockOptions& options, const LockPlace& place)
      : session_(options, place.nodes, ZooKeeperSession::Library::plain) {}

  std::string_view service() const override { return "zookeeper"; }
  void begin(LeaseHolder& holder) override { session_.begin(holder); }
  std::optional<LocalTime> session_valid_until() const override { return session_.valid_until(); }
  bool has_ended(std::uint64_t session) const override { return session != 0 && session != session_.id().value; }
  Task<void> end(Client& client) override { return session_.close(client); }

  Task<int> session_id(Call& call) {
    co_await session_.connected(*call.client);
    lua_pushnumber(call.lua, static_cast<double>(session_.id().value));
    co_return 1;
  }

  Task<int> send(Call& call, std::shared_ptr<ZnodeCall> payload, Duration timeout) {
    Client& client = *call.client;
    const bool is_event = payload->kind == ZnodeCall::Kind::next_event;
    if (!is_event) co_await session_.connected(client);
    call.add_lines_to(*payload);
    payload->lock_path = lock_path_of(call, *payload);
    const Operation operation = is_event            ? zookeeper::op::next_event
                                : payload->writes() ? zookeeper::op::write
                                                    : zookeeper::op::read;
    const Request request{.operation = operation,
                          .resource = call.lock,
                          .token = call.owner = session_.id().value,
                          .argument = client.add_payload(payload)};
    if (payload->ephemeral && !payload->lock_path.empty()) call.session = request.token;
    std::optional<Reply> reply;
    if (is_event) {
      if (!next_event_.is_open()) next_event_.open(session_.ask(client, request));
      reply = co_await next_event_.wait(client, timeout);
    } else {
      reply = co_await session_.ask(client, request);
    }
    if (!reply) co_return push_unknown(call.lua, "timeout");
    if (reply->unknown()) {
      co_await client.sleep_for(1ms);  // the session has not always noticed yet
      co_return push_unknown(call.lua, "ConnectionLoss");
    }
    const auto& result = static_cast<const zookeeper::ResultPayload&>(client.payload(reply->value));
    if (result.error == zookeeper::Error::bad_arguments)
      fail_call(call, "ZooKeeper refuses the path of " + payload->text());
    if (result.error != zookeeper::Error::ok) co_return push_failure(call.lua, zookeeper::name_of(result.error));
    if (payload->kind == ZnodeCall::Kind::create && (payload->ephemeral || payload->sequential))
      call.created = FencingToken(static_cast<std::uint64_t>(result.stat.czxid));
    co_return push_znode_result(call.lua, payload->kind, result);
  }

 private:
  ZooKeeperSession session_;
  LongPoll next_event_;
};

ZooKeeperApi& zookeeper_of(lua_State* lua) { return static_cast<ZooKeeperApi&>(api_of(lua, "zookeeper")); }

template <ZnodeCall::Kind kind>
int lua_znode_call(lua_State* lua) {
  using Kind = ZnodeCall::Kind;
  ZooKeeperApi& api = zookeeper_of(lua);
  auto payload = std::make_shared<ZnodeCall>();
  payload->kind = kind;
  payload->path = check_string(lua, 1);
  const std::string& path = payload->path;
  const bool is_path = path.starts_with('/') && path.find("//") == std::string::npos &&
                       (path.size() == 1 || kind == Kind::create || !path.ends_with('/'));
  luaL_argcheck(lua, is_path, 1, "expected a path such as /job");
  if (kind == Kind::create || kind == Kind::set_data)
    payload->data = lua_isnoneornil(lua, 2) ? "" : check_string(lua, 2);
  if (kind == Kind::create) {
    const Fields options(lua, 3, {"ephemeral", "sequential"});
    payload->ephemeral = options.flag("ephemeral");
    payload->sequential = options.flag("sequential");
  } else if (payload->writes()) {
    const Fields options(lua, kind == Kind::remove ? 2 : 3, {"version"});
    if (options.has("version")) payload->version = static_cast<std::int32_t>(options.integer("version"));
  } else {
    payload->watch = Fields(lua, 2, {"watch"}).flag("watch");
  }
  return wait_for(lua, api.send(current_call(lua), std::move(payload), Client::no_timeout));
}

int lua_next_watch_event(lua_State* lua) {
  ZooKeeperApi& api = zookeeper_of(lua);
  auto payload = std::make_shared<ZnodeCall>();
  payload->kind = ZnodeCall::Kind::next_event;
  const Duration timeout = lua_isnoneornil(lua, 1) ? Client::no_timeout : check_duration(lua, 1);
  return wait_for(lua, api.send(current_call(lua), std::move(payload), timeout));
}

int lua_session_id(lua_State* lua) { return wait_for(lua, zookeeper_of(lua).session_id(current_call(lua))); }

}  // namespace

std::unique_ptr<ServiceApi> make_zookeeper_api(const LockOptions& options, const LockPlace& place) {
  return std::make_unique<ZooKeeperApi>(options, place);
}

void register_zookeeper_functions(lua_State* lua) {
  using Kind = ZnodeCall::Kind;
  constexpr luaL_Reg functions[] = {{"create", lua_znode_call<Kind::create>},
                                    {"delete", lua_znode_call<Kind::remove>},
                                    {"set_data", lua_znode_call<Kind::set_data>},
                                    {"exists", lua_znode_call<Kind::exists>},
                                    {"get_data", lua_znode_call<Kind::get_data>},
                                    {"get_children", lua_znode_call<Kind::get_children>},
                                    {"next_event", lua_next_watch_event},
                                    {"session", lua_session_id},
                                    {nullptr, nullptr}};
  luaL_register(lua, "zookeeper", functions);
}

}  // namespace lockstep::lua_lock
