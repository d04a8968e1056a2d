// The only changes that the relay makes to the traffic.
#pragma once

#include "extras/application/postgres/catalog.hpp"
#include "extras/application/postgres/wire.hpp"

namespace lockstep::application::postgres {

struct Startup {
  std::string bytes;
  std::string asked_database, database;
};

/// With a role and a database that exist, so that the application's own settings work.
Startup redirected(WireMessage startup, const Logins& logins);

/// Without what differs between runs and means nothing to an application: the secret of a cancel request, the
/// transaction ids in a deadlock's error, and the id of a table that the run has created.
std::string masked(WireMessage reply, std::int64_t last_table_oid);

}  // namespace lockstep::application::postgres
