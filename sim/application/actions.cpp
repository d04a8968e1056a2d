#include "sim/application/actions.hpp"

#include <algorithm>

#include "algorithms/user/lock_call.hpp"
#include "sim/child/protocol.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/services/redis/number.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

/// A script appears without its source and number of keys.
std::string text_of(const Command& command) {
  std::string text = redis::upper_case(command[0]);
  const std::size_t first = text.starts_with("EVAL") ? 3 : 1;
  for (std::size_t i = first; i < command.size() && text.size() < 200; ++i)
    text += ' ' + abbreviated(command[i], i == first ? 40 : 14);
  return text;
}

}  // namespace

Step ProcessAction::as_step() const {
  Step made{.place = fields.value("at", "")};
  if (kind != "write") {
    made.kind = kind == "read" ? Step::Kind::read : Step::Kind::effect;
    made.name = fields.at("recorder");
    made.text = made.name + (kind == "read" ? ".calls" : "(" + fields.value("text", "") + ")");
    return made;
  }
  made.kind = is_handshake(commands[0]) ? Step::Kind::handshake : Step::Kind::command;
  made.name = redis::upper_case(commands[0][0]);
  made.can_block = can_block(commands[0]);
  for (const Command& command : commands) made.text += (made.text.empty() ? "" : "; ") + text_of(command);
  return made;
}

void ActionQueue::add(Json& answer) {
  for (Json& fields : answer["actions"]) {
    const std::string kind = fields.at("do");
    if (kind != "write") {
      pending.push_back({kind, std::move(fields)});
      continue;
    }
    RespParser& parser = parsers_[fields.at("socket")];
    const std::optional<std::string> bytes = protocol::bytes_of_text(fields.at("bytes"));
    if (!bytes) throw RunError("the adapter has sent a character beyond U+00FF in \"bytes\"");
    parser.add(*bytes);
    fields.erase("bytes");
    while (std::optional<Command> command = parser.next()) {
      const bool is_in_transaction = !pending.empty() && pending.back().kind == kind &&
                                     pending.back().fields["socket"] == fields["socket"] &&
                                     is_redis_command(pending.back().commands.front(), "multi") &&
                                     !is_redis_command(pending.back().commands.back(), "exec");
      if (!is_in_transaction) pending.push_back({kind, fields});
      pending.back().commands.push_back(std::move(*command));
    }
    if (!parser.problem().empty())
      throw RunError(fields.value("at", "") + ": this is no Redis command that can be simulated: " + parser.problem());
  }
}

}  // namespace lockstep::application
