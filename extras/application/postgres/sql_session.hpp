// What the traffic of one connection tells: each request's statements and result, and the state of the session.
#pragma once

#include <map>

#include "extras/application/postgres/sql_text.hpp"
#include "extras/application/postgres/wire.hpp"
#include "extras/application/secrets.hpp"

namespace lockstep::application::postgres {

struct SqlRequest {
  std::string bytes;
  std::vector<SqlStatement> statements{};  ///< that it executes, or else that it prepares
  bool executes = false;
  std::string sql{};  ///< with the values of its parameters
  std::string prepared_name{};
  std::vector<std::int64_t> result_formats{};
  /// By portal: the statements that it binds but does not execute. Binding takes a query's snapshot.
  std::map<std::string, std::string> bound{};

  // From its reply.
  std::string result{}, first_row{}, error_code{};
  std::size_t rows = 0;
  bool is_parsed = false;
};

/// A copy describes a connection that a forked process has inherited.
class SqlSession {
 public:
  /// In the order of sending.
  SqlRequest read_request(std::string bytes);
  void read_reply(WireMessage message, SqlRequest& request, Secrets& secrets);
  void complete(const SqlRequest& request);

  /// The requests that give a new backend this state: startup, settings, prepared statements and channels.
  std::vector<std::string> prelude;
  bool is_in_transaction = false, is_ready = false;  ///< ready: for a new query
  bool is_isolated = false;                          ///< it may use more than READ COMMITTED
  bool listens = false, has_temporary_table = false;
  std::int64_t announced_pid = 0;

 private:
  struct Prepared {
    std::string sql;
    std::vector<std::int64_t> parameter_types{}, column_types{};
    std::vector<std::string> column_names{};
  };
  struct Portal {
    std::string prepared_name, sql;
    std::vector<std::int64_t> result_formats;
  };

  static void read_columns(WireMessage description, Prepared& prepared);
  void bind(WireMessage message, SqlRequest& request);

  std::map<std::string, Prepared> prepared_;
  std::map<std::string, Portal> portals_;
  bool is_in_pipeline_ = false;  // the next Sync may commit
  std::vector<std::string> uncommitted_settings_;
};

}  // namespace lockstep::application::postgres
