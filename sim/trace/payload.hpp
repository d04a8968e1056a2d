// The content of a request or reply that does not fit into its numbers: a Redis command, an etcd transaction.
//
// The trace owns all payloads of a run, so a message can be duplicated, resent and replicated with just a number. A
// request carries that number in `argument` and a reply in `value`; either is the `value` of its `message_sent` event.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

/// The lines from which a function of a Lua lock was called, the innermost first; then zeros.
using LuaCallers = std::array<int, 5>;

class Payload {
 public:
  virtual ~Payload() = default;
  /// For people, on one line: "SET file 81 NX PX 10000".
  virtual std::string text() const = 0;
  /// In an application test, the line that sends it: "sales.py:12: product.save()".
  virtual std::string source() const { return ""; }
  /// Of a request to etcd or ZooKeeper: the key that it seems to use for its lock, if any.
  virtual std::string guessed_key() const { return ""; }
  /// Whether it is this Redis command, in any case. Further words, as in "SET NX PX", are options that it must have.
  virtual bool is_command(std::string_view /*words*/) const { return false; }

  int lua_line = 0;  ///< of the Lua lock that sends the request
  LuaCallers lua_callers{};
  std::vector<std::string> library_lines;  ///< of a real library that sends it: "redis/lock.py:247", then its callers
};

/// Counts from 1 within a run; zero means none.
using PayloadId = std::int64_t;

}  // namespace lockstep
