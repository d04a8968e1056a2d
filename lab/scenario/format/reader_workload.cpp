// How many clients a population has or how they arrive, and the sets of locks that acquires draw from.
#include <fmt/format.h>

#include <map>

#include "lab/input/limits.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/reader_parts.hpp"

namespace lockstep::reading {
namespace {

std::optional<Distribution> read_interarrival(ObjectCursor& object, const Reading& reading) {
  std::optional<Distribution> interarrival;
  for (const std::string_view key : {"interarrival", "rate"}) {
    const auto at = object.take(key);
    if (!at) continue;
    if (key == "interarrival")
      interarrival = object.has("count") ? read_distribution(*at, reading) : read_positive_distribution(*at, reading);
    else if (const auto mean = at->is_text() ? parse_rate(at->value().get<std::string>()) : std::nullopt)
      interarrival = Distribution::exponential(*mean);
    else
      at->expected(std::string(a_rate));
    for (const std::string_view other : {"starts", "starts_by", "interarrival"})
      if (other != key && object.has(other)) at->complain("contradicts " + quote(other) + ": use only one of them");
    if (!interarrival || object.has("count")) continue;
    const Duration length = reading.scenario.duration;
    const double arrivals = static_cast<double>(length.count()) /
                            static_cast<double>(std::max<std::int64_t>(interarrival->expected().count(), 1));
    if (arrivals <= limits::arrivals) continue;
    at->expected(fmt::format("at most {:.0f} million arrivals in a run", limits::arrivals / 1e6),
                 fmt::format("about {:.0f} million in {}", arrivals / 1e6, format_duration(length)));
    interarrival.reset();
  }
  return interarrival;
}

/// `is_held`: by the name of each set that was acquired.
void check_draws(const JsonCursor& at, const std::vector<Step>& steps, std::map<std::string, bool>& is_held) {
  for (const Step& step : steps) {
    if (step.one_of.count > 0 && std::exchange(is_held[step.name], true))
      at.expected("a release of " + quote(step.name) + " before another lock of that set is acquired", "two acquires");
    if (step.kind == StepKind::release) is_held.erase(step.name);
    const std::map<std::string, bool> before = is_held;
    check_draws(at, step.body, is_held);
    for (const auto& [name, held] : is_held)
      if (!before.contains(name)) at.expected("a release of " + quote(name) + " in the loop that acquires it", "none");
  }
}

}  // namespace

PopulationSize read_population_size(ObjectCursor& object, const Reading& reading) {
  constexpr std::uint64_t usual_max_clients = 1000;
  PopulationSize size{.interarrival = read_interarrival(object, reading),
                      .is_endless = !object.has("count") && (object.has("rate") || object.has("interarrival"))};
  const auto count = object.take("count"), most = object.take("max_clients");
  if (count)
    size.count = count->natural(1, limits::clients);
  else if (size.is_endless)
    size.count = most ? most->natural(1, limits::clients) : usual_max_clients;
  else
    object.missing("count", R"(the number of clients, or the "rate" at which they arrive)");
  if (most && !size.is_endless) most->complain(R"(is for arrivals without end, which have a "rate" and no "count")");
  return size;
}

void read_acquired_lock(const JsonCursor& at, Step& step, Reading& reading) {
  if (at.is_object()) {
    ObjectCursor object(at, ObjectKind::lock_set);
    const auto name = object.take("name"), count = object.take("count"), zipf = object.take("zipf");
    step.name = name ? name->new_name().value_or("") : "lock";
    step.one_of.count = static_cast<std::uint32_t>(count ? count->natural(1, limits::locks).value_or(1) : 1);
    if (!count) object.missing("count", "the number of locks");
    if (zipf) step.one_of.zipf = zipf->number(0, 10, "an exponent from 0 to 10, such as 0.99").value_or(0);
    object.finish();
  } else {
    step.name = at.new_name().value_or("");
  }
  if (step.name.empty()) return;
  (at.is_object() ? reading.lock_sets : reading.locks).insert(step.name);
  if (reading.lock_sets.contains(step.name) && reading.locks.contains(step.name))
    at.expected("different names for a set of locks and a single lock", quote(step.name) + " for both");
}

void check_drawn_locks(const JsonCursor& at, const std::vector<Step>& steps) {
  std::map<std::string, bool> is_held;
  check_draws(at, steps, is_held);
}

}  // namespace lockstep::reading
