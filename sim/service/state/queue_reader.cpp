#include "sim/service/state/queue_reader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace lockstep {
namespace {

/// Watches that fire within this time are of one release, which reaches the servers one after another.
constexpr Duration one_release = 3ms;
constexpr std::size_t queue_names_max = 4, herd_min = 3;

}  // namespace

void QueueReader::open_session(const Fact& reply, Duration timeout) {
  sessions_[reply.token] = {reply.peer, timeout, reply.at};
}

void QueueReader::renew_session(std::uint64_t session, TrueTime at) {
  if (const auto found = sessions_.find(session); found != sessions_.end()) found->second.renewed = at;
}

void QueueReader::on_detail(const Detail& detail) {
  if (detail.kind != Detail::Kind::queue || detail.extra == 0) return;
  leader_ = detail.server;
  std::vector<Entry> queue(static_cast<std::size_t>(detail.value));
  for (std::size_t i = 0; i < detail.queue.size(); ++i)
    queue[i] = {detail.queue[i].client, detail.queue[i].session, detail.queue[i].name,
                label_of(detail.lock, detail.queue[i].name)};
  earlier_[detail.lock] = std::exchange(queues_[detail.lock], std::move(queue));
  show(detail.lock);
}

void QueueReader::forget_queues_of(ProcessId server) {
  if (server != leader_) return;
  for (auto& [lock, queue] : queues_) queue.clear();
  set_shared_bar({});
}

template <class Predicate>
void QueueReader::remove_if(Resource lock, Predicate is_it, bool has_expired) {
  const auto found = queues_.find(lock);
  if (found == queues_.end()) return;
  std::vector<Entry>& queue =
      std::any_of(found->second.begin(), found->second.end(), is_it) ? found->second : earlier_[lock];
  const auto first = std::find_if(queue.begin(), queue.end(), is_it);
  if (first == queue.end()) return;
  const bool expired_before = first->client == expired_ && !sessions_.contains(first->session);
  expired_ = has_expired || expired_before ? first->client : ProcessId();
  if (has_expired && first_expiry_.empty())
    first_expiry_ = fmt::format("{}'s {} expired{}, and its {} with it.", name(expired_), terms_.session,
                                first == queue.begin() ? "" : " while it waited", terms_.record);
  if (!has_details()) std::erase_if(queue, is_it);
  show(lock);
}

void QueueReader::end_session(std::uint64_t session, bool has_expired) {
  if (sessions_.erase(session) == 0) return;
  for (const auto& queue : queues_)
    remove_if(
        queue.first, [session](const Entry& entry) { return entry.session == session; }, has_expired);
}

void QueueReader::join(Resource lock, Entry entry) {
  if (has_details()) return;
  std::vector<Entry>& queue = queues_[lock];
  if (std::any_of(queue.begin(), queue.end(), [&](const Entry& one) { return one.id == entry.id; })) return;
  queue.push_back(std::move(entry));
  show(lock);
}

void QueueReader::leave(Resource lock, std::uint64_t id) {
  remove_if(
      lock, [&](const Entry& entry) { return entry.id == id; }, false);
}

void QueueReader::lead(Resource lock, std::uint64_t session) {
  const auto found = queues_.find(lock);
  if (found == queues_.end()) return;
  std::vector<Entry>& queue = found->second;
  const auto head = std::find_if(queue.begin(), queue.end(), [&](const Entry& one) { return one.session == session; });
  if (head == queue.end() || head == queue.begin() || has_details()) return;
  queue.erase(queue.begin(), head);
  show(lock);
}

void QueueReader::watch(ProcessId client, Resource lock, std::uint64_t id) {
  watches_[client] = {lock, id};
  show(lock);
}

void QueueReader::end_watch(ProcessId client, TrueTime at, bool has_fired) {
  const auto ended = watches_.extract(client);
  if (!ended || !has_fired) return;
  if (wakings_ == 0 || at - woken_at_ > one_release) {
    woken_ = 0;
    woken_at_ = at;
    ++wakings_;
  }
  ++woken_in_all_;
  woken_max_ = std::max(woken_max_, ++woken_);
  show(ended.mapped().lock);
}

void QueueReader::show(Resource lock) {
  if (!wants_bars()) return;
  const std::vector<Entry>& queue = queues_[lock];
  const ProcessId holder = queue.empty() ? ProcessId() : queue.front().client;
  if (queue.size() == 1 && (watches_.size() >= herd_min || woken_max_ >= herd_min) && queues_.size() == 1) {
    const std::string watch = fmt::format("{} watch", watches_.size()), woke = fmt::format("woke {}", woken_);
    const std::string whom = fmt::format("{} {}'s {}", watch, name(holder), terms_.record);
    if (woken_ == 0) return set_shared_bar({{whom, watch + " it"}, StateTone::plain, holder});
    return set_shared_bar(
        {{"the release " + woke + "; " + whom, woke + "; " + watch, woke, std::to_string(woken_)}, StateTone::trouble});
  }
  if (!holder) return set_shared_bar({});
  std::string names;
  for (std::size_t i = 0; i < std::min(queue.size(), queue_names_max); ++i)
    names += (i == 0 ? "" : ", ") + name(queue[i].client);
  if (queue.size() > queue_names_max) names += fmt::format(" and {} more", queue.size() - queue_names_max);
  StateBar bar{{(queues_.size() > 1 ? "queue of " + name(lock) + ": " : "queue: ") + names, names}, {}, holder, true};
  if (queue.size() > 1)
    bar.wordings.insert(bar.wordings.end(),
                        {fmt::format("{} +{}", name(holder), queue.size() - 1), fmt::format("+{}", queue.size() - 1)});
  if (expired_) {
    const std::string expired = fmt::format(" ({} expired)", name(expired_));
    bar.wordings.insert(bar.wordings.begin(), {bar.wordings[0] + expired, names + expired});
  }
  set_shared_bar(std::move(bar));
}

std::string QueueReader::watched_by(ProcessId client) const {
  const auto found = watches_.find(client);
  const auto queue = found == watches_.end() ? queues_.end() : queues_.find(found->second.lock);
  if (queue == queues_.end()) return "";
  for (const Entry& entry : queue->second)
    if (entry.id == found->second.id) return name(entry.client);
  return "";
}

void QueueReader::add_tables(TrueTime now, std::vector<StateTable>& tables) const {
  for (const auto& [lock, queue] : queues_) {
    if (queue.empty() || tables.size() > table_rows_max) continue;
    StateTable& table = tables.emplace_back(
        StateTable{.title = "Queue of " + name(lock), .columns = {std::string(terms_.record), "owner", "watched by"}});
    for (std::size_t i = 0; i < std::min(queue.size(), table_rows_max); ++i) {
      std::size_t count = 0;
      ProcessId watcher{};
      for (const auto& [client, watched] : watches_)
        if (watched.lock == lock && watched.id == queue[i].id && ++count == 1) watcher = client;
      table.rows.push_back({{queue[i].label},
                            {name(queue[i].client), i == 0 ? StateTone::strong : StateTone::plain},
                            {count > 1    ? counted(count, "client")
                             : count == 1 ? name(watcher)
                                          : "",
                             count >= herd_min ? StateTone::trouble : StateTone::plain}});
    }
    if (queue.size() > table_rows_max) table.note = fmt::format("and {} more", queue.size() - table_rows_max);
  }
  if (sessions_.empty()) return;
  StateTable& table =
      tables.emplace_back(StateTable{.title = std::string(terms_.sessions_title),
                                     .columns = {"client", std::string(terms_.timeout), "renewed", "watches"}});
  for (const auto& [id, session] : sessions_) {
    if (table.rows.size() == table_rows_max) break;
    const Duration age = now - session.renewed;
    table.rows.push_back({{name(session.client)},
                          {length_text(session.timeout)},
                          {length_text(age) + " ago", age > session.timeout ? StateTone::trouble : StateTone::plain},
                          {watched_by(session.client), StateTone::pending}});
  }
  if (sessions_.size() > table_rows_max) table.note = fmt::format("and {} more", sessions_.size() - table_rows_max);
}

std::string QueueReader::summary() const {
  if (woken_max_ < herd_min) return first_expiry_;
  return fmt::format("Thundering herd: {} woke {}, up to {} at once.", counted(wakings_, "release"),
                     counted(woken_in_all_, "waiter"), woken_max_);
}

}  // namespace lockstep
