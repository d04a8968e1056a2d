#include "algorithms/user/lock_call.hpp"

#include <algorithm>

#include "sim/services/redis/argv/sha1.hpp"
#include "sim/services/redis/command_payloads.hpp"

namespace lockstep {

bool is_redis_command(const std::vector<std::string>& argv, std::string_view name) {
  return std::equal(name.begin(), name.end(), argv[0].begin(), argv[0].end(),
                    [](char lower, char any) { return lower == (any | ' '); });
}

bool sets_if_absent(const std::vector<std::string>& argv) {
  const auto is_nx = [](const std::string& word) { return is_redis_command({word}, "nx"); };
  return argv.size() >= 3 && (is_redis_command(argv, "setnx") || is_redis_command(argv, "hsetnx") ||
                              (is_redis_command(argv, "set") && std::any_of(argv.begin() + 3, argv.end(), is_nx)));
}

/// An acquire may also send the script that releases. That is one after a SET, or after another script.
bool LockCall::can_create_key(const std::vector<std::string>& argv) {
  if (!acquires || argv.size() < 3) return false;
  for (const char* name : {"set", "setnx", "getset"}) {
    if (!is_redis_command(argv, name) || (argv[1] != key && !sets_if_absent(argv))) continue;
    first_write = "set";
    return true;
  }
  const bool has_text = is_redis_command(argv, "eval");
  if (first_write == "set" || !(has_text || is_redis_command(argv, "evalsha"))) return false;
  const std::string digest = has_text ? redis::sha1_hex(argv[1]) : argv[1];
  if (first_write.empty()) first_write = digest;
  return first_write == digest;
}

Request LockCall::redis_command(Client& client, std::vector<std::string> argv, std::uint64_t connection, bool opens) {
  const bool locks = can_create_key(argv);
  if (locks && first_write == "set") owner = redis::token_of_value(argv[2]);
  last_sent = client.now(ClockKind::monotonic);
  auto payload = std::make_shared<redis::CommandPayload>();
  payload->connection = connection;
  payload->opens = opens;
  payload->lock_key = key;
  add_lines_to(*payload);
  payload->argv = std::move(argv);
  return {.operation = locks ? redis::op::lock_command : redis::op::command,
          .resource = lock,
          .token = owner,
          .argument = client.add_payload(std::move(payload))};
}

std::uint64_t new_redis_connection(Client& client) {
  return static_cast<std::uint64_t>(client.add_payload(std::make_shared<redis::CommandPayload>()));
}

Request redis_connection_request(Client& client, Operation operation, std::uint64_t connection) {
  auto payload = std::make_shared<redis::CommandPayload>();
  payload->connection = connection;
  payload->opens = operation == redis::op::connect;
  return {.operation = operation, .argument = client.add_payload(std::move(payload))};
}

}  // namespace lockstep
