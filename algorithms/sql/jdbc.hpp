// Statements as Spring's TransactionTemplate runs them on a HikariCP pool: each in a transaction of its own.
//
//   connect   a connection that has been idle for 0.5 s is tested first. A broken one is replaced, with a backoff
//   update    BEGIN and the statement, then COMMIT. The row stays locked in between
//
// Deviation: one timeout stands for the driver's socketTimeout and the pool's connectionTimeout, and the pool has a
// single connection.
// Source: brettwooldridge/HikariCP, pool/HikariPool.java; Spring Framework, TransactionTemplate.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/kernel/task.hpp"
#include "sim/model/client.hpp"

namespace lockstep::sql {

class Jdbc {
 public:
  Jdbc(NodeId database, Duration timeout) : database_(database), timeout_(timeout) {}

  /// False: the pool had no connection in time.
  Task<bool> connect(Client& client);
  /// After connect(). Unknown, or an error: the statement or its COMMIT has failed.
  Task<Reply> update(Client& client, Request statement);

 private:
  /// False: the connection is broken.
  bool note_use(const Client& client, const Reply& reply);

  NodeId database_;
  Duration timeout_;
  std::optional<MonotonicTime> last_used_;  // none: never, or the connection has broken since
  Duration backoff_{0};                     // 0: the last attempt to connect has not failed
  MonotonicTime next_attempt_;
  std::uint64_t commits_ = 0;
};

}  // namespace lockstep::sql
