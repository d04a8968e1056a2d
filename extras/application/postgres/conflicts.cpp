#include "extras/application/postgres/conflicts.hpp"

#include <algorithm>
#include <cstdlib>

#include "sim/kernel/ascii.hpp"

namespace lockstep::application::postgres {
namespace {

using SqlKeys = std::map<std::string, bool>;

constexpr std::string_view query_words = "select insert update delete merge with values table";

/// Every statement reads it, so one that writes it conflicts with all.
std::string database_key() { return sql_key("database"); }

void add_keys(SqlKeys& keys, const SqlKeys& more) {
  for (const auto& [key, writes] : more) keys[key] |= writes;
}

std::vector<Access> as_accesses(const SqlKeys& keys) {
  std::vector<Access> accesses;
  for (const auto& [key, writes] : keys) accesses.push_back({.key = key, .writes = writes, .changes_value = writes});
  return accesses;
}

void add_table(const std::string& name, const Catalog& catalog, bool cascades, Footprint& footprint) {
  footprint.is_opaque |= catalog.opaque.contains(name);
  if (footprint.tables.insert(name).second && cascades)
    for (const std::string& child : catalog.tables.at(name).cascades) add_table(child, catalog, true, footprint);
}

void add_query(const SqlStatement& statement, const Catalog& catalog, bool cascades, Footprint& footprint) {
  constexpr std::string_view of_drivers =
      "pg_catalog pg_type pg_namespace pg_range pg_attribute pg_class pg_enum set_config current_setting "
      "current_schema version";
  bool has_table = false;
  for (const std::string& word : statement.words) {
    const bool is_builtin = word.starts_with("pg_") || word.starts_with("lo_");
    footprint.is_opaque |= catalog.opaque.contains(word) || word.ends_with("_to_xml");
    footprint.is_stateful |= catalog.stateful.contains(word) || is_listed(word, "nextval setval");
    if (catalog.tables.contains(word)) {
      has_table = true;
      add_table(word, catalog, cascades, footprint);
    } else if (word == "pg_advisory_unlock_all") {
      footprint.unlocks_all = true;
    } else if (is_builtin && word.find("_advisory_") != std::string::npos) {
      ++footprint.advisory_calls;
    } else if (is_builtin && !is_listed(word, of_drivers) && !is_listed(word, "pg_sleep pg_backend_pid")) {
      footprint.is_opaque = true;
      footprint.is_stateful |= is_listed(word, "pg_notify pg_cancel_backend pg_terminate_backend");
    }
  }
  // A query of pg_class alone may be the application's test for a table.
  const bool is_of_driver = !has_table && statement.has("pg_type set_config current_setting current_schema version");
  footprint.is_opaque |=
      !has_table && (!is_of_driver || !statement.has("pg_type")) && statement.has("from into update table");
  footprint.is_opaque |= statement.begins_with("select") && statement.has("into");
  footprint.changes_schema |= statement.begins_with("select") && statement.has("into");
  footprint.locks_rows |= statement.has("insert update delete merge share");
  footprint.has_query |= statement.has("select merge using") || footprint.tables.size() > 1;
  footprint.is_handshake &= is_of_driver;
  footprint.uses_schema |= statement.words.size() > 1;
}

bool names_any(const std::vector<SqlStatement>& statements, const std::set<std::string>& names) {
  for (const SqlStatement& statement : statements)
    for (const std::string& word : statement.words)
      if (names.contains(word)) return true;
  return false;
}

bool has_any_query(const std::vector<SqlStatement>& statements) {
  return std::any_of(statements.begin(), statements.end(),
                     [](const SqlStatement& one) { return one.begins_with(query_words); });
}

}  // namespace

Footprint footprint_of(const std::vector<SqlStatement>& statements, const Catalog& catalog) {
  Footprint footprint;
  const bool cascades = std::any_of(statements.begin(), statements.end(),
                                    [](const SqlStatement& one) { return one.has("update delete"); });
  for (const SqlStatement& statement : statements) {
    if (statement.begins_with(query_words)) {
      add_query(statement, catalog, cascades, footprint);
    } else if (statement.begins_with("begin start savepoint release commit end rollback abort")) {
      footprint.ends_transaction |= statement.begins_with("commit end rollback abort");
      footprint.is_handshake = false;
    } else if (statement.begins_with("set reset show deallocate close unlisten") && !statement.has("constraints")) {
      footprint.is_handshake &= !statement.begins_with("set") || !statement.has("local transaction");
      footprint.unlocks_all |= statement.begins_with("unlisten");
    } else {
      footprint.is_stateful = true;
      footprint.changes_schema |= !statement.begins_with(
          "analyze cancel copy declare discard execute explain fetch listen lock move notify prepare refresh set "
          "truncate vacuum");
    }
  }
  footprint.is_opaque |= footprint.is_stateful;
  footprint.has_query |= footprint.is_opaque || statements.size() > 1;
  footprint.is_handshake &= !footprint.is_opaque && !footprint.unlocks_all && footprint.advisory_calls == 0;
  footprint.changes_schema |= names_any(statements, catalog.defining);
  footprint.is_opaque |= names_any(statements, catalog.volatile_builtins);
  if (catalog.has_unnamed_calls && has_any_query(statements)) {
    footprint.is_opaque = true;
    footprint.is_stateful |= !catalog.stateful.empty();
  }
  footprint.returns_lock_result = footprint.advisory_calls == 1 && statements.size() == 1 &&
                                  is_bare_call(statements[0].sql) &&
                                  first_function_in(statements[0].sql).find("_advisory_") != std::string::npos;
  return footprint;
}

bool looks_up_names(const std::vector<SqlStatement>& statements) {
  for (const SqlStatement& statement : statements)
    for (const std::string& word : statement.words)
      if (statement.begins_with(query_words) &&
          !is_listed(word, "select pg_catalog set_config current_setting version true false"))
        return true;
  return false;
}

bool notices_uncommitted(const std::vector<Access>& accesses) {
  return std::any_of(accesses.begin(), accesses.end(), [](const Access& access) {
    return access.writes || (access.key != database_key() && !access.key.starts_with(table_key("")));
  });
}

void SchemaChanges::follow(const std::vector<SqlStatement>& statements, Footprint& footprint) {
  if (footprint.is_handshake) return;
  footprint.is_opaque |= has_any_ && (footprint.uses_schema || has_any_query(statements));
  footprint.is_stateful |= has_stateful_code_ && calls_new_function(statements);
  if (!footprint.changes_schema) return;
  has_any_ = true;
  for (const SqlStatement& statement : statements) {
    if (!statement.begins_with("create") || !statement.has("function") || statement.has("execute")) continue;
    functions_.insert(first_function_in(statement.sql));
    const std::string code = lower(statement.sql);
    for (const char* sign :
         {"advisory", "nextval", "setval", "lock table", "share mode", "exclusive mode", "listen ", "_backend"})
      has_stateful_code_ |= code.find(sign) != std::string::npos;
  }
}

bool SchemaChanges::calls_new_function(const std::vector<SqlStatement>& statements) const {
  return names_any(statements, functions_);
}

std::vector<Access> Holdings::accesses(const Footprint& footprint, const Stretch& stretch, const Catalog& catalog) {
  static const bool is_unreduced = std::getenv("LOCKSTEP_SQL_UNREDUCED") != nullptr;
  const bool writes = stretch.has_written || stretch.waits;
  Keys keys, held;
  if (footprint.uses_schema) held[database_key()];
  if (footprint.changes_schema && writes) held[schema_key()] = true;
  for (const std::string& table : footprint.tables) {
    keys[table_key(table)];
    if (!footprint.locks_rows) continue;
    Keys& locks = writes ? held : keys;
    locks[row_locks_key(table)] |= writes;
    for (const std::string& neighbour : catalog.tables.at(table).neighbours) locks[row_locks_key(neighbour)];
    if (writes) of_transaction_[table_key(table)] = true;
  }
  if (footprint.advisory_calls > 0) {
    const bool changes = !stretch.is_false || !footprint.returns_lock_result || !footprint.tables.empty();
    const Keys advisory = {{database_key(), false}, {sql_key("advisory"), changes}};
    add_keys(held, advisory);
    if (changes) add_keys(of_session_, advisory);
  }
  if (footprint.is_stateful || (is_unreduced && !footprint.is_handshake))
    held[database_key()] = of_session_[database_key()] = true;
  else if (footprint.is_opaque)
    held[writes ? database_key() : every_sql_key] = writes;
  // The order of waits decides who is woken first, and who is a deadlock's victim.
  if (stretch.waits) keys[sql_key("waits")] = true;
  add_keys(keys, held);
  add_keys(of_transaction_, held);
  if (footprint.ends_transaction || stretch.has_failed || stretch.is_idle) add_keys(keys, of_transaction_);
  if (footprint.unlocks_all) add_keys(keys, of_session_);
  if (stretch.is_idle) of_transaction_.clear();
  return as_accesses(keys);
}

std::vector<Access> Holdings::release_all() {
  add_keys(of_session_, std::exchange(of_transaction_, {}));
  return as_accesses(std::exchange(of_session_, {}));
}

}  // namespace lockstep::application::postgres
