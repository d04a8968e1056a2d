#include "tests/viz/oracle/reasons.hpp"

#include <algorithm>
#include <map>
#include <regex>

namespace lockstep::oracle {
namespace {

using stage::VoteMark;

/// "9.5 s", "12:03" or "1:12:03", and its last digit's unit.
std::pair<Duration, Duration> reading_of(const std::string& text) {
  if (text.ends_with(" s")) return {std::llround(std::stod(text) * 10) * 100ms, 100ms};
  Duration reading{0};
  for (std::size_t at = 0; at != std::string::npos; at = text.find(':', at + 1))
    reading = reading * 60 + std::abs(std::stoll(text.substr(at == 0 ? 0 : at + 1))) * 1s;
  return {text.starts_with('-') ? -reading : reading, 1s};
}

class BoxReader {
 public:
  BoxReader(ProcessId process, const Trace& trace, const Truth& truth)
      : process_(process), trace_(trace), truth_(truth), own_(truth[process.value]) {}

  void read_clock(const stage::BoxState& shown, Duration since_start) {
    if (shown.clock.empty()) return;
    const auto [reading, unit] = reading_of(shown.clock);
    const Duration cut_off = std::chrono::abs(since_start) - std::chrono::abs(reading);
    out.push_back({"clock reading", std::chrono::abs(since_start - reading) <= unit + 1us && cut_off >= -1us});
    const double turns = std::chrono::duration<double>(since_start) / 1min - static_cast<double>(shown.clock_hand);
    out.push_back({"clock hand", std::abs(turns - std::round(turns)) < 1e-3});
  }

  void read_votes(const stage::Votes& votes, TrueTime now) {
    if (votes.marks.empty()) return;
    const auto& requests = votes.tally.front().starts_with("renewal") ? own_.renewals : own_.attempts;
    for (const VoteMark& mark : votes.marks) {
      if (mark.kind == VoteMark::Kind::unasked) continue;
      const auto request = requests.find(mark.node);
      out.push_back({"vote of an asked node", request != requests.end() && mark.name == trace_.name_of(mark.node)});
      if (request == requests.end()) continue;
      const std::optional<Reply>& reply = request->second.reply;
      if (mark.kind == VoteMark::Kind::yes) out.push_back({"vote yes", reply && reply->yes()});
      if (mark.kind == VoteMark::Kind::no) out.push_back({"vote no", reply && !reply->yes()});
      if (mark.kind == VoteMark::Kind::awaited) out.push_back({"vote awaited", !reply});
      if (mark.kind == VoteMark::Kind::unread) out.push_back({"vote unread", reply && own_.is_paused});
    }
    const auto yes = static_cast<std::size_t>(std::ranges::count(votes.marks, VoteMark::Kind::yes, &VoteMark::kind));
    out.push_back({"tally", votes.tally.back() == std::to_string(yes) + " of " + std::to_string(votes.marks.size())});
    if (votes.outcome.text.empty() || votes.outcome.text.front().ends_with("unread")) return;
    // A reply that came in time is missing from no count: the lock's own code has the same.
    const auto has_counted = [&](const LockDecision& one) {
      return one.client == process_ && one.at <= now && one.voters > 1;
    };
    if (const auto last = std::ranges::find_last_if(trace_.decisions(), has_counted); !last.empty())
      out.push_back({"tally of a decision", std::ranges::any_of(trace_.decisions(), [&](const LockDecision& one) {
                       return has_counted(one) && one.at == last.front().at && one.votes == yes &&
                              votes.tally.front().ends_with("needs " + std::to_string(one.needed));
                     })});
  }

  void read_note(const std::string& text) {
    static const std::regex source(R"(token (\d+) from (.+)'s counter)"), given(R"(counter gave token (\d+))"),
        comparison("(.+): token (\\d+) (<|\u2265) (\\d+), (accepted|rejected)"),
        condition("(changed|unchanged) since (.+)'s read: (accepted|rejected)");
    std::smatch m;
    if (std::regex_match(text, m, source))
      out.push_back({"source of a token", std::ranges::contains(own_.holds, std::stoull(m[1]), &TrueHold::token) &&
                                              of(m[2]).counters.contains(std::stoll(m[1]))});
    if (std::regex_match(text, m, given))
      out.push_back({"token of a counter", own_.counters.contains(std::stoll(m[1]))});
    if (std::regex_match(text, m, comparison)) {
      const std::uint64_t token = std::stoull(m[2]), highest = std::stoull(m[4]);
      const bool is_accepted = m[5] == "accepted";
      out.push_back(
          {"comparison of tokens", is_accepted == (token >= highest) && is_accepted == (m[3] != "<") &&
                                       own_.last_write == TrueWrite{id_of(m[1]), token, highest, is_accepted}});
    }
    if (std::regex_match(text, m, condition))
      out.push_back({"conditional write", own_.last_write.client == id_of(m[2]) &&
                                              own_.last_write.is_accepted == (m[1] == "unchanged") &&
                                              own_.last_write.is_accepted == (m[3] == "accepted")});
    if (text != "voted for both") return;
    std::map<Resource, int> granted;  // holders, by lock
    for (const TrueProcess& one : truth_)
      if (!one.holds.empty() && has_granted(one, process_)) ++granted[one.holds.back().lock];
    out.push_back({"vote for both", std::ranges::any_of(granted, [](const auto& lock) { return lock.second == 2; })});
  }

  std::vector<Statement> out;

 private:
  static bool has_granted(const TrueProcess& client, ProcessId node) {
    const auto request = client.at_grant.find(node);
    return request != client.at_grant.end() && request->second.reply && request->second.reply->yes();
  }
  ProcessId id_of(const std::string& name) const {
    for (std::uint32_t id = 1; id < truth_.size(); ++id)
      if (trace_.name_of(ProcessId(id)) == name) return ProcessId(id);
    return {};
  }
  const TrueProcess& of(const std::string& name) const { return truth_[id_of(name).value]; }

  ProcessId process_;
  const Trace& trace_;
  const Truth& truth_;
  const TrueProcess& own_;
};

}  // namespace

std::vector<Statement> reasons_in(const stage::BoxState& shown, ProcessId process, Duration since_start,
                                  const Trace& trace, TrueTime now, const Truth& truth) {
  BoxReader reader(process, trace, truth);
  reader.read_clock(shown, since_start);
  reader.read_votes(shown.votes, now);
  for (const stage::Note& note : shown.notes)
    if (!note.text.empty()) reader.read_note(note.text.front());
  return std::move(reader.out);
}

}  // namespace lockstep::oracle
