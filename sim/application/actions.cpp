#include "sim/application/actions.hpp"

#include <algorithm>

#include "algorithms/user/lock_call.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/services/redis/number.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

std::string latin1_of(const std::string& utf8) {
  std::string bytes;
  for (std::size_t i = 0; i < utf8.size(); ++i) {
    const auto lead = static_cast<unsigned char>(utf8[i]);
    bytes += lead < 0x80 ? utf8[i] : static_cast<char>(lead << 6 | (utf8[++i] & 0x3f));
  }
  return bytes;
}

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
    parser.add(latin1_of(fields.at("bytes")));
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
