#include "sim/services/raft/state/reader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "sim/services/raft/operations.hpp"
#include "sim/trace/raft_facts.hpp"

namespace lockstep::raft {
namespace {

class RaftReader final : public StateReader {
 public:
  RaftReader(const Trace& of, Sink* sink) : StateReader(of, sink), majority_(nodes().size() / 2 + 1) {}

  void add_tables(TrueTime now, std::vector<StateTable>& tables) const override {
    if (servers_.empty()) return;
    StateTable roles{.title = "Raft", .columns = {"server", "role", "term", "vote", "timer"}};
    for (const auto& [id, server] : servers_) {
      const bool has_timer = !is_down(id) && server.role != Part::leader;
      const bool stands = !is_down(id) && server.role == Part::candidate;
      roles.rows.push_back(
          {{name(id)},
           {is_down(id) ? "down" : role_name(server), is_down(id) ? StateTone::trouble : tone_of(server)},
           {std::to_string(server.term)},
           {stands             ? fmt::format("{} of {}", votes_of(id, server), majority_)
            : server.voted_for ? "for " + name(server.voted_for)
                               : ""},
           {has_timer ? length_text(now - server.timer_started) : ""}});
    }
    roles.note = "Timer: how long its election timer has run.";
    tables.push_back(std::move(roles));
    tables.push_back(logs());
  }

  std::string summary() const override {
    if (!has_had_election()) return "";
    const auto split = std::find_if(terms_.begin(), terms_.end(), [this](const auto& term) {
      const auto& votes = term.second.votes;
      return term.second.is_contested &&
             std::all_of(votes.begin(), votes.end(), [this](auto& one) { return one.second.size() < majority_; }) &&
             (term.first < terms_.rbegin()->first || have_all_voted(term.first));
    });
    const auto winner =
        std::find_if(terms_.rbegin(), terms_.rend(), [](const auto& term) { return term.second.leader; });
    std::string text;
    if (split != terms_.end()) {
      for (const auto& [candidate, voters] : split->second.votes)
        text += fmt::format("{} {} got {}", text.empty() ? "" : ",", name(candidate), voters.size());
      text = fmt::format("Split vote in term {}:{} of the {} votes needed. ", split->first, text, majority_);
    }
    if (winner == terms_.rend() || winner->first == 1) return text + "No new leader has been elected.";
    return text + fmt::format("{} was elected in term {}.", name(winner->second.leader), winner->first);
  }

  bool has_had_election() const override { return has_had_election_; }

 private:
  enum class Part : std::uint8_t { follower, candidate, leader };
  struct Member {
    Part role = Part::follower;
    std::int64_t term = 0, standing_in = 0, committed = 0;
    ProcessId voted_for{};
    std::size_t votes = 1;  // received as a candidate
    TrueTime timer_started{};
    std::int64_t timer_origin = 0;  // the same on its own clock
    std::vector<std::int64_t> log;  // the term of each entry
  };
  struct Election {
    std::map<ProcessId, std::set<ProcessId>> votes;  // cast, by candidate
    ProcessId leader{};
    bool is_contested = false;  // two candidates stood at once
  };

  static std::string role_name(const Member& server) {
    return server.role == Part::leader ? "leader" : server.role == Part::candidate ? "candidate" : "follower";
  }
  static StateTone tone_of(const Member& server) {
    return server.role == Part::leader      ? StateTone::strong
           : server.role == Part::candidate ? StateTone::pending
                                            : StateTone::plain;
  }
  void on_detail(const Detail& detail) override {
    if (detail.kind == Detail::Kind::election_timer)
      if (Member& server = servers_.at(detail.server);
          std::exchange(server.timer_origin, detail.value - detail.extra) != detail.value - detail.extra)
        server.timer_started = detail.at;
    if (detail.kind != Detail::Kind::votes) return;
    servers_.at(detail.server).votes = static_cast<std::size_t>(detail.value);
    show_role(detail.server);
  }

  /// Without details, those that were cast.
  std::size_t votes_of(ProcessId candidate, const Member& server) const {
    if (!trace().details().empty()) return server.votes;
    const auto election = terms_.find(server.term);
    if (election == terms_.end() || election->second.votes.count(candidate) == 0) return 0;
    return election->second.votes.at(candidate).size();
  }

  /// Those that are up.
  bool have_all_voted(std::int64_t term) const {
    const auto has_voted = [&](const auto& server) {
      return is_down(server.first) || (server.second.term == term && server.second.voted_for);
    };
    return std::all_of(servers_.begin(), servers_.end(), has_voted);
  }

  void on_event(const Fact& event) override {
    if (event.kind == fact::term_begun) servers_.try_emplace(event.process);
    const auto found = servers_.find(event.process);
    if (found == servers_.end()) return;
    Member& server = found->second;
    if (event.kind == FactKind::message_sent) {
      // It accepts a leader by answering it: a rejection of an earlier term's leader is no reason to.
      const auto election = terms_.find(server.term);
      if (event.operation != op::append_entries_result || election == terms_.end() ||
          election->second.leader != event.peer)
        return;
      server.timer_started = event.at;
      if (std::exchange(server.role, Part::follower) != Part::follower) show_role(event.process);
    } else if (changes_role(event, server)) {
      show_role(event.process);
    } else if (changes_log(event, server)) {
      show_log(event.process);
    }
  }

  bool changes_role(const Fact& event, Member& server) {
    if (event.kind == fact::election_started) {
      has_had_election_ = true;
      server.votes = 1;
      server.standing_in = static_cast<std::int64_t>(event.token);
      return false;
    }
    if (event.kind == fact::term_begun) {
      if (std::exchange(server.term, event.value) != event.value) server.voted_for = {};
      server.role =
          std::exchange(server.standing_in, 0) == event.value && event.value > 0 ? Part::candidate : Part::follower;
    } else if (event.kind == FactKind::vote_granted) {
      server.voted_for = event.peer;
      server.timer_started = event.at;
      terms_[event.value].votes[event.peer].insert(event.process);
      for (const auto& [id, rival] : servers_)
        if (event.peer == event.process && id != event.process && !is_down(id) && rival.role == Part::candidate &&
            rival.term == event.value)
          terms_[event.value].is_contested = true;
      if (servers_.count(event.peer) != 0) show_role(event.peer);
    } else if (event.kind == FactKind::elected) {
      server.role = Part::leader;
      terms_[event.value].leader = event.process;
    } else if (event.kind == fact::leadership_given_up || event.kind == FactKind::restarted) {
      server.role = Part::follower;
      server.timer_started = event.at;
      show_log(event.process);
    } else if (event.kind == FactKind::crashed) {
      show_log(event.process);
    } else {
      return false;
    }
    return true;
  }

  static bool changes_log(const Fact& event, Member& server) {
    const auto index = static_cast<std::size_t>(std::max<std::int64_t>(event.value, 1));
    if (event.kind == fact::entry_appended || event.kind == fact::entries_removed) server.log.resize(index - 1);
    if (event.kind == fact::entry_appended) server.log.push_back(event.extra);
    if (event.kind == fact::entries_committed) server.committed = event.value;
    if (event.kind == FactKind::memory_lost) server = {};
    return event.kind == fact::entry_appended || event.kind == fact::entries_removed ||
           event.kind == fact::entries_committed || event.kind == FactKind::memory_lost;
  }

  void show_role(ProcessId id) const {
    if (!wants_bars()) return;
    if (is_down(id)) return set_bar(id, StateRow::role, {});
    const Member& server = servers_.at(id);
    const std::string role = role_name(server), in_term = fmt::format("{}, term {}", role, server.term);
    StateBar bar{{in_term, fmt::format("term {}", server.term), std::to_string(server.term)}, tone_of(server)};
    if (server.role == Part::leader) bar.wordings.insert(bar.wordings.begin() + 1, role);
    if (server.role == Part::candidate) {
      const std::string votes = counted(votes_of(id, server), "vote");
      bar.wordings = {fmt::format("{}: {}, needs {}", in_term, votes, majority_), in_term + ": " + votes,
                      "candidate: " + votes, votes};
    } else if (server.role == Part::follower && server.voted_for && server.voted_for != id) {
      const std::string vote = "voted " + name(server.voted_for);
      bar.wordings.insert(bar.wordings.begin(), {in_term + ", " + vote, fmt::format("term {}, {}", server.term, vote)});
      bar.wordings.insert(bar.wordings.begin() + 3, vote);
    }
    set_bar(id, StateRow::role, std::move(bar));
  }

  void show_log(ProcessId id) const {
    if (!wants_bars()) return;
    const Member& server = servers_.at(id);
    if (is_down(id) || server.log.empty()) return set_bar(id, StateRow::log, {});
    const auto last = static_cast<std::int64_t>(server.log.size());
    const bool is_committed = server.committed >= last;
    const std::string brief = fmt::format("log {}", last);
    const std::string committed = is_committed ? ", committed" : fmt::format(", committed to {}", server.committed);
    set_bar(id, StateRow::log,
            {{fmt::format("log: {} entr{}{}", last, last == 1 ? "y" : "ies", committed), brief + committed, brief,
              std::to_string(last)},
             is_committed ? StateTone::plain : StateTone::pending});
  }

  /// The last entries, side by side.
  StateTable logs() const {
    constexpr std::size_t entries_shown = 10;
    std::size_t last = 0;
    for (const auto& [id, server] : servers_) last = std::max(last, server.log.size());
    const std::size_t first = last > entries_shown ? last - entries_shown : 0;
    StateTable table{.title = "Logs", .columns = {"index"}, .has_boxes = true};
    for (std::size_t i = first; i < last; ++i) table.columns.push_back(std::to_string(i + 1));
    for (const auto& [id, server] : servers_) {
      std::vector<StateTable::Cell>& row = table.rows.emplace_back(1, StateTable::Cell{name(id)});
      for (std::size_t i = first; i < server.log.size(); ++i)
        row.push_back({std::to_string(server.log[i]),
                       static_cast<std::int64_t>(i) < server.committed ? StateTone::strong : StateTone::pending});
    }
    table.note = "A box has its entry's term, and is filled up to the commit index.";
    return table;
  }

  std::size_t majority_;
  std::map<ProcessId, Member> servers_;
  std::map<std::int64_t, Election> terms_;
  bool has_had_election_ = false;
};

}  // namespace

std::unique_ptr<StateReader> make_state_reader(const Trace& trace, StateReader::Sink* sink) {
  return std::make_unique<RaftReader>(trace, sink);
}

}  // namespace lockstep::raft
