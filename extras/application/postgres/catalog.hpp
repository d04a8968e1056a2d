// What the initial schema says about the names in a statement. Equal names in other schemas or databases count as one.
#pragma once

#include <map>
#include <set>

#include "extras/application/postgres/server.hpp"
#include "extras/application/postgres/sql_text.hpp"

namespace lockstep::application::postgres {

/// What a startup message can ask for.
struct Logins {
  std::set<std::string> roles = {"postgres"};
  std::map<std::string, std::uint32_t> databases = {{"template1", 1}, {"postgres", 5}};

  /// The database of this name, or else the one that was created last.
  std::string database_for(const std::string& name) const;
};

struct Catalog {
  struct Table {
    std::set<std::string> neighbours;  ///< by a foreign key, in either direction
    std::set<std::string> cascades;    ///< that a write to this one may write
  };

  Logins logins;
  std::map<std::string, Table> tables;
  ColumnNames columns;
  /// With which a statement may use tables that it does not name: views, functions, tables with triggers and the like.
  std::set<std::string> opaque;
  /// Those that may also change something without a transaction id, as an advisory lock does.
  std::set<std::string> stateful;
  /// Those that may also change the schema.
  std::set<std::string> defining;
  /// PostgreSQL's own volatile functions, which may read anything, as ts_stat does.
  std::set<std::string> volatile_builtins;
  /// An operator, cast, domain or aggregate calls a function that may use tables, so any query may.
  bool has_unnamed_calls = false;
  bool sets_isolation = false;  ///< for a role or a database
  std::int64_t last_table_oid = 16383;
};

Logins read_logins(GatedServer& server);
Catalog read_catalog(GatedServer& server);

}  // namespace lockstep::application::postgres
