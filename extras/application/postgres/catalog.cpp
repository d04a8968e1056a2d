#include "extras/application/postgres/catalog.hpp"

#include <algorithm>

#include "sim/kernel/ascii.hpp"

namespace lockstep::application::postgres {
namespace {

// The user's objects have ids from 16384. A native function without arguments, such as uuid_generate_v4, uses no table.
constexpr std::string_view catalog_query = R"(
WITH RECURSIVE relations AS (SELECT * FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'p', 'v', 'm', 'f', 'S')),
functions AS (SELECT * FROM pg_proc WHERE oid >= 16384 AND prokind <> 'a'
              AND NOT (prolang IN (12, 13) AND (provolatile = 'i' OR pronargs = 0))),
code AS (SELECT proname AS name, pg_get_functiondef(oid) AS source FROM functions
         UNION ALL SELECT relname, pg_get_viewdef(oid) FROM relations WHERE relkind = 'v'),
defining AS (SELECT proname AS name FROM functions WHERE prosrc ~* '\m(create|alter|drop)\s'
             UNION SELECT code.name FROM code JOIN defining ON strpos(lower(source), lower(defining.name)) > 0),
uses AS (SELECT adrelid AS owner, refobjid AS used FROM pg_attrdef JOIN pg_depend ON objid = oid
         UNION ALL SELECT conrelid, refobjid FROM pg_constraint JOIN pg_depend ON objid = oid)
SELECT 'table', relname, oid::name FROM relations
UNION ALL SELECT 'opaque', relname, '' FROM relations WHERE relkind <> 'r' OR relhasrules OR relrowsecurity
  OR relhassubclass OR oid IN (SELECT inhrelid FROM pg_inherits
    UNION SELECT tgrelid FROM pg_trigger WHERE NOT tgisinternal
    UNION SELECT owner FROM uses WHERE used IN (SELECT oid FROM functions
      UNION SELECT used FROM uses JOIN pg_sequence ON seqrelid = used GROUP BY used HAVING count(*) > 1))
UNION ALL (SELECT 'column', relname, attname FROM relations JOIN pg_attribute ON attrelid = oid
           WHERE attnum > 0 AND NOT attisdropped ORDER BY oid, attnum)
UNION ALL SELECT 'opaque', proname, '' FROM functions
UNION ALL SELECT 'stateful', name, '' FROM code
  WHERE EXISTS (SELECT FROM code WHERE source ~* 'advisory|nextval|setval|lock\s+table|(share|exclusive)\s+mode|listen\s|_backend\M')
UNION ALL SELECT 'defining', name, '' FROM defining
UNION ALL SELECT 'volatile', proname, '' FROM pg_proc
  WHERE oid < 16384 AND provolatile = 'v' AND NOT 'internal'::regtype = ANY (proargtypes)
  AND proname !~ '^pg_|random|^uuidv|^(clock_timestamp|timeofday|set_config|setseed)$'
UNION ALL SELECT 'unnamed', '', '' FROM functions JOIN pg_depend ON refobjid = oid
  WHERE prolang NOT IN (12, 13) AND provolatile <> 'i'
  AND (classid IN ('pg_operator'::regclass, 'pg_cast'::regclass, 'pg_type'::regclass) OR objid IN
       (SELECT oid FROM pg_constraint WHERE contypid <> 0 UNION ALL SELECT aggfnoid FROM pg_aggregate))
UNION ALL SELECT CASE WHEN confupdtype IN ('a', 'r') AND confdeltype IN ('a', 'r') THEN 'key' ELSE 'cascade' END,
  parent.relname, child.relname
  FROM pg_constraint JOIN relations parent ON parent.oid = confrelid JOIN relations child ON child.oid = conrelid
UNION ALL SELECT 'isolation', '', '' WHERE pg_read_file('postgresql.auto.conf') ~ 'isolation'
  OR EXISTS (SELECT FROM pg_db_role_setting WHERE setconfig::text ~ 'isolation'))";

Backend::Rows rows_of(GatedServer& server, const std::string& database, std::string_view sql) {
  Backend backend(server, database);
  Backend::Rows rows = backend.query(sql);
  backend.terminate();
  return rows;
}

}  // namespace

std::string Logins::database_for(const std::string& name) const {
  if (databases.contains(name)) return name;
  return std::max_element(databases.begin(), databases.end(),
                          [](const auto& one, const auto& other) { return one.second < other.second; })
      ->first;
}

Logins read_logins(GatedServer& server) {
  Logins logins{{}, {}};
  for (const auto& row : rows_of(server, "template1",
                                 "SELECT datname, oid FROM pg_database WHERE datallowconn "
                                 "UNION ALL SELECT rolname, NULL FROM pg_roles"))
    if (row[1].empty())
      logins.roles.insert(row[0]);
    else
      logins.databases[row[0]] = static_cast<std::uint32_t>(std::stoul(row[1]));
  return logins;
}

Catalog read_catalog(GatedServer& server) {
  Catalog catalog{read_logins(server)};
  for (const auto& database : catalog.logins.databases)
    for (const auto& row : rows_of(server, database.first, catalog_query)) {
      const std::string &kind = row[0], name = lower(row[1]), other = lower(row[2]);
      catalog.sets_isolation |= kind == "isolation";
      catalog.has_unnamed_calls |= kind == "unnamed";
      if (kind == "defining") catalog.defining.insert(name);
      if (kind == "volatile") catalog.volatile_builtins.insert(name);
      if (kind == "column") catalog.columns[name].push_back(other);
      if (kind == "opaque") catalog.opaque.insert(name);
      if (kind == "stateful") catalog.stateful.insert(name);
      if (kind == "cascade") catalog.tables[name].cascades.insert(other);
      if (kind == "table") {
        catalog.tables[name];
        catalog.last_table_oid = std::max<std::int64_t>(catalog.last_table_oid, std::stoll(other));
      } else if (kind == "key" || kind == "cascade") {
        catalog.tables[name].neighbours.insert(other);
        catalog.tables[other].neighbours.insert(name);
      }
    }
  return catalog;
}

}  // namespace lockstep::application::postgres
