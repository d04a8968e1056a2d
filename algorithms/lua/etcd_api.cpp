// The table `etcd` of a script: transactions, leases and watches.
#include <algorithm>
#include <map>
#include <set>
#include "algorithms/etcd/session.hpp"
#include "algorithms/lua/etcd_tables.hpp"
#include "algorithms/lua/long_poll.hpp"
#include "algorithms/lua/service_api.hpp"
#include "sim/lua/state.hpp"
#include "sim/services/etcd/payloads.hpp"
#include "sim/services/etcd/requests.hpp"

namespace lockstep::lua_lock {
namespace {

bool only_reads(const etcd::Txn& txn) {
  for (const auto* operations : {&txn.success, &txn.failure})
    for (const etcd::RequestOp& operation : *operations)
      if (!std::holds_alternative<etcd::Range>(operation.request)) return false;
  return true;
}

/// The lock's key, or the prefix of its queue, if this put can create it; otherwise empty.
std::string lock_key_of(const Call& call, const etcd::Put& put) {
  if (put.key == call.key || put.key.starts_with(call.key + '/')) return call.key;
  const std::size_t name = put.key.rfind(call.key);
  if (call.has_key_prefix() || !call.acquires || name == std::string::npos) return "";
  if (put.lease == etcd::no_lease && !put.key.ends_with(call.key)) return "";
  return put.key.substr(0, put.key.find('/', name + call.key.size()));
}

/// How surely a put that lock_key_of() accepts is the lock's, and no helper's; 0: it is not.
int likelihood_of(const Call& call, const etcd::Txn& txn, const etcd::Put& put) {
  const bool is_guarded =
      std::any_of(txn.compare.begin(), txn.compare.end(), [&](auto& one) { return one.keys.key == put.key; });
  const bool is_named = lock_key_of(call, put) == call.key;
  return (put.lease != etcd::no_lease ? 4 : 0) + (is_named ? 2 : 0) + (is_guarded ? 1 : 0);
}

/// etcd's client resumes a watch where a broken connection has left it.
Task<Reply> watch_until_events(Client& client, NodeId member, Request request) {
  for (;;) {
    const Reply reply = co_await client.ask(member, request, Client::no_timeout);
    if (reply.error != ReplyError::closed) co_return reply;
    co_await client.sleep_for(1s);
  }
}

/// The acquire's owner token and fencing token are those of the key that it has put.
void note_puts(Call& call, const etcd::Txn& txn, const etcd::TxnReply& reply) {
  for (const etcd::RequestOp& operation : reply.succeeded ? txn.success : txn.failure) {
    const auto* put = std::get_if<etcd::Put>(&operation.request);
    if (put == nullptr || (!put->key.starts_with(call.key) && lock_key_of(call, *put).empty())) continue;
    if (put->lease != etcd::no_lease) call.owner = static_cast<std::uint64_t>(put->lease);
    call.created = FencingToken(static_cast<std::uint64_t>(reply.revision));
  }
}

class EtcdApi final : public ServiceApi {
 public:
  EtcdApi(const LockOptions& options, const LockPlace& place)
      : member_(place.nodes.front()), session_(options, member_) {}

  std::string_view service() const override { return "etcd"; }
  void begin(LeaseHolder& holder) override { session_.begin(holder); }
  std::optional<LocalTime> session_valid_until() const override {
    return has_session_ ? std::optional(session_.valid_until()) : std::nullopt;
  }
  bool has_ended(std::uint64_t session) const override {
    return sessions_.contains(session) && session != session_.lease().value;
  }
  Task<void> end(Client& client) override { return session_.close(client); }

  Task<int> open_session(Call& call) {
    has_session_ = true;
    const Outcome opened = co_await session_.open(*call.client);
    if (opened != Outcome::yes) co_return push_unknown(call.lua, "timeout");
    if (!session_.lease()) co_return push_unknown(call.lua, "expired");  // before its grant was read
    call.owner = session_.lease().value;
    sessions_.insert(call.owner);
    lua_pushnumber(call.lua, static_cast<double>(call.owner));
    co_return 1;
  }

  /// A grant, keep-alive or revocation.
  Task<int> ask_about_lease(Call& call, Request request, Duration timeout) {
    call.last_sent = call.client->now(ClockKind::monotonic);
    call.mark(LuaMark::Kind::sends);
    const Reply reply = co_await call.client->ask(member_, request, timeout);
    if (reply.unknown() || reply.error != ReplyError::none) co_return push_no_reply(call, reply);
    if (reply.no()) co_return push_failure(call.lua, etcd::text_of(etcd::Error::lease_not_found));
    if (request.operation != etcd::op::grant_lease) {
      lua_pushboolean(call.lua, 1);
      co_return 1;
    }
    lua_pushnumber(call.lua, static_cast<double>(reply.token));
    lua_pushnumber(call.lua, milliseconds_of(reply.value * 1s));
    co_return 2;
  }

  /// `is_single`: the script gets the response of the only operation.
  Task<int> transact(Call& call, std::shared_ptr<etcd::TxnPayload> payload, Duration timeout, bool is_single) {
    guess_lock_key(call, *payload);
    call.add_lines_to(*payload);
    const Request request{.operation = only_reads(payload->txn) ? etcd::op::range : etcd::op::transaction,
                          .resource = call.lock,
                          .argument = call.client->add_payload(payload)};
    const Reply reply = co_await call.client->ask(member_, request, timeout);
    if (reply.unknown() || reply.error != ReplyError::none) co_return push_no_reply(call, reply);
    const auto& result = static_cast<const etcd::TxnReplyPayload&>(call.client->payload(reply.value)).result;
    if (!result && result.error != etcd::Error::lease_not_found) fail_call(call, etcd::text_of(result.error));
    if (!result) co_return push_failure(call.lua, etcd::text_of(result.error));
    note_puts(call, payload->txn, result.reply);
    if (is_single)
      push_response(call.lua, result.reply.responses.front());
    else
      push_txn_reply(call.lua, result.reply);
    co_return 1;
  }

  Task<int> watch(Call& call, std::shared_ptr<etcd::WatchPayload> payload, Duration timeout) {
    call.add_lines_to(*payload);
    const Request request{
        .operation = etcd::op::watch, .resource = call.lock, .argument = call.client->add_payload(payload)};
    LongPoll poll;
    poll.open(watch_until_events(*call.client, member_, request));
    const std::optional<Reply> events = co_await poll.wait(*call.client, timeout);
    const Reply reply = events.value_or(Reply{});
    if (!reply.yes()) co_return push_no_reply(call, reply);
    push_events(call.lua, static_cast<const etcd::EventsPayload&>(call.client->payload(reply.value)).events);
    co_return 1;
  }

 private:
  /// A key that is less likely than an earlier one of the same lock is a helper.
  void guess_lock_key(Call& call, etcd::TxnPayload& payload) {
    for (const auto* operations : {&payload.txn.success, &payload.txn.failure})
      for (const etcd::RequestOp& operation : *operations) {
        const auto* put = std::get_if<etcd::Put>(&operation.request);
        const std::string key = put == nullptr ? "" : lock_key_of(call, *put);
        if (key.empty()) continue;
        int& best = likelihoods_.try_emplace(call.lock, 1).first->second;
        const int likelihood = likelihood_of(call, payload.txn, *put);
        if (likelihood < best || (likelihood == best && !payload.lock_key.empty())) continue;
        best = likelihood;
        payload.lock_key = key;
        call.session = static_cast<std::uint64_t>(put->lease);
      }
  }

  std::map<Resource, int> likelihoods_;
  std::set<std::uint64_t> sessions_;
  NodeId member_;
  EtcdSession session_;
  bool has_session_ = false;
};

EtcdApi& etcd_of(lua_State* lua) { return static_cast<EtcdApi&>(api_of(lua, "etcd")); }

int send_txn(lua_State* lua, etcd::Txn txn, bool is_single, bool serializable = false) {
  EtcdApi& api = etcd_of(lua);
  auto payload = std::make_shared<etcd::TxnPayload>();
  payload->txn = std::move(txn);
  payload->serializable = serializable;
  return wait_for(lua, api.transact(current_call(lua), std::move(payload), node_timeout_of(lua), is_single));
}

int lua_etcd_txn(lua_State* lua) { return send_txn(lua, read_txn(lua, 1), false); }

int lua_etcd_get(lua_State* lua) {
  const Fields options(lua, 2, {"prefix", "sort", "order", "limit", "max_create_revision", "serializable"});
  const etcd::RequestOp get{read_range(lua, check_string(lua, 1), options)};
  return send_txn(lua, {.success = {get}}, true, options.flag("serializable"));
}

int lua_etcd_put(lua_State* lua) {
  const Fields options(lua, 3, {"lease"});
  const etcd::RequestOp put{etcd::Put{check_string(lua, 1), check_string(lua, 2), options.integer("lease")}};
  return send_txn(lua, {.success = {put}}, true);
}

int lua_etcd_delete(lua_State* lua) {
  const Fields options(lua, 2, {"prefix"});
  const etcd::RequestOp removal{etcd::Delete{read_keys(lua, check_string(lua, 1), options)}};
  return send_txn(lua, {.success = {removal}}, true);
}

int lua_etcd_watch(lua_State* lua) {
  EtcdApi& api = etcd_of(lua);
  const Fields options(lua, 2, {"prefix", "from", "only", "timeout"});
  const std::size_t only = options.word("only", {"any", "put", "delete"});
  auto payload = std::make_shared<etcd::WatchPayload>();
  payload->watch = {.keys = read_keys(lua, check_string(lua, 1), options),
                    .start_revision = options.integer("from"),
                    .no_put = only == 2,
                    .no_delete = only == 1};
  const Duration timeout = options.duration("timeout").value_or(Client::no_timeout);
  return wait_for(lua, api.watch(current_call(lua), std::move(payload), timeout));
}

int lua_etcd_session(lua_State* lua) { return wait_for(lua, etcd_of(lua).open_session(current_call(lua))); }

int send_lease_request(lua_State* lua, const Request& request) {
  EtcdApi& api = etcd_of(lua);
  return wait_for(lua, api.ask_about_lease(current_call(lua), request, node_timeout_of(lua)));
}

int lua_etcd_grant(lua_State* lua) {
  const Duration ttl = check_duration(lua, 1);
  luaL_argcheck(lua, ttl != Duration::max(), 1, "a lease must expire");
  return send_lease_request(lua, etcd::grant_lease(ttl));
}

template <Request (*request_of)(OwnerToken)>
int lua_etcd_use_lease(lua_State* lua) {
  return send_lease_request(lua, request_of(OwnerToken(static_cast<std::uint64_t>(check_integer(lua, 1)))));
}

}  // namespace

std::unique_ptr<ServiceApi> make_etcd_api(const LockOptions& options, const LockPlace& place) {
  return std::make_unique<EtcdApi>(options, place);
}

void register_etcd_functions(lua_State* lua) {
  constexpr luaL_Reg functions[] = {{"txn", lua_etcd_txn},
                                    {"get", lua_etcd_get},
                                    {"put", lua_etcd_put},
                                    {"delete", lua_etcd_delete},
                                    {"watch", lua_etcd_watch},
                                    {"session", lua_etcd_session},
                                    {"grant", lua_etcd_grant},
                                    {"keep_alive", lua_etcd_use_lease<etcd::keep_alive>},
                                    {"revoke", lua_etcd_use_lease<etcd::revoke_lease>},
                                    {nullptr, nullptr}};
  luaL_register(lua, "etcd", functions);
}

}  // namespace lockstep::lua_lock
