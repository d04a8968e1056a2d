// A Mermaid sequence diagram, no longer than a screen: what matters most, in order of time, and a count of the rest.
//
// Of many lines those are kept without which the story makes no sense. What says the same again is one line with its
// count: a request with its answer, tries that are all refused, and a question to several servers at once.
//
// Mermaid ends a statement at ; and starts an entity with #, and its lexer trips over a lone word "end", so
// labels are written with its own entity codes. Source: mermaid.js.org, "Sequence diagrams".
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "lab/analysis/account/vocabulary.hpp"
#include "lab/analysis/cause/cause.hpp"
#include "lab/analysis/cause/cause_verdict.hpp"
#include "lab/analysis/index/story.hpp"
#include "sim/check/words.hpp"
#include "lab/report/exports/formats.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/wire_operations.hpp"
#include "lab/analysis/index/short_times.hpp"

namespace lockstep {
namespace {

using namespace exports;

bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

std::string mermaid_text(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    switch (c) {
      case '#':
        out += "#35;";
        break;
      case ';':
        out += "#59;";
        break;
      case '"':
        out += "#quot;";
        break;
      case '<':
        out += "#lt;";
        break;
      case '>':
        out += "#gt;";
        break;
      case '&':
        out += "#amp;";
        break;
      case '%':
        out += "#37;";
        break;
      case '\n':
      case '\r':
      case '\t':
        out += ' ';
        break;
      default: {
        const bool is_word_begin = i == 0 || !is_letter(text[i - 1]);
        const bool is_word_end = i + 3 >= text.size() || !is_letter(text[i + 3]);
        if (is_word_begin && is_word_end && (text.substr(i, 3) == "end" || text.substr(i, 3) == "End")) {
          out += c;
          out += "#110;d";
          i += 2;
        } else {
          out += c;
        }
      }
    }
  }
  return out;
}

/// How much the story needs a line; the first kind is left out last.
enum class Need : std::uint8_t { turn, deed, grant, message, detail };

struct Line {
  TrueTime at{};
  std::size_t order = 0;  // of facts at the same time
  Need need = Need::detail;
  ProcessId from{};  // nobody: a note over all participants
  ProcessId to{};    // nobody: a note over `from`
  const char* arrow = "";
  std::string text;        // not escaped
  std::size_t messages = 0;  // that it stands for
  std::size_t times = 1;     // that the same happened
  TrueTime last{};
};

class Diagram {
 public:
  Diagram(const ExportInput& input, const MermaidLimits& limits)
      : input_(input), trace_(input.trace), limits_(limits), story_(input.trace, input.history),
        account_(input.trace, input.history, story_, input.violations, input.bounds) {
    find_choir();
  }

  std::string write() {
    add_requests();
    add_wire_messages();
    add_notes();
    std::stable_sort(lines_.begin(), lines_.end(),
                     [](const Line& a, const Line& b) { return std::tie(a.at, a.order) < std::tie(b.at, b.order); });
    join_repetitions();
    const std::vector<std::string> closing = closing_notes();
    choose_participants();
    // What stands around the lines: title, kind of diagram, question, a stretch that opens and closes, what is left out.
    const std::size_t frame = (input_.title.empty() ? 0 : 3) + 1 + (input_.question.empty() ? 0 : 1) + 2 + 1;
    const std::size_t taken = frame + participants_.size() + closing.size();
    const std::size_t left_out = keep_most_needed(limits_.lines > taken + 5 ? limits_.lines - taken : 5);

    std::string out;
    if (!input_.title.empty()) out += fmt::format("---\ntitle: \"{}\"\n---\n", front_matter(input_.title));
    out += "sequenceDiagram\n";
    for (const ProcessId process : participants_)
      out += fmt::format("  participant p{} as {}\n", process.value,
                         mermaid_text(process == choir_ ? choir_name() : std::string(trace_.name_of(process))));
    if (!input_.question.empty()) out += over_all(input_.question);
    write_lines(out);
    if (left_out > 0)
      out += over_all(left_out == 1 ? "one more message or event is not shown"
                                    : fmt::format("{} more messages and events are not shown", left_out));
    for (const std::string& sentence : closing) out += over_all(sentence);
    return out;
  }

 private:
  static std::string front_matter(std::string_view text) {
    std::string out;
    for (const char c : text) {
      if (c == '"' || c == '\\') out += '\\';
      out += c == '\n' ? ' ' : c;
    }
    return out;
  }

  /// Servers that are asked all at once speak as one.
  void find_choir() {
    is_in_choir_.assign(trace_.processes().size() + 1, false);
    for (const Trip& trip : story_.trips)
      if (trip.round != 0 && !trip.is_reply) is_in_choir_.at(trip.to.value) = true;
    std::set<ProcessId> real_servers;  // their rounds cannot be told
    for (const Trip& trip : story_.trips)
      if (trip.operation == wire::op::lock_request) real_servers.insert(trip.to);
    for (const ProcessId server : real_servers) is_in_choir_.at(server.value) = real_servers.size() > 2;
    for (std::uint32_t id = 1; id < is_in_choir_.size() && !choir_; ++id)
      if (is_in_choir_[id]) choir_ = ProcessId(id);
  }
  std::string choir_name() const {
    std::vector<ProcessId> members;
    for (std::uint32_t id = 1; id < is_in_choir_.size(); ++id)
      if (is_in_choir_[id]) members.push_back(ProcessId(id));
    return fmt::format("{} servers: {}", members.size(), names_of(trace_, members));
  }
  ProcessId speaker(ProcessId process) const { return is_in_choir_.at(process.value) ? choir_ : process; }

  TrueTime middle() const { return input_.violations.empty() ? TrueTime() : input_.violations.front().at; }
  /// How far a line is from what the story is about; causes come first.
  Duration distance(const Line& line) const {
    return line.at <= middle() ? middle() - line.at : 2 * (line.at - middle());
  }

  /// The clients who broke something and those who did most near it, then the servers that they speak with.
  void choose_participants() {
    constexpr std::size_t clients_max = 5, servers_max = 4;
    std::map<ProcessId, std::pair<Need, Duration>> nearest;
    for (const Line& line : lines_)
      for (const ProcessId process : {line.from, line.to}) {
        if (!process || line.need == Need::detail) continue;
        const std::pair<Need, Duration> here{is_guilty(process) ? Need::turn : std::min(line.need, Need::grant),
                                             is_guilty(process) ? Duration(0) : distance(line)};
        const auto [found, is_new] = nearest.try_emplace(process, here);
        if (!is_new) found->second = std::min(found->second, here);
      }
    for (const bool clients : {true, false}) {
      std::vector<ProcessId> chosen;
      for (const auto& [process, near] : nearest)
        if ((trace_.role_of(process) == Role::client) == clients) chosen.push_back(process);
      std::stable_sort(chosen.begin(), chosen.end(),
                       [&](ProcessId a, ProcessId b) { return nearest[a].second < nearest[b].second; });
      chosen.resize(std::min(chosen.size(), clients ? clients_max : servers_max));
      std::sort(chosen.begin(), chosen.end());
      participants_.insert(participants_.end(), chosen.begin(), chosen.end());
    }
  }
  bool is_guilty(ProcessId process) const {
    if (input_.violations.empty()) return false;
    const std::vector<ProcessId>& clients = input_.violations.front().clients;
    return std::find(clients.begin(), clients.end(), process) != clients.end();
  }
  bool is_participant(ProcessId process) const {
    return !process || std::find(participants_.begin(), participants_.end(), process) != participants_.end();
  }

  std::string over_all(std::string_view text) const {
    if (participants_.empty()) return {};
    const std::uint32_t first = participants_.front().value, last = participants_.back().value;
    if (first == last) return fmt::format("  Note over p{}: {}\n", first, mermaid_text(text));
    return fmt::format("  Note over p{},p{}: {}\n", first, last, mermaid_text(text));
  }

  /// What a client asks and what it is answered, in one line where the answer came as usual.
  void add_requests() {
    std::map<std::tuple<AcquisitionId, std::int64_t, Operation>, std::size_t> rounds;  // line of each
    std::vector<std::pair<std::size_t, std::size_t>> votes;                // by line: asked, yes
    for (const Exchange& exchange : story_.exchanges) {
      const Trip& request = story_.trips[exchange.trip];
      const Trip* reply = exchange.reply ? &story_.trips[*exchange.reply] : nullptr;
      const bool is_yes = reply != nullptr && reply->outcome == Outcome::yes && exchange.end == Exchange::End::answered;
      if (request.round != 0) {
        const auto [at, is_new] = rounds.try_emplace({request.acquisition, request.round, request.operation}, lines_.size());
        if (is_new) {
          lines_.push_back(line_of(exchange, Need::message));
          votes.resize(lines_.size());
        }
        ++votes[at->second].first;
        votes[at->second].second += is_yes ? 1 : 0;
        lines_[at->second].messages += reply != nullptr ? 2 : 1;
        continue;
      }
      const bool is_at_store = trace_.role_of(request.to) == Role::store;
      Line line = line_of(exchange, is_at_store ? Need::deed : Need::message);
      if (request.arrivals.empty()) {
        line.arrow = "-x";
        line.text += request.lost ? " (lost)" : " (still in flight)";
        line.need = Need::turn;
      } else if (is_late(request)) {
        line.text += fmt::format(" (in flight for {})", short_length(request.arrivals.front() - request.sent));
        line.need = Need::turn;
      }
      if (reply != nullptr) {
        line.messages = 2;
        const std::string said = reply_label_of(account_, exchange);
        if (!reply->arrivals.empty() && !reply->ignored && !is_late(*reply)) {
          line.text += said.empty() ? "" : ": " + said;
        } else {
          Line answer = line_of(*reply, reply->arrivals.empty() ? "--x" : "-->>", Need::turn);
          answer.text = fmt::format("{}{}", said.empty() ? "reply" : said,
                                    reply->arrivals.empty() ? " (lost)" : reply->ignored ? " (too late)" : " (late)");
          line.messages = 1;
          lines_.push_back(std::move(answer));
        }
      }
      lines_.push_back(std::move(line));
    }
    votes.resize(lines_.size());
    for (const auto& [round, at] : rounds)
      lines_[at].text += fmt::format(": {} of {} succeeded", votes[at].second, votes[at].first);
  }

  /// Of a real run. What a reply says is not known, so only one that is lost or late is told.
  void add_wire_messages() {
    for (const Trip& trip : story_.trips) {
      if (!wire::op::all.has(trip.operation)) continue;
      const bool is_reply = trip.operation == wire::op::lock_reply, is_odd = trip.arrivals.empty() || is_late(trip);
      const char* arrow = trip.arrivals.empty() ? "-x" : is_reply ? "-->>" : "->>";
      if (is_reply && !is_odd) continue;
      Line line = line_of(trip, arrow, is_odd ? Need::turn : Need::message);
      if (!trip.is_reply) line.text = account_.narrator().request(trace_.facts()[trip.sent_fact]);
      if (trip.arrivals.empty()) line.text += trip.lost ? " (lost)" : " (still in flight)";
      if (is_late(trip)) line.text += fmt::format(" (in flight for {})", short_length(trip.arrivals.front() - trip.sent));
      lines_.push_back(std::move(line));
    }
  }

  Line line_of(const Trip& trip, const char* arrow, Need need) const {
    Line line;
    line.at = line.last = trip.arrivals.empty() ? trip.sent : trip.arrivals.front();
    line.order = trace_.facts().size() + trip.sent_fact;  // after what it finds there
    line.need = need;
    line.from = speaker(trip.from);
    line.to = speaker(trip.to);
    line.arrow = arrow;
    line.messages = 1;
    return line;
  }
  Line line_of(const Exchange& exchange, Need need) const {
    const Trip& request = story_.trips[exchange.trip];
    Line line = line_of(request, "->>", need);
    line.text = label_of(account_, exchange);
    if (request.resource && story_.locks.size() > 1) line.text += ' ' + quoted(trace_, request.resource);
    return line;
  }
  static bool is_late(const Trip& trip) { return !trip.arrivals.empty() && trip.arrivals.front() - trip.sent > 1s; }

  /// The arrows tell the requests, so a note has one only if it is a turn.
  void add_notes() {
    using account::EntryKind;
    account::Selection entries;
    for (const account::Entry& entry : account_.entries())
      if (entry.violation == nullptr && !entry.is_access() &&
          (entry.kind == EntryKind::release || !is_routine(account_, entry)))
        entries.push_back(&entry);
    for (const account::Step& step : steps_of(account_, entries, false)) {
      const account::Entry& main = main_entry(step);
      const account::Tone tone = tone_of(account_, step);
      if (main.is_request() && tone != account::Tone::turn) continue;
      const ProcessId process = main.cut != nullptr || main.link_change != nullptr ? ProcessId() : place_of(account_, step);
      const bool is_one_of_many = process && is_in_choir_.at(process.value) && step.parts.front().places.size() == 1;
      Line& line = lines_.emplace_back();
      line.at = line.last = main.at;
      line.order = main.is_request() ? 2 * trace_.facts().size() + main.fact : main.fact;
      line.need = tone != account::Tone::plain                                      ? Need::turn
                  : main.kind == EntryKind::job_begin                               ? Need::deed
                  : main.kind == EntryKind::grant || main.kind == EntryKind::release ? Need::grant
                                                                                    : Need::message;
      line.from = process ? speaker(process) : process;
      line.text = (is_one_of_many ? std::string(trace_.name_of(process)) + ": " : "") + label_of(account_, step);
    }
  }

  /// What a client says again before anything has happened to it is one line with its count.
  void join_repetitions() {
    std::map<ProcessId, std::map<std::pair<ProcessId, std::string>, std::size_t>> said;  // line, by sender, receiver, words
    std::vector<Line> joined;
    for (Line& line : lines_) {
      if (!line.to) {
        said[line.from].clear();
        joined.push_back(std::move(line));
        continue;
      }
      const auto [before, is_new] = said[line.from].try_emplace({line.to, line.text}, joined.size());
      if (is_new) {
        joined.push_back(std::move(line));
        continue;
      }
      Line& first = joined[before->second];
      ++first.times;
      first.messages += line.messages;
      first.last = line.at;
    }
    lines_ = std::move(joined);
  }

  /// Leaves at most `room` lines, and returns how many messages and notes are gone.
  std::size_t keep_most_needed(std::size_t room) {
    std::vector<std::size_t> ranked;
    std::size_t gone = 0;
    const auto weight = [](const Line& line) { return line.to ? std::max<std::size_t>(line.messages, 1) : 1; };
    for (std::size_t i = 0; i < lines_.size(); ++i)
      if (is_participant(lines_[i].from) && is_participant(lines_[i].to) && lines_[i].need != Need::detail)
        ranked.push_back(i);
      else
        gone += weight(lines_[i]);
    // Of a long run what is near to what broke, or to the beginning; of that what is needed most.
    constexpr std::size_t nearby = 2;
    std::stable_sort(ranked.begin(), ranked.end(),
                     [&](std::size_t a, std::size_t b) { return distance(lines_[a]) < distance(lines_[b]); });
    for (std::size_t i = nearby * room; i < ranked.size(); ++i) gone += weight(lines_[ranked[i]]);
    ranked.resize(std::min(ranked.size(), nearby * room));
    std::stable_sort(ranked.begin(), ranked.end(), [&](std::size_t a, std::size_t b) {
      return std::pair(lines_[a].need, distance(lines_[a])) < std::pair(lines_[b].need, distance(lines_[b]));
    });
    for (std::size_t i = room; i < ranked.size(); ++i) gone += weight(lines_[ranked[i]]);
    ranked.resize(std::min(ranked.size(), room));
    std::sort(ranked.begin(), ranked.end());
    std::vector<Line> kept;
    for (const std::size_t i : ranked) kept.push_back(std::move(lines_[i]));
    lines_ = std::move(kept);
    return gone;
  }

  /// What it came to, and the violation to tell first.
  std::vector<std::string> closing_notes() const {
    std::vector<std::string> notes = {
        input_.conclusion.empty() ? conclusion_of(trace_, input_.history, input_.violations) : input_.conclusion};
    if (const std::optional<std::size_t> headline = headline_violation(input_.violations))
      notes.push_back(short_text_of(input_.violations[*headline]));
    return notes;
  }

  /// The first stretch with too many inside is coloured.
  void write_lines(std::string& out) const {
    const auto first = std::find_if(story_.overlaps.begin(), story_.overlaps.end(),
                                    [](const Overlap& overlap) { return !overlap.is_allowed; });
    const auto is_inside = [&](const Line& line) {
      return first != story_.overlaps.end() && first->span.begin <= line.at && line.at <= first->span.end;
    };
    bool is_open = false;
    for (const Line& line : lines_) {
      if (is_inside(line) != is_open) {
        out += is_open ? "  end\n" : "  rect rgb(253, 226, 211)\n";
        is_open = !is_open;
      }
      const char* indent = is_open ? "    " : "  ";
      std::string text = line.text;
      if (line.times > 1)
        text += fmt::format(" ({} times, until {} s)", line.times, tenths(line.last));
      if (line.to) {
        out += fmt::format("{}p{}{}p{}: {}\n", indent, line.from.value, line.arrow, line.to.value, mermaid_text(text));
        continue;
      }
      text = fmt::format("{} s: {}", tenths(line.at), text);
      if (line.from)
        out += fmt::format("{}Note over p{}: {}\n", indent, line.from.value, mermaid_text(text));
      else
        out += (is_open ? "  " : "") + over_all(text);
    }
    if (is_open) out += "  end\n";
  }
  static std::string tenths(TrueTime at) { return seconds((at + 50ms).ns(), 1); }

  const ExportInput& input_;
  const Trace& trace_;
  const MermaidLimits limits_;
  const Story story_;
  const account::Account account_;
  std::vector<bool> is_in_choir_;  // by process
  ProcessId choir_{};              // the first of them stands for all
  std::vector<Line> lines_;
  std::vector<ProcessId> participants_;
};

}  // namespace

std::string export_mermaid(const ExportInput& input, const MermaidLimits& limits) {
  return Diagram(input, limits).write();
}

}  // namespace lockstep
