#include "sim/services/redis/command_payloads.hpp"

#include <algorithm>

#include "sim/kernel/ascii.hpp"
#include "sim/services/redis/argv/command_table.hpp"
#include "sim/services/redis/data.hpp"
#include "sim/services/redis/errors.hpp"
#include "sim/services/redis/lock_service.hpp"
#include "sim/services/redis/number.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::redis {

std::string CommandPayload::text() const {
  std::string line;
  for (const std::string& argument : argv) line += (line.empty() ? "" : " ") + abbreviated(argument, 24);
  return abbreviated(line, 120);
}

bool CommandPayload::is_command(std::string_view name) const {
  if (argv.empty() || !equal_ignoring_case(argv[0], name.substr(0, name.find(' ')))) return false;
  while (name.find(' ') != std::string_view::npos) {
    name.remove_prefix(name.find(' ') + 1);
    const std::string_view option = name.substr(0, name.find(' '));
    if (std::none_of(argv.begin() + 1, argv.end(), [&](auto& word) { return equal_ignoring_case(word, option); }))
      return false;
  }
  return true;
}

std::string OutputPayload::text() const {
  std::string line;
  for (const RespReply& value : values) line += (line.empty() ? "" : ", ") + to_text(value);
  return abbreviated(line, 80);
}

bool is_command_name(std::string_view name) {
  const CommandSpec* container = nullptr;
  return find_command({&name, 1}, container) != nullptr || container != nullptr;
}

RespReply error_reply(ReplyError refusal) {
  if (refusal == err::readonly) return error("READONLY You can't write against a read only replica.");
  if (refusal == err::busy) return error("BUSY Redis is busy running a script.");
  for (const ErrorWords& known : words.errors)
    if (known.error == refusal) return error(std::string(known.name) + " The server does not serve this key now");
  return error("ERR The server refused the command");
}

std::uint64_t token_of_value(std::string_view value) {
  std::uint64_t number = 0;
  return parse_number(value, number) ? number : Data::fingerprint(value);
}

}  // namespace lockstep::redis
