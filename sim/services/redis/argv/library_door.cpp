#include "sim/services/redis/argv/library_door.hpp"

#include <charconv>

#include "sim/kernel/assert.hpp"
#include "sim/model/server.hpp"
#include "sim/services/redis/errors.hpp"
#include "sim/services/redis/lock_service.hpp"
#include "sim/services/redis/node.hpp"
#include "sim/services/redis/argv/engine.hpp"

namespace lockstep::redis {
namespace {

template <class Number>
void append(std::string& text, Number number) {
  char digits[24];
  text.append(digits, std::to_chars(digits, digits + sizeof digits, number).ptr);
}

/// Puts the request's fields in their places in a word of a command.
void write(std::string& text, std::string_view word, const Request& request, std::string_view lock) {
  text.clear();
  while (!word.empty()) {
    const std::size_t place = std::min(word.find('%'), word.size());
    text.append(word.substr(0, place));
    word.remove_prefix(place);
    const auto takes = [&word](std::string_view name) {
      if (word.substr(0, name.size()) != name) return false;
      word.remove_prefix(name.size());
      return true;
    };
    if (takes("%lock"))
      text.append(lock);
    else if (takes("%token"))
      append(text, request.token);
    else if (takes("%argument"))
      append(text, request.argument);
    else if (takes("%version"))
      append(text, request.version);
    else if (takes("%patience"))
      append(text, request.patience);
    else
      SIM_ASSERT(word.empty(), "a library's command has a place that no request fills");
  }
}

Reply error_of(const RespReply& reply) {
  const std::string_view code = std::string_view(reply.text).substr(0, reply.text.find(' '));
  for (const ErrorWords& error : words.errors)
    if (error.name == code) return {.outcome = Outcome::no, .error = error.error};
  return {.outcome = Outcome::no, .error = err::not_allowed};
}

bool takes_something(Answer answer) { return answer == Answer::nil_is_yes || answer == Answer::token_is_yes; }

Reply typed(const RespReply& reply, Answer answer) {
  using Type = RespReply::Type;
  if (reply.is_error()) return error_of(reply);
  const bool is_nil = reply.kind == Type::nil || reply.kind == Type::nil_array;
  Reply typed{.value = reply.number};
  if (reply.kind == Type::bulk) typed.value = -1;
  if (reply.kind == Type::array && reply.items.size() == 2)
    typed = {.value = reply.items[0].number, .version = reply.items[1].number};
  const auto yes = [&] {
    switch (answer) {
      case Answer::nil_is_yes: return is_nil;
      case Answer::number_is_yes: return !is_nil;
      case Answer::one_is_yes: return typed.value == 1;
      case Answer::token_is_yes: return typed.version >= 0;
    }
    return false;
  };
  typed.outcome = yes() ? Outcome::yes : Outcome::no;
  return typed;
}

}  // namespace

Reply CommandSender::execute(const Request& request, ProcessId client, MessageId message, WallTime started) {
  Client& from = client_of(client);
  if (request.operation == op::next_message) return next_message(from, message);
  if (request.operation == op::unsubscribe) {
    unsubscribe(from);
    return {.outcome = Outcome::yes};
  }
  const LibraryCommand* command = library_command(request.operation);
  SIM_ASSERT(command != nullptr, "a Redis node does not know this operation");
  write_arguments(*command, request);
  Connection& connection = argv_.front() == "SUBSCRIBE" ? *from.subscriptions : *from.commands;
  // Its time for the message was over, unless this is an earlier request that was delayed.
  if (takes_something(command->answer) && from.waits < message) from.waits = {};
  connection.acquisition = request.acquisition;
  connection.owner = request.token;
  const Reply reply = typed(node_->execute(connection, argv_, started), command->answer);
  hand_over_messages();
  return reply;
}

CommandSender::Client& CommandSender::client_of(ProcessId process) {
  if (clients_.size() <= process.value) clients_.resize(process.value + 1);
  Client& client = clients_[process.value];
  if (client.commands == nullptr) client = {&node_->connect(process), &node_->connect(process), {}};
  return client;
}

Reply CommandSender::next_message(Client& client, MessageId message) {
  if (client.subscriptions->next()) return {.outcome = Outcome::yes};
  client.waits = message;
  return {.error = ReplyError::deferred};
}

void CommandSender::unsubscribe(Client& client) {
  node_->engine().pubsub().forget(*client.subscriptions);
  client.subscriptions->outbox.clear();
  client.waits = {};
}

void CommandSender::hand_over_messages() {
  const std::int64_t delivered = node_->engine().pubsub().delivered();
  if (std::exchange(handed_over_, delivered) == delivered) return;
  for (Client& client : clients_) {
    if (!client.waits || !client.subscriptions->next()) continue;
    const MessageId waiting = std::exchange(client.waits, {});
    server_->answer(waiting, {.outcome = Outcome::yes});
  }
}

void CommandSender::write_arguments(const LibraryCommand& command, const Request& request) {
  const std::string_view lock = node_->data().names().name_of(request.resource);
  std::size_t count = 0;
  argv_.clear();
  for (std::string_view rest = command.command; !rest.empty(); ++count) {
    const std::string_view word = rest.substr(0, rest.find(' '));
    rest.remove_prefix(std::min(word.size() + 1, rest.size()));
    if (texts_.size() == count) texts_.emplace_back();
    write(texts_[count], word, request, lock);
  }
  for (std::size_t i = 0; i < count; ++i) argv_.push_back(texts_[i] == "$" ? command.script : texts_[i]);
}

}  // namespace lockstep::redis
