#include "lab/search/explore/handshakes.hpp"

#include "algorithms/command/requests.hpp"

namespace lockstep::explore {

bool Handshakes::has(const Fact& fact) {
  if (is_connect_request(fact)) connect_ = fact.operation;
  if (connect_ == no_operation || !is_on_socket(fact)) return false;
  if (fact.kind == FactKind::message_sent && trace_->role_of(fact.process) == Role::client) {
    if (is_setup_request(trace_->payload(fact.value))) messages_.insert(fact.message);
  } else if (fact.kind == FactKind::message_sent) {
    if (answering_.erase(fact.process) != 0 || fact.operation == connect_) messages_.insert(fact.message);
  } else if (fact.kind == FactKind::command_executed && messages_.contains(fact.message)) {
    answering_.insert(fact.process);
  }
  return (fact.kind == FactKind::message_sent || fact.kind == FactKind::message_delivered) &&
         messages_.contains(fact.message);
}

}  // namespace lockstep::explore
