// The actions in an adapter's answer, with the written bytes as commands.
#pragma once

#include <deque>

#include "algorithms/command/resp_parser.hpp"
#include "sim/application/record.hpp"

namespace lockstep::application {

struct ProcessAction {
  std::string kind;
  Json fields;
  std::vector<Command> commands{};  ///< of a write: one, or those of a transaction
  std::size_t step = none;          ///< once the run has it

  bool is_request() const { return kind == "write" || kind == "record" || kind == "read"; }
  /// With what the request alone tells.
  Step as_step() const;
};

/// Of one process.
class ActionQueue {
 public:
  /// Errors: RunError.
  void add(Json& answer);

  std::deque<ProcessAction> pending;

 private:
  std::map<std::int64_t, RespParser> parsers_;
};

}  // namespace lockstep::application
