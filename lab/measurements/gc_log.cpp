// Reads the stop-the-world pauses of a HotSpot GC log: unified logging (JDK 9 and later), or the format of JDK 8.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "lab/input/scanning.hpp"
#include "lab/input/units.hpp"
#include "lab/measurements/formats.hpp"
#include "lab/measurements/gc_log_line.hpp"
#include "lab/measurements/gc_pauses.hpp"
#include "lab/measurements/jvm_stops.hpp"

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

/// By the uptime if the log has it, else by the date.
class GcLogClock {
 public:
  void add(const GcLogLine& line) {
    if (line.uptime) by_uptime_.add(*line.uptime);
    if (line.date) by_date_.add(*line.date);
  }
  Duration covered() const { return by_uptime_.total() > 0s ? by_uptime_.total() : by_date_.total(); }

 private:
  CoveredTime by_uptime_, by_date_;
};

class GcLogReader {
 public:
  void read_line(std::string_view text) {
    ++line_number_;
    const GcLogLine line = split_gc_log_line(text);
    clock_.add(line);
    now_ = line.uptime ? line.uptime : line.date;
    std::string_view message = line.message;
    if (const std::size_t at = message.find(stopped_prefix); at != message.npos) {
      read_jdk8(message.substr(0, at));
      message.remove_prefix(at);
      add_safepoint(line, message.substr(0, message.find(", ")));
    } else if (message.starts_with("Safepoint \"")) {
      message.remove_prefix(std::min(message.find("Total:"), message.size()));
      add_safepoint(line, message.substr(0, message.find(", ")));
    } else if (message.starts_with("Allocation Stall (")) {
      if (const auto stall = duration_of(message)) stalls_.push_back(*stall);
    } else if (skip(message, "GC(")) {
      read_unified(message);
    } else {
      read_jdk8(message);
    }
  }

  Sample finish(Problems& problems) {
    if (open_pause_ != 0) incomplete_.push_back(open_pause_);
    JvmStops::Result found = stops_.take();
    if (found.stops.empty()) {
      problems.add({"", "at least one pause in the GC log", "none; ZGC logs its pauses only with -Xlog:gc*", ""});
      return {};
    }
    const bool has_safepoints = found.without_safepoint < found.stops.size();
    const std::string log = fmt::format("JVM GC log{}", dialect_);
    Sample sample =
        sample_of_pauses({.log = log,
                          .noun = found.without_safepoint == 0 ? "safepoint pause" : "pause",
                          .pauses = std::move(found.stops),
                          .covered = (found.has_separate_safepoint_log ? safepoint_clock_ : clock_).covered(),
                          .incomplete_lines = std::move(incomplete_)},
                         problems);
    if (has_safepoints && found.without_safepoint > 0) {
      sample.notes.push_back(fmt::format("Safepoint times are missing for {} of them.", found.without_safepoint));
    }
    if (found.joined > 0) {
      sample.notes.push_back(
          fmt::format("Joined {} to the pause that ended just before.", counted(found.joined, "full collection")));
    }
    if (!stalls_.empty()) {
      sample.notes.push_back(fmt::format("Not counted: {} of single threads, up to {}.",
                                         counted(stalls_.size(), "allocation stall"),
                                         rounded_duration(*std::max_element(stalls_.begin(), stalls_.end()))));
    }
    return sample;
  }

 private:
  std::optional<Duration> duration_of(std::string_view text) {
    const std::optional<Duration> duration = trailing_duration(text);
    if (!duration) incomplete_.push_back(line_number_);
    return duration;
  }

  void add_safepoint(const GcLogLine& line, std::string_view text) {
    safepoint_clock_.add(line);
    if (const auto length = duration_of(text)) stops_.add_safepoint(*length);
  }

  /// "7) Pause Young (Normal) 6M->2M(32M) 4.344ms". With -Xlog:gc* a line without a duration announces the pause.
  void read_unified(std::string_view message) {
    dialect_ = " (unified)";
    const std::int64_t id = parse_measured(take_while(message, digits), 1ns).value_or(0ns).count();
    take_while(message, ") \tyYO:");  // generational ZGC names the generation
    if (!message.starts_with("Pause ")) return;
    if (!message.ends_with("ms")) {
      if (contains(message, "->")) incomplete_.push_back(line_number_);
      return;
    }
    const std::optional<Duration> length = duration_of(message);
    if (!length) return;
    // Serial and CMS log a full collection inside the young pause that contains it.
    if (message.starts_with("Pause Young") && last_full_id_ == id + 1) stops_.remove_nested(*length);
    const bool is_full = message.starts_with("Pause Full");
    last_full_id_ = is_full ? id : -1;
    stops_.add_collection({*length, now_ ? std::optional(*now_ - *length) : std::nullopt, is_full});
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
        open_collection_ = {.start = now_, .is_full = message.substr(at).starts_with("[Full GC")};
        depth_ = 1;
        dialect_ = " (JDK 8)";
      } else if (open_pause_ != 0) {
        depth_ += message[at] == '[' ? 1 : -1;
        if (depth_ > 0) continue;
        constexpr std::size_t longest_duration = 40;
        if (const auto length = duration_of(message.substr(0, at).substr(at - std::min(at, longest_duration)))) {
          open_collection_.length = *length;
          stops_.add_collection(open_collection_);
        }
        open_pause_ = 0;
        may_nest_ = false;
      }
    }
  }

  std::size_t line_number_ = 0;
  std::string_view dialect_;
  std::optional<Duration> now_;
  JvmStops stops_;
  std::vector<Duration> stalls_;
  std::vector<std::size_t> incomplete_;
  GcLogClock clock_, safepoint_clock_;
  std::int64_t last_full_id_ = -1;  // unified: of the last pause, if it was a full collection
  std::size_t open_pause_ = 0;      // JDK 8: the line of the pause whose bracket is open
  JvmCollection open_collection_;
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
