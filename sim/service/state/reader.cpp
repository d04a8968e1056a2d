#include "sim/service/state/reader.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/kernel/duration_text.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep {

void StateReader::read(const Fact& event) {
  if (event.kind == FactKind::crashed) down_.insert(event.process);
  if (event.kind == FactKind::restarted) down_.erase(event.process);
  if (event.kind == FactKind::crashed && event.process == shared_lane_) set_shared_bar(shared_bar_);
  on_event(event);
  match_request(event);
  ++events_;
  while (details_ < trace_.details().size() && trace_.details()[details_].fact < events_)
    on_detail(trace_.details()[details_++]);
}

void StateReader::pass_time(TrueTime now) {
  const std::span<const Detail> all = trace_.details();
  while (details_ < all.size() && all[details_].at <= now && events_ < trace_.facts().size() &&
         all[details_].at < trace_.facts()[events_].at)
    on_detail(all[details_++]);
}

void StateReader::match_request(const Fact& event) {
  const bool is_sent = event.kind == FactKind::message_sent;
  if ((!is_sent && event.kind != FactKind::command_executed) || !event.process || !event.peer) return;
  if (is_sent && trace_.role_of(event.process) == Role::client && trace_.role_of(event.peer) == Role::node)
    requests_[event.message] = event;
  if (trace_.role_of(event.peer) != Role::client) return;
  const auto request = requests_.find(event.message);
  if (request == requests_.end()) return;
  if (!is_sent) return on_request(request->second);
  on_reply(request->second, event);
  requests_.erase(request);
}

void StateReader::set_shared_bar(StateBar bar) {
  shared_bar_ = std::move(bar);
  if (!shared_lane_ || is_down(shared_lane_)) {
    if (shared_lane_) set_bar(std::exchange(shared_lane_, {}), StateRow::locks, {});
    for (const ProcessId node : nodes())
      if (!shared_lane_ && !is_down(node)) shared_lane_ = node;
  }
  if (shared_lane_) set_bar(shared_lane_, StateRow::locks, shared_bar_);
}

std::vector<ProcessId> StateReader::nodes() const {
  std::vector<ProcessId> found;
  for (std::uint32_t id = 1; id <= trace_.processes().size(); ++id)
    if (trace_.role_of(ProcessId(id)) == Role::node) found.emplace_back(id);
  return found;
}

std::string StateReader::length_text(Duration length) { return duration_text(length, DurationStyle::elapsed); }

std::string StateReader::counted(std::size_t count, std::string_view noun) { return lockstep::counted(count, noun); }

}  // namespace lockstep
