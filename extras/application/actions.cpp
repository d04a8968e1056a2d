#include "extras/application/actions.hpp"

#include "algorithms/command/child/protocol.hpp"
#include "algorithms/user/lock_call.hpp"
#include "sim/kernel/lock_error.hpp"

namespace lockstep::application {

void ActionQueue::add(Json& answer) {
  for (Json& fields : answer["actions"]) {
    const std::string kind = fields.at("do");
    if (kind == "connect" && fields.value("service", "") == "postgres") expect_sql(fields.at("socket"));
    if (kind != "write") {
      pending.push_back({kind, std::move(fields)});
      continue;
    }
    const std::optional<std::string> bytes = protocol::bytes_of_text(fields.at("bytes").get<std::string>());
    if (!bytes) throw RunError("the adapter has sent a character beyond U+00FF in \"bytes\"");
    fields.erase("bytes");
    if (!is_sql(fields.at("socket"))) {
      add_commands(fields, *bytes);
      continue;
    }
    std::string& unsent = unsent_sql_[fields["socket"]] += *bytes;
    while (std::optional<std::string> request = postgres::next_request(unsent))
      pending.push_back({.kind = kind, .fields = fields, .sql = std::move(*request)});
  }
}

void ActionQueue::add_commands(const Json& fields, std::string_view bytes) {
  RespParser& parser = parsers_[fields.at("socket")];
  parser.add(bytes);
  while (std::optional<Command> command = parser.next()) {
    const bool is_in_transaction = !pending.empty() && pending.back().kind == "write" &&
                                   pending.back().fields["socket"] == fields["socket"] &&
                                   is_redis_command(pending.back().commands.front(), "multi") &&
                                   !is_redis_command(pending.back().commands.back(), "exec");
    if (!is_in_transaction) pending.push_back({"write", fields});
    pending.back().commands.push_back(std::move(*command));
  }
  if (!parser.problem().empty())
    throw RunError(fields.value("at", "") + ": this is no Redis command that can be simulated: " + parser.problem());
}

}  // namespace lockstep::application
