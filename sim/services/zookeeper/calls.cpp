#include "sim/services/zookeeper/calls.hpp"

#include <algorithm>
#include <utility>

#include "sim/services/zookeeper/replies.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::zookeeper {
namespace {

/// Other watchers are the numbers of messages.
Watcher watcher_of(ProcessId client) { return Watcher{1} << 63 | client.value; }

}  // namespace

std::string CallPayload::text() const {
  constexpr const char* names[] = {"create ", "delete ", "setData ", "exists ", "getData ", "getChildren "};
  if (kind == Kind::next_event) return "wait for a watch event";
  return names[static_cast<std::size_t>(kind)] + abbreviated(path, 80) + (ephemeral ? ", ephemeral" : "") +
         (sequential ? ", sequential" : "") + (watch ? ", watch" : "");
}

std::string ResultPayload::text() const {
  if (error != Error::ok) return std::string(name_of(error));
  constexpr std::size_t names_max = 4, bytes_max = 26, suffix = 11;
  std::string names;
  for (std::size_t i = 0; i < std::min(children.size(), names_max); ++i) {
    const std::string& name = children[i];
    // A lock sorts its queue by either end of the names.
    const std::size_t number =
        std::max(name.find_last_not_of("0123456789") + 1, name.size() - std::min(name.size(), suffix));
    names += (i > 0 ? ", " : "") +
             (name.size() <= bytes_max ? name : abbreviated(name, bytes_max - suffix) + name.substr(number));
  }
  if (children.size() > names_max) names += " and " + std::to_string(children.size() - names_max) + " more";
  if (!children.empty()) return names;
  return path.empty() && data.empty() ? "OK" : abbreviated(data + " " + path, 80);
}

Reply Calls::reply_with(std::shared_ptr<ResultPayload> result) {
  const Outcome outcome = result->error == Error::ok ? Outcome::yes : Outcome::no;
  return {.outcome = outcome, .value = trace_->add_payload(std::move(result))};
}

Reply Calls::write(const Request& request, Zxid zxid) {
  const auto& call = trace_->payload<CallPayload>(request.argument);
  Write change = Create{call.path, call.data, call.ephemeral, call.sequential};
  if (call.kind == CallPayload::Kind::remove) change = Delete{call.path, call.version};
  if (call.kind == CallPayload::Kind::set_data) change = SetData{call.path, call.data, call.version};
  const Written written = tree_->write(change, session_of(request), zxid, watches_);
  auto result = std::make_shared<ResultPayload>();
  result->error = written.error;
  result->stat = written.stat;
  if (call.kind == CallPayload::Kind::create) result->path = call.path;
  if (written.number != no_number) append_number(result->path, written.number);
  return reply_with(std::move(result));
}

Reply Calls::read(const Request& request, ProcessId client) {
  const auto& call = trace_->payload<CallPayload>(request.argument);
  const bool lists = call.kind == CallPayload::Kind::get_children;
  const DataTree::Node* node = tree_->find(call.path);
  if (call.watch) {
    subscribers_.try_emplace(watcher_of(client));
    if (node != nullptr || call.kind == CallPayload::Kind::exists)
      watches_->add(call.path, lists ? Watches::Of::children : Watches::Of::node, watcher_of(client));
  }
  auto result = std::make_shared<ResultPayload>();
  if (node == nullptr) {
    result->error = Error::no_node;
    return reply_with(std::move(result));
  }
  result->stat = tree_->stat_of(*node);
  if (call.kind == CallPayload::Kind::get_data) result->data = node->data;
  if (lists)
    for (const DataTree::Index child : node->children) result->children.push_back(tree_->at(child).name);
  return reply_with(std::move(result));
}

Reply Calls::pop_event(Subscriber& subscriber) {
  const Reply reply = reply_with(std::move(subscriber.events.front()));
  subscriber.events.pop_front();
  return reply;
}

Reply Calls::next_event(ProcessId client, MessageId message) {
  const auto found = subscribers_.find(watcher_of(client));
  if (found == subscribers_.end()) return closed;
  Subscriber& subscriber = found->second;
  if (!subscriber.events.empty()) return pop_event(subscriber);
  subscriber.waits = message;
  return later;
}

bool Calls::takes_event(Watcher watcher, EventType type, std::string_view path) {
  const auto found = subscribers_.find(watcher);
  if (found == subscribers_.end()) return false;
  auto event = std::make_shared<ResultPayload>();
  event->path = path;
  event->data = name_of(type);
  found->second.events.push_back(std::move(event));
  notified_.push_back(watcher);
  return true;
}

std::vector<Calls::Answer> Calls::take_answers() {
  std::vector<Answer> answers;
  for (const Watcher watcher : std::exchange(notified_, {})) {
    const auto found = subscribers_.find(watcher);
    if (found != subscribers_.end() && found->second.waits)
      answers.push_back({std::exchange(found->second.waits, {}), pop_event(found->second)});
  }
  return answers;
}

MessageId Calls::disconnect(ProcessId client) {
  const auto entry = subscribers_.extract(watcher_of(client));
  if (!entry) return {};
  watches_->remove(entry.key());
  return entry.mapped().waits;
}

void Calls::disconnect_all() {
  for (const auto& [watcher, subscriber] : subscribers_) watches_->remove(watcher);
  subscribers_.clear();
}

}  // namespace lockstep::zookeeper
