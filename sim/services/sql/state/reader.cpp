#include "sim/services/sql/state/reader.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/services/sql/facts.hpp"
#include "sim/services/sql/operations.hpp"

namespace lockstep::sql {
namespace {

class DatabaseReader final : public StateReader {
 public:
  using StateReader::StateReader;

  void add_tables(TrueTime now, std::vector<StateTable>& tables) const override {
    if (!uses_sessions_) return;
    StateTable table{.title = "Transactions and locks", .columns = {"client", "BEGIN", "holds", "waits for"}};
    std::map<ProcessId, std::string> held;
    for (const auto& [lock, client] : holders_) held[client] += (held[client].empty() ? "" : ", ") + name(lock);
    for (const auto& [client, began] : transactions_) held.try_emplace(client);
    for (const auto& [client, lock] : waits_) held.try_emplace(client);
    for (const auto& [client, locks] : held) {
      if (table.rows.size() == table_rows_max) break;
      const auto began = transactions_.find(client);
      const ProcessId blocker = blocker_of(client);
      table.rows.push_back(
          {{name(client)},
           {began == transactions_.end() ? "" : length_text(now - began->second) + " ago"},
           {locks, StateTone::strong},
           {blocker ? name(blocker) : "", cycle_from(client).empty() ? StateTone::pending : StateTone::trouble}});
    }
    if (held.size() > table_rows_max) table.note = fmt::format("and {} more", held.size() - table_rows_max);
    if (const std::string cycle = cycle_from(last_waiter_); !cycle.empty()) table.note = "Deadlock: " + cycle + ".";
    if (held.empty()) table.note = "None is open.";
    tables.push_back(std::move(table));
  }

  std::string summary() const override { return summary_; }
  bool replaces_keys() const override { return uses_sessions_; }

 private:
  static bool can_wait(Operation operation) {
    return operation == op::select_for_update || operation == op::advisory_lock;
  }

  ProcessId blocker_of(ProcessId client) const {
    const auto wait = waits_.find(client);
    const auto holder = wait == waits_.end() ? holders_.end() : holders_.find(wait->second);
    return holder == holders_.end() || holder->second == client ? ProcessId() : holder->second;
  }

  /// "alice → bob → alice", if the client waits for itself.
  std::string cycle_from(ProcessId client) const {
    std::string text = name(client);
    ProcessId at = blocker_of(client);
    for (std::size_t steps = 0; at && steps < waits_.size(); ++steps, at = blocker_of(at)) {
      text += " \u2192 " + name(at);
      if (at == client) return text;
    }
    return "";
  }

  void on_event(const Fact& event) override {
    if (event.kind == FactKind::key_set) {
      holders_[event.resource] = event.peer;
    } else if (event.kind == FactKind::key_deleted || event.kind == FactKind::key_expired) {
      holders_.erase(event.resource);
    } else if (event.kind == fact::deadlock_found) {
      const bool rolls_back = transactions_.erase(event.peer) != 0;
      victim_ = name(event.peer) + (rolls_back ? " rolled back" : " refused");
      if (summary_.empty())
        summary_ = fmt::format("{} detected the deadlock and {}.", name(event.process),
                               rolls_back ? "rolled back " + name(event.peer) + "'s transaction"
                                          : "failed " + name(event.peer) + "'s statement");
      waits_.erase(event.peer);
    } else if (event.kind == fact::session_ended) {
      transactions_.erase(event.peer);
      waits_.erase(event.peer);
    } else if (event.kind == FactKind::crashed && trace().role_of(event.process) == Role::node) {
      transactions_.clear();
      waits_.clear();
    } else {
      return;
    }
    show();
  }

  void on_request(const Fact& request) override {
    if (request.operation == op::commit || request.operation == op::rollback) transactions_.erase(request.process);
    if (request.operation == op::select_for_update) transactions_.try_emplace(request.process, request.at);
    if (!can_wait(request.operation)) return;
    uses_sessions_ = true;
    waits_[last_waiter_ = request.process] = request.resource;
    victim_.clear();
    show();
  }

  void on_reply(const Fact& request, const Fact&) override {
    if (can_wait(request.operation)) waits_.erase(request.process);
    show();
  }

  void show() {
    if (!wants_bars() || !uses_sessions_) return;
    if (const std::string cycle = cycle_from(last_waiter_); !cycle.empty())
      return set_shared_bar({{"deadlock: " + cycle, cycle, "deadlock"}, StateTone::trouble});
    if (holders_.empty() && waits_.empty()) victim_.clear();
    if (!victim_.empty()) return set_shared_bar({{"deadlock victim: " + victim_, victim_}, StateTone::strong});
    const auto waiter =
        std::find_if(waits_.begin(), waits_.end(), [this](const auto& wait) { return blocker_of(wait.first); });
    if (waiter != waits_.end()) {
      const ProcessId blocker = blocker_of(waiter->first);
      const std::string who = waits_.size() > 1 ? counted(waits_.size(), "client") : name(waiter->first);
      const std::string waits = who + (waits_.size() > 1 ? " wait" : " waits");
      if (holders_.size() > 1 && waits_.size() > 1) return set_shared_bar({{waits}, StateTone::pending});
      return set_shared_bar({{name(blocker) + " blocks " + who, waits}, StateTone::pending, blocker});
    }
    if (holders_.empty()) return set_shared_bar({});
    const ProcessId holder = holders_.begin()->second;
    const bool is_alone =
        std::all_of(holders_.begin(), holders_.end(), [&](const auto& one) { return one.second == holder; });
    if (!is_alone)
      return set_shared_bar({{counted(holders_.size(), "lock") + " held", counted(holders_.size(), "lock")}});
    const char* what = transactions_.count(holder) != 0 ? "'s transaction" : "'s session";
    set_shared_bar({{name(holder) + what, name(holder)}, StateTone::plain, holder});
  }

  bool uses_sessions_ = false;  // else its locks are rows with an expiry time
  std::map<ProcessId, TrueTime> transactions_;
  std::map<Resource, ProcessId> holders_;
  std::map<ProcessId, Resource> waits_;
  ProcessId last_waiter_{};
  std::string victim_, summary_;
};

}  // namespace

std::unique_ptr<StateReader> make_state_reader(const Trace& trace, StateReader::Sink* sink) {
  return std::make_unique<DatabaseReader>(trace, sink);
}

}  // namespace lockstep::sql
