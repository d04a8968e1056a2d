// What a request or a message between servers asks for: a number that its service gives a name and a meaning.
//
// The type has no list of its own. Each service has constants in its folder, such as redis::op::get in
// sim/services/redis/operations.hpp; the protected store has them in store_operations.hpp. What they are called and how they are
// told is in the service's words.cpp. Numbers are of one run, and of its digest, so no two services share one:
//
//     0        no_operation
//     1 - 10   Redis
//    11 - 17   the protected store
//    18 - 63   Redis
//    64 - 95   etcd
//    96 - 127  ZooKeeper
//   128 - 143  Consul
//   144 - 188  SQL databases
//   189 - 191  application tests: application_facts.hpp
//   192 - 207  Raft: messages between its servers
//   208 - 215  Chubby
//   216 - 220  WLock
//   221 - 223  real servers: wire_operations.hpp
//   224 - 255  Redis: what lock libraries send
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>

namespace lockstep {

enum class Operation : std::uint8_t {};
inline constexpr Operation no_operation{0};
inline constexpr std::size_t operations_max = 256;  ///< for tables by operation

/// Some of all operations, such as those that change nothing.
class OperationSet {
 public:
  constexpr OperationSet() = default;
  constexpr OperationSet(std::initializer_list<Operation> list) {
    for (const Operation operation : list) words_[word(operation)] |= bit(operation);
  }
  constexpr void add(Operation operation) { words_[word(operation)] |= bit(operation); }
  constexpr bool has(Operation operation) const { return (words_[word(operation)] & bit(operation)) != 0; }

 private:
  static constexpr std::size_t word(Operation operation) { return static_cast<std::size_t>(operation) / 64; }
  static constexpr std::uint64_t bit(Operation operation) {
    return std::uint64_t{1} << (static_cast<std::uint64_t>(operation) % 64);
  }
  std::uint64_t words_[4] = {};
};

}  // namespace lockstep
