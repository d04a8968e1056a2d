#include "algorithms/lua/etcd_tables.hpp"

namespace lockstep::lua_lock {
namespace {

constexpr int txn_elements_max = 128;

/// Calls `read` with the absolute index of each element of a field that is a list.
template <class Read>
void for_each_element(lua_State* lua, int table, const char* name, Read read) {
  const int type = push_field(lua, table, name);
  if (type != LUA_TNIL && type != LUA_TTABLE) luaL_error(lua, "expected a list for %s", name);
  const int count = type == LUA_TNIL ? 0 : static_cast<int>(lua_objlen(lua, -1));
  if (count > txn_elements_max) luaL_error(lua, "expected at most %d elements in %s", txn_elements_max, name);
  if (count == 0 && type == LUA_TTABLE) {
    lua_pushnil(lua);
    if (lua_next(lua, -2) != 0) luaL_error(lua, "expected a list of tables for %s, such as {{...}}", name);
  }
  for (int i = 1; i <= count; ++i) {
    lua_rawgeti(lua, -1, i);
    read(lua_gettop(lua));
    lua_pop(lua, 1);
  }
  lua_pop(lua, 1);
}

etcd::Compare read_compare(lua_State* lua, int table) {
  const Fields fields(lua, table, {"key", "prefix", "target", "result", "value"});
  etcd::Compare compare{
      .keys = read_keys(lua, fields.string("key"), fields),
      .target = static_cast<etcd::CompareTarget>(fields.word("target", {"version", "create", "mod", "value", "lease"})),
      .result = static_cast<etcd::Comparison>(fields.word("result", {"=", ">", "<", "!="}))};
  if (compare.target == etcd::CompareTarget::value)
    compare.value = fields.string("value");
  else
    compare.number = fields.integer("value");
  return compare;
}

etcd::RequestOp read_operation(lua_State* lua, int table) {
  const Fields fields(
      lua, table,
      {"get", "put", "delete", "value", "lease", "prefix", "sort", "order", "limit", "max_create_revision"});
  if (fields.has("put")) return {etcd::Put{fields.string("put"), fields.string("value"), fields.integer("lease")}};
  if (fields.has("delete")) return {etcd::Delete{read_keys(lua, fields.string("delete"), fields)}};
  if (!fields.has("get")) luaL_error(lua, "expected an operation with the field get, put or delete");
  return {read_range(lua, fields.string("get"), fields)};
}

void push_key_value(lua_State* lua, const etcd::KeyValue& kv) {
  lua_createtable(lua, 0, 7);
  set_string(lua, "key", kv.key);
  set_string(lua, "value", kv.value);
  set_number(lua, "create_revision", kv.create_revision);
  set_number(lua, "mod_revision", kv.mod_revision);
  set_number(lua, "version", kv.version);
  set_number(lua, "lease", kv.lease);
}

template <class Element, class Push>
void push_list(lua_State* lua, const std::vector<Element>& list, Push push) {
  lua_checkstack(lua, 8);
  lua_createtable(lua, static_cast<int>(list.size()), 0);
  int index = 0;
  for (const Element& element : list) {
    push(lua, element);
    lua_rawseti(lua, -2, ++index);
  }
}

}  // namespace

etcd::KeyRange read_keys(lua_State* lua, std::string key, const Fields& options) {
  if (key.empty() || key.back() == '\xff') luaL_error(lua, "expected a key");
  return options.flag("prefix") ? etcd::keys_under(std::move(key)) : etcd::KeyRange{std::move(key)};
}

etcd::Range read_range(lua_State* lua, std::string key, const Fields& options) {
  const bool descends = options.word("order", {"ascending", "descending"}) == 1;
  return {.keys = read_keys(lua, std::move(key), options),
          .limit = options.integer("limit"),
          .order = descends ? etcd::SortOrder::descending : etcd::SortOrder::ascending,
          .target = static_cast<etcd::SortTarget>(options.word("sort", {"key", "version", "create", "mod", "value"})),
          .create_revision_max = options.integer("max_create_revision")};
}

etcd::Txn read_txn(lua_State* lua, int table) {
  luaL_checktype(lua, table, LUA_TTABLE);
  const Fields checked(lua, table, {"compare", "success", "failure"});
  etcd::Txn txn;
  for_each_element(lua, table, "compare", [&](int at) { txn.compare.push_back(read_compare(lua, at)); });
  for_each_element(lua, table, "success", [&](int at) { txn.success.push_back(read_operation(lua, at)); });
  for_each_element(lua, table, "failure", [&](int at) { txn.failure.push_back(read_operation(lua, at)); });
  return txn;
}

void push_response(lua_State* lua, const etcd::ResponseOp& response) {
  lua_newtable(lua);
  set_number(lua, "revision", std::visit([](const auto& reply) { return reply.revision; }, response.reply));
  if (const auto* removal = std::get_if<etcd::DeleteReply>(&response.reply))
    set_number(lua, "deleted", removal->deleted);
  if (const auto* range = std::get_if<etcd::RangeReply>(&response.reply)) {
    set_number(lua, "count", range->count);
    push_list(lua, range->kvs, push_key_value);
    lua_setfield(lua, -2, "kvs");
  }
}

void push_txn_reply(lua_State* lua, const etcd::TxnReply& reply) {
  lua_newtable(lua);
  set_number(lua, "revision", reply.revision);
  lua_pushboolean(lua, reply.succeeded ? 1 : 0);
  lua_setfield(lua, -2, "succeeded");
  push_list(lua, reply.responses, push_response);
  lua_setfield(lua, -2, "responses");
}

void push_events(lua_State* lua, const std::vector<etcd::Event>& events) {
  push_list(lua, events, [](lua_State* to, const etcd::Event& event) {
    constexpr const char* types[] = {"put", "delete", "cancelled"};
    push_key_value(to, event.kv);
    set_string(to, "type", types[static_cast<std::size_t>(event.type)]);
  });
}

}  // namespace lockstep::lua_lock
