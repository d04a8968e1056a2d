// What a real server has and this one does not: it is known, with its arguments and flags, and then says so.
#include <fmt/format.h>

#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/argv/engine.hpp"

namespace lockstep::redis::commands {
namespace {

/// Whether the command works on values of another type than this one.
bool is_for_another_type(std::string_view command, const Key& key) {
  if (command.starts_with("geo")) return key.is_other_than<ZsetValue>();
  if (command.starts_with("pf") || command.starts_with("bitfield")) return key.is_other_than<std::string>();
  return command.starts_with("x") && key.is_other_than<StreamValue>();
}

}  // namespace

RespReply not_modelled(Call& call) {
  if (call.spec.first_key > 0 &&
      is_for_another_type(call.spec.name, call.key(call.argv[static_cast<std::size_t>(call.spec.first_key)])))
    return wrong_type();
  std::string name = upper_case(call.spec.name);
  for (char& c : name)
    if (c == '|') c = ' ';
  return call.engine.unmodelled(error(fmt::format("ERR {} is not modelled by this simulated server", name)));
}

}  // namespace lockstep::redis::commands
