// Which statements conflict, as accesses to keys (races.hpp). By default any two do. These are the exceptions:
//
// 1. SELECT, INSERT, UPDATE, DELETE and MERGE use only the tables that they name and the neighbours of those, unless a
//    name is opaque (catalog.hpp) or the session has asked for more isolation than READ COMMITTED, or the
//    run has changed the schema.
// 2. Such a statement only reads, unless it has a transaction id, waits, or names a function that changes state.
// 3. Others see a write when its transaction ends. Until then it conflicts only with writes and row locks.
//
// LOCKSTEP_SQL_UNREDUCED=1 turns the exceptions off, so that tests can compare both searches.
#pragma once

#include "extras/application/postgres/catalog.hpp"
#include "extras/application/postgres/sql_text.hpp"
#include "extras/application/record.hpp"

namespace lockstep::application::postgres {

/// What the statements of a request may do.
struct Footprint {
  std::set<std::string> tables;
  bool locks_rows = false;
  bool uses_schema = false;  ///< it has a query with any name, which it looks up
  /// What it writes may well depend on rows that it does not lock. This decides times, on which saved failures rely.
  bool has_query = false;
  bool is_opaque = false;    ///< it may use any table
  bool is_stateful = false;  ///< it may change anything, even without a transaction id
  bool changes_schema = false;
  bool ends_transaction = false;  ///< or a part of one
  bool unlocks_all = false;
  std::size_t advisory_calls = 0;
  bool returns_lock_result = false;  ///< its result is that of its only advisory function
  /// It only sets up its session, as drivers do when they connect, and so is no step.
  bool is_handshake = true;
};

Footprint footprint_of(const std::vector<SqlStatement>& statements, const Catalog& catalog);
/// For what is no step otherwise: whether it looks at more than its session's settings.
bool looks_up_names(const std::vector<SqlStatement>& statements);
/// Of its step, in a Point.
inline constexpr std::string_view lookup_name = "LOOKUP";
/// What such a lookup reads, and a change of the schema writes.
inline std::string schema_key() { return sql_key("schema"); }
/// Whether a step with these accesses can tell that another session has written and not yet committed.
bool notices_uncommitted(const std::vector<Access>& accesses);

/// What a run has done to the schema, of which the catalog knows nothing.
class SchemaChanges {
 public:
  /// In the order of execution. Widens the footprint by what earlier statements may have defined.
  void follow(const std::vector<SqlStatement>& statements, Footprint& footprint);
  bool has_any() const { return has_any_; }
  bool calls_new_function(const std::vector<SqlStatement>& statements) const;

 private:
  std::set<std::string> functions_;
  bool has_any_ = false, has_stateful_code_ = false;
};

/// What a backend has done for a request, from one wait to the next.
struct Stretch {
  bool has_written = false, waits = false;
  bool has_failed = false, is_idle = false;  ///< idle: outside any transaction
  bool is_false = false;                     ///< its only result
};

/// What one session will release or publish later.
class Holdings {
 public:
  std::vector<Access> accesses(const Footprint& footprint, const Stretch& stretch, const Catalog& catalog);
  /// Of the end of the session. Empty: it holds nothing.
  std::vector<Access> release_all();

 private:
  using Keys = std::map<std::string, bool>;  // whether each is written

  Keys of_transaction_, of_session_;
};

}  // namespace lockstep::application::postgres
