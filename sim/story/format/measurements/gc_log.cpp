// Reads the stop-the-world pauses of a HotSpot GC log: unified logging (JDK 9 and later), or the format of JDK 8.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/story/format/limits.hpp"
#include "sim/story/format/measurements/formats.hpp"
#include "sim/story/format/measurements/gc_log_line.hpp"
#include "sim/story/format/scanning.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

constexpr std::string_view stopped_prefix = "Total time for which application threads were stopped:";

/// "[GC (Allocation Failure)", "[GC pause", "[Full GC", but not "[GC concurrent-mark-end" or "[GC Worker Start".
bool begins_jdk8_pause(std::string_view text) {
  if (text.starts_with("[Full GC") || text.starts_with("[Pause ")) return true;
  if (!skip(text, "[GC")) return false;
  take_while(text, blanks);
  return !text.starts_with("Worker") && is_among(take_while(text, letters), {"", "pause", "remark", "cleanup"});
}

/// The time that a log covers. A timestamp far before the previous one begins another run of the JVM.
class CoveredTime {
 public:
  void add(Duration time) {
    if (last_ && time < *last_ && time > *last_ / 2 && time > *last_ - 600s) return;  // threads log out of order
    if (last_ && time > *last_) total_ = std::min(total_ + (time - *last_), limits::any_duration);
    last_ = time;
  }
  Duration total() const { return total_; }

 private:
  std::optional<Duration> last_;
  Duration total_{0};
};

class GcLogReader {
 public:
  void read_line(std::string_view text) {
    ++line_number_;
    const GcLogLine line = split_gc_log_line(text);
    if (line.uptime) by_uptime_.add(*line.uptime);
    if (line.date) by_date_.add(*line.date);
    std::string_view message = line.message;
    if (const std::size_t at = message.find(stopped_prefix); at != message.npos) {
      read_jdk8(message.substr(0, at));
      message.remove_prefix(at);
      add(safepoints_, message.substr(0, message.find(", ")));
    } else if (message.starts_with("Safepoint \"")) {
      message.remove_prefix(std::min(message.find("Total:"), message.size()));
      add(safepoints_, take_until(message, ","));
    } else if (message.starts_with("Allocation Stall (")) {
      add(stalls_, message);
    } else if (skip(message, "GC(")) {
      read_unified(message);
    } else {
      read_jdk8(message);
    }
  }

  Sample finish(Problems& problems) {
    if (open_pause_ != 0) incomplete_.push_back(open_pause_);
    // Safepoint times contain the GC pauses, the time to reach the safepoint, and the pauses that are no GC.
    const bool uses_safepoints = !safepoints_.empty() && safepoints_.size() * 10 >= pauses_.size() * 9 &&
                                 longest(safepoints_) >= longest(pauses_) / 10 * 9;
    Sample sample{.values = std::move(uses_safepoints ? safepoints_ : pauses_)};
    sample.count = sample.values.size();
    if (sample.count == 0) {
      problems.add({"", "at least one pause in the GC log", "none; ZGC logs its pauses only with -Xlog:gc*", ""});
      return {};
    }
    sample.description =
        fmt::format("JVM GC log{}, {}", dialect_, counted(sample.count, uses_safepoints ? "safepoint pause" : "pause"));
    const Duration covered = by_uptime_.total() > 0s ? by_uptime_.total() : by_date_.total();
    if (covered > 0s && sample.count > 1) {
      sample.interval = std::max(covered / static_cast<std::int64_t>(sample.count), Duration(1));
      sample.description +=
          fmt::format(" in {} (one every {})", rounded_duration(covered), rounded_duration(*sample.interval));
    } else {
      sample.notes.emplace_back("The log has too few timestamps or pauses to give a rate.");
    }
    if (!incomplete_.empty())
      sample.notes.push_back("Skipped " + counted_lines(incomplete_, "incomplete record") + ".");
    if (!stalls_.empty()) {
      sample.notes.push_back(fmt::format("Not counted: {} of single threads, up to {}.",
                                         counted(stalls_.size(), "allocation stall"),
                                         rounded_duration(longest(stalls_))));
    }
    return sample;
  }

 private:
  static Duration longest(const std::vector<Duration>& values) {
    return values.empty() ? 0s : *std::max_element(values.begin(), values.end());
  }

  void add(std::vector<Duration>& values, std::string_view text) {
    if (const auto duration = trailing_duration(text)) {
      values.push_back(*duration);
    } else {
      incomplete_.push_back(line_number_);
    }
  }

  /// "7) Pause Young (Normal) 6M->2M(32M) 4.344ms". With -Xlog:gc* a line without a duration announces the pause.
  void read_unified(std::string_view message) {
    dialect_ = " (unified)";
    const std::string_view id = take_while(message, digits);
    take_while(message, ") \tyYO:");  // generational ZGC names the generation
    if (!message.starts_with("Pause ")) return;
    if (message.ends_with("ms")) {
      // Serial and CMS log a full collection inside the young pause that contains it.
      if (id == announced_id_ && pauses_.size() == pauses_before_ + 1) pauses_.pop_back();
      if (id == announced_id_) announced_id_ = {};
      add(pauses_, message);
    } else if (contains(message, "->")) {
      incomplete_.push_back(line_number_);
    } else if (message.starts_with("Pause Young")) {
      announced_id_ = id;
      pauses_before_ = pauses_.size();
    }
  }

  /// A pause is one pair of brackets that ends with its duration. It may span lines and contain timed phases.
  void read_jdk8(std::string_view message) {
    if (message.starts_with("[Pause ") && message.ends_with(", start]")) return;
    for (std::size_t at = message.find_first_of("[]"); at != message.npos; at = message.find_first_of("[]", at + 1)) {
      if (message.substr(at).starts_with("[0x")) continue;  // PrintHeapAtGC ends an address range with ")"
      // With CMSScavengeBeforeRemark, a remark contains one young collection.
      if (open_pause_ != 0 && message.substr(at).starts_with("[YG occupancy")) may_nest_ = true;
      if (begins_jdk8_pause(message.substr(at)) && !std::exchange(may_nest_, false)) {
        if (open_pause_ != 0) incomplete_.push_back(open_pause_);
        open_pause_ = line_number_;
        depth_ = 1;
        dialect_ = " (JDK 8)";
      } else if (open_pause_ != 0) {
        depth_ += message[at] == '[' ? 1 : -1;
        if (depth_ > 0) continue;
        constexpr std::size_t longest_duration = 40;
        add(pauses_, message.substr(0, at).substr(at - std::min(at, longest_duration)));
        open_pause_ = 0;
        may_nest_ = false;
      }
    }
  }

  std::size_t line_number_ = 0;
  std::string_view dialect_;
  std::vector<Duration> pauses_, safepoints_, stalls_;
  std::vector<std::size_t> incomplete_;
  CoveredTime by_uptime_, by_date_;
  std::string_view announced_id_;  // unified: the young pause that has begun
  std::size_t pauses_before_ = 0;
  std::size_t open_pause_ = 0;  // JDK 8: the line of the pause whose bracket is open
  int depth_ = 0;
  bool may_nest_ = false;
};

}  // namespace

bool is_gc_log(std::string_view text) {
  while (!text.empty()) {
    const std::string_view line = take_line(text);
    if (line.starts_with("CommandLine flags: -XX:")) return true;
    if (!contains(line, "GC") && !contains(line, "[") && !contains(line, stopped_prefix)) continue;
    // A row of a table may begin like a record, as in "GC(3) Pause Young,4.3", but has no timestamp or unit.
    const GcLogLine parts = split_gc_log_line(line);
    const std::string_view message = parts.message;
    const bool is_record = parts.uptime || parts.date || message.ends_with("ms") || message.ends_with("secs]");
    if (is_record &&
        (message.starts_with("GC(") || message.starts_with("Safepoint \"") || message.starts_with("Using ") ||
         message.starts_with(stopped_prefix) || begins_jdk8_pause(message)) &&
        !contains(line, "\t")) {
      return true;
    }
  }
  return false;
}

Sample read_gc_log(std::string_view text, Problems& problems) {
  GcLogReader reader;
  while (!text.empty()) reader.read_line(take_line(text));
  return reader.finish(problems);
}

}  // namespace lockstep::measuring
