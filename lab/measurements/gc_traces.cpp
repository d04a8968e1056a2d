#include "lab/measurements/gc_traces.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "lab/input/limits.hpp"
#include "lab/input/scanning.hpp"
#include "lab/input/units.hpp"
#include "lab/measurements/gc_pauses.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

std::optional<Duration> take_decimal(std::string_view& text, Duration unit) {
  take_while(text, blanks);
  return parse_measured(take_while(text, "0123456789."), unit);
}

/// The milliseconds that follow the first `label`.
std::optional<Duration> milliseconds_after(std::string_view text, std::string_view label) {
  const std::size_t at = text.find(label);
  if (at == text.npos) return std::nullopt;
  text.remove_prefix(at + label.size());
  return take_decimal(text, 1ms);
}

struct GoCycle {
  Duration uptime;
  std::string_view phases;
};

/// "gc 7 @0.050s 1%: 0.020+2.0+0.030 ms clock, ...".
std::optional<GoCycle> go_cycle_in(std::string_view line) {
  for (std::size_t at = line.find("gc "); at != line.npos; at = line.find("gc ", at + 1)) {
    std::string_view rest = line.substr(at + 3);
    if (take_while(rest, digits).empty() || !skip(rest, " @")) continue;
    const std::optional<Duration> uptime = take_decimal(rest, 1s);
    if (!uptime || !skip(rest, "s ")) continue;
    take_until(rest, ":");
    take_while(rest, ": ");
    const std::string_view phases = take_while(rest, "0123456789.+");
    return GoCycle{*uptime, rest.starts_with(" ms clock") ? phases : ""};
  }
  return std::nullopt;
}

struct NodeCollection {
  std::string_view isolate;
  Duration uptime;
  std::string_view message;
};

/// "[9958:0x399d65f0]   51 ms: Scavenge 5.0 (5.1) -> 4.9 (6.1) MB, 8.12 / 0.00 ms ...", or with --trace-gc-nvp
/// "[9958:0x399d65f0]   51 ms: pause=8.1 ...".
std::optional<NodeCollection> node_collection_in(std::string_view line) {
  if (!contains(line, " ms: ")) return std::nullopt;
  for (std::size_t at = line.find('['); at != line.npos; at = line.find('[', at + 1)) {
    std::string_view rest = line.substr(at + 1);
    const std::string_view isolate = take_while(rest, "0123456789abcdefABCDEFx:");
    if (isolate.empty() || !skip(rest, "]")) continue;
    const std::optional<Duration> uptime = take_decimal(rest, 1ms);
    if (!uptime || !skip(rest, " ms: ")) continue;
    for (const std::string_view kind : {"Scavenge", "Mark-", "Minor Mark-", "Shared Mark-", "pause="}) {
      if (rest.starts_with(kind)) return NodeCollection{isolate, *uptime, rest};
    }
  }
  return std::nullopt;
}

std::optional<Duration> pause_of(const NodeCollection& collection) {
  std::string_view rest = collection.message;
  if (skip(rest, "pause=")) return take_decimal(rest, 1ms);
  // Newer versions give several sizes before the time.
  for (std::size_t at = rest.find(" MB, "); at != rest.npos; at = rest.find(" MB, ")) {
    rest.remove_prefix(at + 5);
    const std::optional<Duration> pause = take_decimal(rest, 1ms);
    if (pause && (rest.starts_with(" / ") || rest.starts_with(" ms"))) return pause;
  }
  return std::nullopt;
}

}  // namespace

bool is_go_trace(std::string_view text) {
  while (!text.empty()) {
    if (go_cycle_in(take_line(text))) return true;
  }
  return false;
}

Sample read_go_trace(std::string_view text, Problems& problems) {
  LoggedPauses logged{.log = "Go GC trace"};
  CoveredTime covered;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::optional<GoCycle> cycle = go_cycle_in(take_line(text));
    if (!cycle) continue;
    covered.add(cycle->uptime);
    // Sweep termination and mark termination stop the world. The program runs during the marking between them.
    const std::string_view phases = cycle->phases;
    const auto first = parse_measured(phases.substr(0, phases.find('+')), 1ms);
    const auto last = parse_measured(phases.substr(phases.rfind('+') + 1), 1ms);
    if (first && last && std::count(phases.begin(), phases.end(), '+') >= 2) {
      logged.pauses.insert(logged.pauses.end(), {*first, *last});
    } else {
      logged.incomplete_lines.push_back(number);
    }
  }
  logged.covered = covered.total();
  Sample sample = sample_of_pauses(std::move(logged), problems);
  sample.notes.emplace_back("Each cycle has two pauses; concurrent marking and assists are not counted.");
  return sample;
}

bool is_node_trace(std::string_view text) {
  while (!text.empty()) {
    if (node_collection_in(take_line(text))) return true;
  }
  return false;
}

Sample read_node_trace(std::string_view text, Problems& problems) {
  LoggedPauses logged{.log = "Node.js GC trace"};
  struct Isolate {
    CoveredTime covered;
    std::vector<std::pair<Duration, std::string_view>> latest;
  };
  constexpr std::size_t repeated_at_most = 8;
  std::map<std::string_view, Isolate> isolates;
  std::size_t steps = 0;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::optional<NodeCollection> collection = node_collection_in(take_line(text));
    if (!collection) continue;
    Isolate& isolate = isolates[collection->isolate];
    // A process that runs out of memory prints its last records again.
    const std::pair record(collection->uptime, collection->message.substr(0, collection->message.find(" MB")));
    if (std::find(isolate.latest.begin(), isolate.latest.end(), record) != isolate.latest.end()) continue;
    if (isolate.latest.size() == repeated_at_most) isolate.latest.erase(isolate.latest.begin());
    isolate.latest.push_back(record);
    isolate.covered.add(collection->uptime);
    if (const std::optional<Duration> pause = pause_of(*collection)) {
      logged.pauses.push_back(*pause);
    } else {
      logged.incomplete_lines.push_back(number);
    }
    // Incremental marking stops JavaScript too, in steps. Only the longest has its own figure.
    if (const auto step = milliseconds_after(collection->message, "biggest step "); step && *step > 0s) {
      logged.pauses.push_back(*step);
      ++steps;
    }
  }
  for (const auto& entry : isolates) {
    logged.covered = std::min(logged.covered + entry.second.covered.total(), limits::any_duration);
  }
  Sample sample = sample_of_pauses(std::move(logged), problems);
  if (steps > 0) {
    sample.notes.push_back(fmt::format("They include the longest step of {}.", counted(steps, "incremental marking")));
  }
  if (isolates.size() > 1) {
    sample.notes.push_back(fmt::format("The times of {} processes or worker threads are added.", isolates.size()));
  }
  sample.notes.emplace_back("Code that blocks the event loop delays a renewal too, and is not in this log.");
  return sample;
}

}  // namespace lockstep::measuring
