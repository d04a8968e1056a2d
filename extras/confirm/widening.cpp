#include "extras/confirm/widening.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

#include "extras/confirm/program_events.hpp"
#include "lab/analysis/failure.hpp"
#include "lab/input/units.hpp"
#include "lab/search/shrink/edits.hpp"
#include "sim/check/words.hpp"

namespace lockstep::confirm {
namespace {

constexpr Duration length_margin = 500ms, time_margin = 50ms, order_margin = 20ms;
/// A race with less room than this is lost in the jitter. It gets more when messages take `race_delay`.
constexpr Duration narrow = 5ms, race_delay = 40ms;

struct Quantity {
  std::string name;
  Duration value, margin;
  std::function<void(Scenario&, Duration)> set;
  bool may_be_negative = false;
};

/// Nobody starts before time zero: all else comes later instead.
void set_start(Scenario& scenario, std::size_t client, Duration to) {
  const auto put_off = [by = std::max(-to, 0ns)](Distribution& time) {
    if (time.is_constant()) time = Distribution::constant(time.base() + by);
  };
  for (ClientSpec& other : scenario.clients) put_off(other.starts);
  for (FaultSpec& fault : scenario.faults)
    if (fault.at && *fault.at != Distribution()) put_off(*fault.at);
  scenario.clients[client].starts = Distribution::constant(std::max(to, 0ns));
}

std::vector<Quantity> quantities_of(const Scenario& scenario, bool fails) {
  std::vector<Quantity> all;
  for (std::size_t i = 0; fails && i < scenario.faults.size(); ++i) {
    const FaultSpec& fault = scenario.faults[i];
    const std::string name = scenario.faults.size() == 1 ? "the fault" : fmt::format("fault {}", i + 1);
    const auto add = [&](std::string_view key, const Distribution& value, Duration margin, auto member) {
      if (!value.is_constant()) return;
      all.push_back({fmt::format("\"{}\" of {}", key, name), value.base(), margin,
                     [i, member](Scenario& in, Duration to) { in.faults[i].*member = Distribution::constant(to); }});
    };
    if (fault.at && *fault.at != Distribution()) add("at", *fault.at, time_margin, &FaultSpec::at);
    if (fault.after != Distribution()) add("after", fault.after, time_margin, &FaultSpec::after);
    if (fault.lasts) add("for", *fault.lasts, length_margin, &FaultSpec::lasts);
    if (fault.kind == FaultKind::step_clock)
      all.push_back({"\"by\" of " + name, fault.by, length_margin,
                     [i](Scenario& in, Duration to) { in.faults[i].by = to; }, true});
  }
  for (std::size_t i = scenario.clients.size(); i-- > 0 && !scenario.jobs && scenario.arrivals.empty();)
    if (const ClientSpec& client = scenario.clients[i]; client.starts.is_constant())
      all.push_back({client.name + "'s start", client.starts.base(), fails ? time_margin : order_margin,
                     [i](Scenario& in, Duration to) { set_start(in, i, to); }, true});
  return all;
}

class Widener {
 public:
  explicit Widener(const Scenario& scenario) {
    const Run simulated = run(scenario);
    violated_ = violated_checks(simulated);
    order_ = order_of_grants(simulated.trace);
    fired_ = fired_in(simulated);
  }

  bool fails() const { return violated_.any(); }

  bool keeps_result(const Scenario& scenario) const {
    const Run simulated = run(scenario);
    const std::vector<ProcessId> order = order_of_grants(simulated.trace);
    // In a loop, the later grants follow every delay.
    const auto compared = static_cast<std::ptrdiff_t>(std::min({order.size(), order_.size(), scenario.clients.size()}));
    return violated_checks(simulated) == violated_ && fired_in(simulated) == fired_ &&
           std::equal(order.begin(), order.begin() + compared, order_.begin());
  }

  /// Returns the least room that is left to any quantity.
  Duration center(Scenario& scenario) const {
    Duration least = Duration::max();
    for (std::size_t i = 0; i < quantities_of(scenario, fails()).size(); ++i) {
      const Quantity quantity = quantities_of(scenario, fails())[i];
      const Duration below = room(scenario, quantity, -1), above = room(scenario, quantity, 1);
      const Duration wanted = std::min(quantity.margin, (below + above) / 2);
      Duration value = quantity.value + std::max(wanted - below, 0ns) - std::max(wanted - above, 0ns);
      if (wanted >= narrow && value != quantity.value) value = std::chrono::round<std::chrono::milliseconds>(value);
      if (value != quantity.value) value = std::chrono::round<std::chrono::microseconds>(value);
      Scenario moved = scenario;
      quantity.set(moved, value);
      const bool is_moved =
          value != quantity.value && (value >= 0ns || quantity.may_be_negative) && keeps_result(moved);
      if (is_moved) scenario = std::move(moved);
      least = std::min(least, is_moved ? wanted : std::min(below, above));
    }
    return least;
  }

 private:
  static std::vector<bool> fired_in(const Run& simulated) {
    std::vector<bool> fired;
    for (const TrueTime begin : simulated.fault_begins) fired.push_back(begin != TrueTime::max());
    return fired;
  }

  /// How far it can move in this direction, up to twice its margin. Zero is no edge.
  Duration room(const Scenario& scenario, const Quantity& quantity, int direction) const {
    const auto keeps = [&](Duration by) {
      const Duration value = quantity.value + direction * by;
      Scenario moved = scenario;
      quantity.set(moved, quantity.may_be_negative ? value : std::max(value, std::min<Duration>(quantity.value, 1us)));
      return keeps_result(moved);
    };
    const Duration limit = 2 * quantity.margin;
    Duration good{0}, bad = limit / 256;
    for (; keeps(bad); bad = std::min(2 * bad, bad + limit / 4)) {
      good = bad;
      if (good >= limit) return limit;
    }
    for (int step = 0; step < 6; ++step) (keeps((good + bad) / 2) ? good : bad) = (good + bad) / 2;
    return good;
  }

  CheckSet violated_;
  std::vector<ProcessId> order_;
  std::vector<bool> fired_;
};

/// The same race in slow motion: messages take longer, and so does the part of each length that is a few messages' time
/// from a round number. With a factor of 40, 9.996 s become 9.84 s.
std::optional<Scenario> slowed_down(Scenario scenario) {
  const Duration delay = scenario.network.one_way_delay.expected();
  if (delay <= 0ns || delay * 2 > race_delay) return std::nullopt;
  const std::int64_t factor = race_delay / delay;
  const auto stretched = [=](Duration value) {
    const Duration round = (std::chrono::abs(value) + 25ms) / 50ms * (value < 0ns ? -50ms : 50ms);
    return std::chrono::abs(value - round) < 20 * delay ? round + (value - round) * factor : value;
  };
  scenario.network.one_way_delay = Distribution::constant(delay * factor);
  for (const Quantity& quantity : quantities_of(scenario, true))
    quantity.set(scenario, std::max(stretched(quantity.value), std::min(quantity.value, 0ns)));
  for (ClientSpec& client : scenario.clients)
    for (Step* step : shrinking::all_steps(client.does))
      if (step->duration.is_constant())
        step->duration = Distribution::constant(std::max(stretched(step->duration.base()), 0ns));
  return scenario;
}

}  // namespace

Widened widen(const Scenario& scenario) {
  const Widener widener(scenario);
  Widened widened{scenario, {}};
  Duration room = widener.center(widened.scenario);
  std::optional<Scenario> slow = room < narrow && widener.fails() ? slowed_down(scenario) : std::nullopt;
  if (const Duration more = slow && widener.keeps_result(*slow) ? widener.center(*slow) : 0ns; more > room) {
    room = more;
    widened.scenario = std::move(*slow);
    widened.changes.push_back(fmt::format("the one-way delay from {} to {}, and the steps' odd milliseconds alike",
                                          words_of(scenario.network.one_way_delay.expected()),
                                          words_of(widened.scenario.network.one_way_delay.base())));
  }
  if (room < narrow && widener.fails()) widened.narrow_room = room;
  const std::vector<Quantity> before = quantities_of(scenario, true), after = quantities_of(widened.scenario, true);
  for (const Quantity& old : before)
    for (const Quantity& now : after)
      if (old.name == now.name && old.value != now.value)
        widened.changes.push_back(
            fmt::format("{} from {} to {}", old.name, format_duration(old.value), format_duration(now.value)));
  return widened;
}

}  // namespace lockstep::confirm
