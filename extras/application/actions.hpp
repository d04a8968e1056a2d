// The actions in an adapter's answer, with the written bytes as whole requests.
#pragma once

#include <deque>

#include "algorithms/command/resp_parser.hpp"
#include "extras/application/record.hpp"

namespace lockstep::application {

struct ProcessAction {
  std::string kind;
  Json fields;
  std::vector<Command> commands{};  ///< of a write to Redis: one, or those of a transaction
  std::string sql{};                ///< of a write to PostgreSQL: its messages
  std::size_t step = none;          ///< once the run has it

  bool is_request() const { return kind == "write" || kind == "record" || kind == "read"; }
  /// Terminate and Flush get none.
  bool expects_reply() const { return !sql.starts_with('X') && !sql.starts_with('H'); }
};

/// Of one process.
class ActionQueue {
 public:
  /// Errors: RunError.
  void add(Json& answer);
  void expect_sql(std::int64_t socket) { unsent_sql_[socket]; }
  bool is_sql(std::int64_t socket) const { return unsent_sql_.contains(socket); }

  std::deque<ProcessAction> pending;

 private:
  void add_commands(const Json& fields, std::string_view bytes);

  std::map<std::int64_t, RespParser> parsers_;
  std::map<std::int64_t, std::string> unsent_sql_;
};

}  // namespace lockstep::application
