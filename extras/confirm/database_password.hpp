// The password of the real PostgreSQL. Every local user can reach its port, and its superuser can run programs.
#pragma once

#include <string>
#include <vector>

#include "extras/spawn/process_tree.hpp"

namespace lockstep::confirm {

/// Random, and the same throughout this process. Errors: CannotEnact.
const std::string& database_password();

/// Puts it where drivers look by themselves: in PGPASSWORD, and for JDBC in the file that PGPASSFILE names.
/// Errors: CannotEnact.
void add_database_password(std::vector<std::string>& environment, const TemporaryFolder& folder);

}  // namespace lockstep::confirm
