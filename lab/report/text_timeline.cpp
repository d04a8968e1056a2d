#include "lab/report/text_timeline.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "lab/analysis/cause/cause.hpp"
#include "lab/report/table.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/utf8.hpp"

namespace lockstep {
namespace {

/// A fault lasts from one fact of its process to another. One without an end is a moment.
struct DrawnFault {
  FactKind begins;
  std::optional<FactKind> ends;
  std::string_view words;
};
constexpr auto drawn_faults = std::to_array<DrawnFault>({
    {FactKind::stopped, FactKind::resumed, "paused"},
    {FactKind::suspended, FactKind::resumed, "suspended"},
    {FactKind::crashed, FactKind::restarted, "down"},
    {FactKind::link_cut, FactKind::link_healed, "partition"},
    {FactKind::slow_command_began, FactKind::slow_command_ended, "busy"},
    {FactKind::wall_clock_set, {}, "clock set"},
    {FactKind::memory_lost, {}, "loses data"},
    {FactKind::key_lost, {}, "loses data"},
    {FactKind::key_evicted, {}, "evicts"},
    {FactKind::elected, {}, "elected"},
});

class TextTimeline {
 public:
  explicit TextTimeline(const Run& run) : run_(run) {
    if (const std::optional<std::size_t> worst = headline_violation(run.violations)) worst_ = &run.violations[*worst];
  }

  std::vector<std::string> draw() {
    if (!choose_window()) return {};
    add(holder_rows(), "client");
    add(fault_rows(), "fault row");
    add(violation_rows(), "check");
    std::size_t width = 0;
    for (const Row& row : rows_) width = std::max(width, columns_of(row.label) + 1);
    const Duration digit = window_.length() < 100ms ? 1us : 1ms;
    const auto rounded = [digit](TrueTime at) {
      return words_of(TrueTime((at.since_zero() + digit / 2) / digit * digit));
    };
    const std::string first = rounded(window_.begin), last = rounded(window_.end);
    std::vector<std::string> lines = {padded("", width) + first + padded(last, cells - first.size(), Align::right)};
    for (const Row& row : rows_)
      lines.push_back(padded(row.label, width) + row.marks.substr(0, row.marks.find_last_not_of(' ') + 1));
    lines.push_back(legend());
    if (!left_out_.empty()) lines.push_back(fmt::format("Not drawn: {}.", fmt::join(left_out_, ", ")));
    return lines;
  }

 private:
  static constexpr std::size_t cells = 56, label_max = 21, rows_max = 3, acquisitions_max = 12, writes_max = 6;

  struct Row {
    std::string label;
    std::string marks = std::string(cells, ' ');
    ProcessId client{};  ///< of a row that shows its lock
  };

  static Row& row_in(std::vector<Row>& rows, const std::string& label) {
    const auto found = std::find_if(rows.begin(), rows.end(), [&](const Row& row) { return row.label == label; });
    return found != rows.end() ? *found : rows.emplace_back(Row{label});
  }

  TrueTime end_of(const Acquisition& one) const {
    const Moment end = one.granted ? one.belief_ended : one.left_without_lock ? one.left_without_lock : one.wait_ended;
    return std::min(end.at, run_.trace.end());
  }

  /// The last acquisition of each client of the worst violation, and the holder before them if it has only one.
  bool choose_window() {
    const std::span<const Acquisition> all = run_.history.acquisitions();
    if (worst_ == nullptr) {
      for (const Acquisition& one : all) main_.push_back(&one);
    } else {
      const auto add_last = [&](const auto& fits) {
        const auto found = std::find_if(all.rbegin(), all.rend(), [&](const Acquisition& one) {
          return one.started.at <= worst_->at && fits(one) &&
                 (!worst_->resource || !run_.history.is_lock(worst_->resource) || one.resource == worst_->resource);
        });
        if (found != all.rend()) main_.push_back(&*found);
      };
      for (std::size_t i = 0; i < std::min(worst_->clients.size(), rows_max); ++i)
        add_last([&](const Acquisition& one) { return one.client == worst_->clients[i]; });
      for (const Acquisition& one : all)
        if (worst_->check == Check::deadlock && one.started.at <= worst_->at && worst_->at <= end_of(one) &&
            std::count(worst_->clients.begin(), worst_->clients.end(), one.client) > 0)
          main_.push_back(&one);
      if (main_.size() < 2)
        add_last([&](const Acquisition& one) {
          return one.granted.at <= worst_->at &&
                 (main_.empty() || (one.resource == main_.front()->resource && one.client != main_.front()->client));
        });
    }
    if (main_.empty() || main_.size() > acquisitions_max) return false;
    window_ = {TrueTime::max(), worst_ == nullptr ? TrueTime() : worst_->at + worst_->lasted};
    for (const Acquisition* one : main_)
      window_ = {std::min(window_.begin, one->started.at), std::max(window_.end, end_of(*one))};
    // A fault that has missed the clients explains good news.
    for (const TrueTime begin : run_.fault_begins)
      if (worst_ == nullptr && begin <= run_.trace.end()) window_.end = std::max(window_.end, begin);
    return !window_.is_empty();
  }

  bool is_visible(TrueTime begin, TrueTime end) const { return begin <= window_.end && end >= window_.begin; }

  /// At least one cell, so that nothing is too short to be seen.
  void paint(Row& row, TrueTime begin, TrueTime end, char mark) const {
    const auto cell_of = [this](TrueTime at) {
      const Duration into = std::clamp(at, window_.begin, window_.end) - window_.begin;
      return std::min(cells - 1, static_cast<std::size_t>(into / (window_.length() / std::int64_t{cells} + 1ns)));
    };
    if (!is_visible(begin, end)) return;
    for (std::size_t cell = cell_of(begin); cell <= cell_of(end); ++cell) row.marks[cell] = mark;
  }

  std::vector<Row> holder_rows() {
    std::set<Resource> locks;
    std::set<ProcessId> clients;
    for (const Acquisition* one : main_) {
      locks.insert(one->resource);
      clients.insert(one->client);
    }
    const auto label_of = [&](const Acquisition& one) {
      return std::string(run_.trace.name_of(one.client)) +
             (locks.size() > 1 ? ": " + std::string(run_.trace.name_of(one.resource)) : "");
    };
    std::vector<const Acquisition*> first = main_;
    std::sort(first.begin(), first.end());  // in order of their starts
    std::vector<Row> rows;
    for (const Acquisition* one : first) row_in(rows, label_of(*one));
    std::map<std::string, std::size_t> index;
    for (std::size_t i = 0; i < rows.size(); ++i) index[rows[i].label] = i;
    std::map<ProcessId, std::size_t> writers;
    std::vector<const Acquisition*> shown;
    for (const Acquisition& one : run_.history.acquisitions())
      if (locks.contains(one.resource) && is_visible(one.started.at, end_of(one))) shown.push_back(&one);
    // Holders get their rows before clients that only wait.
    std::stable_partition(shown.begin(), shown.end(),
                          [](const Acquisition* one) { return static_cast<bool>(one->granted); });
    for (const Acquisition* one : shown) {
      const auto [entry, is_new] = index.emplace(label_of(*one), rows.size());
      if (is_new) rows.push_back({entry->first});
      rows[entry->second].client = one->client;
      paint(rows[entry->second], one->started.at, one->wait_ended.at, '.');
    }
    for (const Acquisition* one : shown) {
      if (!one->granted && !one->left_without_lock) continue;
      writers.emplace(one->client, index.at(label_of(*one)));
      Row& own = rows[index.at(label_of(*one))];
      paint(own, one->wait_ended.at, end_of(*one), one->granted ? '=' : '!');
      if (one->granted)
        for (const TimeSpan lapse : run_.history.lapses(*one)) paint(own, lapse.begin, lapse.end, '!');
    }
    std::map<std::size_t, std::vector<const Fact*>> writes;  // by row
    for (const Fact& fact : run_.trace.facts())
      if ((fact.kind == FactKind::store_written || fact.kind == FactKind::store_rejected) &&
          writers.contains(fact.peer) && is_visible(fact.at, fact.at))
        writes[writers.at(fact.peer)].push_back(&fact);
    std::size_t hidden = 0;
    for (const auto& [row, facts] : writes)
      for (const Fact* fact : facts)
        if (facts.size() > writes_max)  // they would cover the lease
          ++hidden;
        else
          paint(rows[row], fact->at, fact->at, fact->kind == FactKind::store_written ? 'W' : 'X');
    if (hidden > 0) left_out_.push_back(fmt::format("{} writes", hidden));
    return rows;
  }

  bool is_drawn(ProcessId process) const {
    return run_.trace.role_of(process) != Role::client ||
           std::any_of(rows_.begin(), rows_.end(), [&](const Row& row) { return row.client == process; });
  }

  std::vector<Row> fault_rows() const {
    std::vector<Row> rows;
    const auto strike = [&](const DrawnFault& fault, const Fact& fact, TrueTime end) {
      if (!is_drawn(fact.process) || !is_visible(fact.at, end)) return;
      if (fault.begins == FactKind::link_cut && !is_drawn(fact.peer)) return;
      const bool is_link = fault.begins == FactKind::link_cut;
      const ProcessId who = is_link && run_.trace.role_of(fact.process) != Role::client ? fact.peer : fact.process;
      const std::string label =
          fmt::format("{} {}", is_link && run_.trace.role_of(who) != Role::client ? "servers" : run_.trace.name_of(who),
                      is_link && fact.value == 1 ? "link stall" : fault.words);
      paint(row_in(rows, label), fact.at, end, fault.ends ? '-' : '*');
    };
    for (const DrawnFault& fault : drawn_faults) {
      std::map<std::pair<ProcessId, ProcessId>, const Fact*> open;
      for (const Fact& fact : run_.trace.facts()) {
        const auto place = std::pair(fact.process, fault.begins == FactKind::link_cut ? fact.peer : ProcessId());
        if (fact.kind == fault.begins && fault.ends) open.emplace(place, &fact);
        if (fact.kind == fault.begins && !fault.ends && fact.at > TrueTime()) strike(fault, fact, fact.at);
        if (fact.kind != fault.ends && (fact.kind != FactKind::crashed || fault.ends != FactKind::resumed)) continue;
        if (const auto begun = open.extract(place)) strike(fault, *begun.mapped(), fact.at);
      }
      for (const auto& entry : open) strike(fault, *entry.second, run_.trace.end());
    }
    return rows;
  }

  std::string title(const Violation& violation) const {
    const auto is_shared = [](const Acquisition* one) { return one->others_max > 0; };
    if (violation.check == Check::mutual_exclusion && std::any_of(main_.begin(), main_.end(), is_shared))
      return "too many holders";
    return std::string(title_of(violation.check));
  }

  /// The worst first, then those that corrupt data.
  std::vector<Row> violation_rows() const {
    std::vector<Row> rows;
    if (worst_ != nullptr) row_in(rows, title(*worst_));
    for (const bool corrupts : {true, false})
      for (const Violation& one : run_.violations) {
        const TrueTime end = one.check == Check::never_ran ? one.at : one.at + one.lasted;
        const bool is_of_others = !one.clients.empty() && std::none_of(one.clients.begin(), one.clients.end(),
                                                                       [this](ProcessId id) { return is_drawn(id); });
        if ((harm_of(std::span(&one, 1)) == Harm::data) == corrupts && is_visible(one.at, end) &&
            (&one == worst_ || !is_of_others))
          paint(row_in(rows, title(one)), one.at, end, '^');
      }
    return rows;
  }

  /// Names that are alike differ at their ends.
  static std::string label_text(const std::string& label) {
    if (columns_of(label) <= label_max) return label;
    return shortened(label, label_max - 12).append(utf8::tail(label, 12));
  }

  void add(std::vector<Row> rows, std::string_view noun) {
    // One more row takes no more room than the line that would count it.
    const std::size_t kept = rows.size() > rows_max + 1 ? rows_max : rows.size();
    if (kept < rows.size()) left_out_.push_back(fmt::format("{} more {}s", rows.size() - kept, noun));
    for (std::size_t i = 0; i < kept; ++i)
      rows_.push_back({label_text(plain(rows[i].label)), rows[i].marks, rows[i].client});
  }

  std::string legend() const {
    constexpr auto meanings = std::to_array<std::string_view>(
        {". waits", "= holds the lock", "! has no valid lease", "W write", "X rejected"});
    std::vector<std::string_view> used;
    for (const std::string_view meaning : meanings)
      if (std::any_of(rows_.begin(), rows_.end(),
                      [&](const Row& row) { return row.marks.find(meaning.front()) != std::string::npos; }))
        used.push_back(meaning);
    return fmt::format("({})", fmt::join(used, "  "));
  }

  const Run& run_;
  const Violation* worst_ = nullptr;
  std::vector<const Acquisition*> main_;
  TimeSpan window_;
  std::vector<Row> rows_;
  std::vector<std::string> left_out_;
};

}  // namespace

std::vector<std::string> text_timeline(const Run& run) { return TextTimeline(run).draw(); }

}  // namespace lockstep
