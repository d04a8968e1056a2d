// What befalls processes, links, keys and stores, in sentences.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "lab/analysis/index/wording.hpp"
#include "sim/check/words.hpp"
#include "sim/model/process.hpp"
#include "lab/report/state/process_log.hpp"
#include "lab/report/telling/narration_writer.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"
#include "sim/trace/wire_operations.hpp"
#include "lab/analysis/index/short_times.hpp"

namespace lockstep::picture {

using exports::short_length;

void NarrationWriter::tell_condition(const Condition& condition) {
  const std::string_view who = told_.name(condition.process);
  const std::string length = !condition.lasts ? " for " + short_length(condition.span.length())
                             : told_.goes_on  ? ""
                                              : " until the end of the run";
  const auto held_in = [](const ProcessState& state) -> const ProcessState::Claim* {
    const auto last = std::find_if(state.claims.rbegin(), state.claims.rend(),
                                   [](const auto& claim) { return claim.phase == Phase::inside && !claim.lacks_lock; });
    return last == state.claims.rend() ? nullptr : &*last;
  };
  const ProcessState before = log_->after(condition.process, std::max<std::size_t>(condition.fact, 1) - 1, condition.span.begin);
  const ProcessState::Claim* const inside = held_in(before);
  const std::string where = inside != nullptr ? fmt::format(" while holding \"{}\"", told_.name(inside->lock)) : "";
  switch (condition.kind) {
    case Condition::Trouble::stopped:
      add(condition.span.begin, condition.process, Tone::world,
          fmt::format("{} pauses{}{}; its clocks keep running.", who, length, where),
          fact_of(condition.span.begin, condition.process, FactKind::stopped));
      break;
    case Condition::Trouble::suspended:
      add(condition.span.begin, condition.process, Tone::world,
          fmt::format("{} is suspended{}{}; its monotonic clock stops too.", who, length, where),
          fact_of(condition.span.begin, condition.process, FactKind::suspended));
      break;
    case Condition::Trouble::slowed:
      add(condition.span.begin, condition.process, Tone::world,
          fmt::format("{} slows down by a factor of {}{}.", who, exports::times_words(condition.factor), length));
      return;
    case Condition::Trouble::occupied:
      add(condition.span.begin, condition.process, Tone::world,
          fmt::format("A slow command blocks {}{}.", who, length));
      return;
    case Condition::Trouble::crashed: {
      const std::size_t end = fact_of(condition.span.begin, condition.process, FactKind::crashed);
      const bool is_in_order = static_cast<Ending>(told_.facts()[end].value) == Ending::shutdown;
      add(condition.span.begin, condition.process, Tone::world,
          fmt::format("{} {}{}{}.", who, is_in_order ? "shuts down gracefully" : "crashes", where,
                      condition.lasts && !told_.goes_on ? " and does not restart" : ""),
          end);
      if (!condition.lasts)
        add(condition.span.end, condition.process, condition.lost_memory ? Tone::turn : Tone::world,
            condition.lost_memory ? fmt::format("{} restarts with all its state lost.", who)
                                  : fmt::format("{} restarts with its data.", who),
            fact_of(condition.span.end, condition.process, FactKind::restarted));
      return;
    }
  }
  if (condition.lasts) return;
  const std::size_t resumed = fact_of(condition.span.end, condition.process, FactKind::resumed);
  const ProcessState after = log_->after(condition.process, resumed, condition.span.end);
  if (after.halt != Halt::none) return;  // it crashed instead
  const ProcessState::Claim* const held = held_in(after);
  const Duration over = held != nullptr && held->lease ? -after.left_of(*held->lease, condition.span.end) : Duration(0);
  add(condition.span.end, condition.process, over > Duration(0) ? Tone::turn : Tone::world,
      over > Duration(0) ? fmt::format("{} resumes, unaware of the pause. Its lease expired {} ago.", who, short_length(over))
                         : fmt::format("{} resumes.", who),
      resumed);
}

namespace {

/// Two sides of faulty links, in words.
struct Way {
  const Trace& trace;
  exports::Sides sides;

  /// "A, B and C".
  std::string listed(const std::vector<ProcessId>& side) const {
    std::string text;
    for (std::size_t i = 0; i < side.size(); ++i)
      text += fmt::format("{}{}", i == 0 ? "" : i + 1 == side.size() ? " and " : ", ", trace.name_of(side[i]));
    return text;
  }
  /// "between A and B", "from A to B".
  std::string words() const {
    const std::string left = listed(sides.left), right = listed(sides.right);
    if (!sides.both_ways) return fmt::format("from {} to {}", left, right);
    return sides.left.size() + sides.right.size() == 2 ? fmt::format("between {} and {}", left, right)
                                                       : fmt::format("between {} on one side and {} on the other", left, right);
  }
  std::string is_cut(bool is_first) const {
    if (!sides.both_ways)
      return fmt::format("{} from {} reaches {}", is_first ? "Nothing" : "nothing", listed(sides.left), listed(sides.right));
    // The smaller side is the one that is cut off.
    const bool swaps = sides.right.size() < sides.left.size();
    const std::vector<ProcessId>& few = swaps ? sides.right : sides.left;
    return fmt::format("{} {} partitioned from {}", listed(few), few.size() == 1 ? "is" : "are",
                       listed(swaps ? sides.left : sides.right));
  }
};

std::vector<Way> ways_of(const Trace& trace, const std::vector<exports::Cut::Link>& links) {
  std::vector<Way> ways;
  for (exports::Sides& sides : exports::sides_of(links, 6)) ways.push_back({trace, std::move(sides)});
  return ways;
}

template <class Words>
std::string joined(const std::vector<Way>& ways, const Words& words) {
  std::string text;
  for (std::size_t i = 0; i < ways.size(); ++i)
    text += (i == 0 ? "" : i + 1 == ways.size() ? ", and " : ", ") + words(ways[i]);
  return text;
}

}  // namespace

void NarrationWriter::tell_cut(const exports::Cut& cut) {
  const std::vector<Way> ways = ways_of(told_.trace, cut.links);
  const auto between = [](const Way& way) { return way.words(); };
  const std::string length = cut.lasts ? "" : " for " + short_length(cut.span.length());
  add(cut.span.begin, {}, Tone::world,
      cut.is_held ? fmt::format("Messages {} are stalled{}.", joined(ways, between), length)
                  : joined(ways, [&ways](const Way& way) { return way.is_cut(&way == ways.data()); }) + length + '.');
  if (!cut.lasts && cut.span.length() > 1us)
    add(cut.span.end, {}, Tone::world, fmt::format("Messages flow again {}.", joined(ways, between)));
}

void NarrationWriter::tell_link_change(const exports::LinkChange& change) {
  const std::vector<Way> ways = ways_of(told_.trace, change.links);
  const std::string where = joined(ways, [](const Way& way) { return way.words(); });
  if (is_drop(change)) return void(add(change.span.begin, {}, Tone::world, fmt::format("A packet {} is dropped.", where)));
  std::string what;
  if (change.delay_factor != 1000)
    what = fmt::format("take {} times as long", exports::times_words(change.delay_factor));
  if (change.loss_ppb != 0) {
    const double percent = static_cast<double>(change.loss_ppb) / 1e7;
    what += fmt::format("{}suffer {:.3g} % loss", what.empty() ? "" : ", and ", percent);
  }
  add(change.span.begin, {}, Tone::world,
      fmt::format("Messages {} {}{}.", where, what, change.lasts ? "" : " for " + short_length(change.span.length())));
  if (!change.lasts && change.span.length() > 1us)
    add(change.span.end, {}, Tone::world, fmt::format("Traffic {} is back to normal.", where));
}

void NarrationWriter::tell_keys() {
  // One sentence for the keys of one acquisition that end in the same way within a second of each other.
  std::map<std::pair<std::uint64_t, KeyLease::End>, std::vector<const KeyLease*>> ends;
  for (const KeyLease& key : told_.story.keys)
    if (shows(key.life.end) && is_lock(key.resource) &&
        (key.end == KeyLease::End::expired || key.end == KeyLease::End::deleted ||
         key.end == KeyLease::End::overwritten))
      ends[{key.token, key.end}].push_back(&key);
  for (const auto& [what, keys] : ends) {
    for (std::size_t i = 0; i < keys.size();) {
      std::size_t j = i + 1;
      while (j < keys.size() && keys[j]->resource == keys[i]->resource && keys[j]->life.end - keys[i]->life.end < 1s)
        ++j;
      tell_key_end(std::vector<const KeyLease*>(keys.begin() + static_cast<std::ptrdiff_t>(i),
                                                keys.begin() + static_cast<std::ptrdiff_t>(j)));
      i = j;
    }
  }
}

bool NarrationWriter::is_inside(ProcessId client, Resource lock, TrueTime at) const {
  const ProcessState state = log_->after(client, log_->recording().fact_at(at), at);
  return std::any_of(state.claims.begin(), state.claims.end(),
                     [lock](const auto& claim) { return claim.lock == lock && claim.phase == Phase::inside; });
}

void NarrationWriter::tell_key_end(const std::vector<const KeyLease*>& keys) {
  const KeyLease& first = *keys.front();
  const std::string_view owner = told_.name(first.owner), lock = told_.name(first.resource);
  std::vector<ProcessId> nodes;
  TrueTime last = first.life.end;
  for (const KeyLease* key : keys) {
    nodes.push_back(key->node);
    last = std::max(last, key->life.end);
  }
  const bool inside = is_inside(first.owner, first.resource, first.life.end);
  std::string text;
  if (first.end == KeyLease::End::expired) {
    text = fmt::format("{} {} that {}'s key \"{}\" has expired{}", names_of(told_.trace, nodes),
                       nodes.size() == 1 ? "finds" : "find", owner, lock,
                       inside ? fmt::format("; {} is still in the critical section", owner) : "");
  } else {
    if (first.ended_by == first.owner) return;  // its own release is told already
    const std::string still = inside ? fmt::format(" while {} is still in the critical section", owner) : "";
    if (!first.ended_by) {  // a session that ended, or a server that forgot it
      text = fmt::format("{} {} {}'s key \"{}\"{}", names_of(told_.trace, nodes),
                         nodes.size() == 1 ? "drops" : "drop", owner, lock, still);
    } else if (told_.trace.role_of(first.ended_by) == Role::client) {
      text = fmt::format("{} {} {}'s key \"{}\" on {}{}", told_.name(first.ended_by),
                         first.end == KeyLease::End::deleted ? "deletes" : "overwrites", owner, lock,
                         names_of(told_.trace, nodes), still);
    } else {
      return;  // a replica follows its master
    }
  }
  add(first.life.end, first.node, inside || first.end != KeyLease::End::expired ? Tone::turn : Tone::plain, text + '.');
}

void NarrationWriter::tell_accesses() {
  for (const exports::StoreAccess& access : told_.story.accesses) {
    if (!access.is_write || !shows(access.at)) continue;
    const std::string_view who = told_.name(access.client), what = told_.name(access.resource);
    const std::size_t fact =
        fact_of(access.at, access.store, access.accepted ? FactKind::store_written : FactKind::store_rejected);
    const std::string token = access.fencing_token != 0 ? fmt::format(" with token {}", access.fencing_token) : "";
    if (access.operation == store::op::raise_fence) {
      add(access.at, access.store, access.accepted ? Tone::plain : Tone::good,
          access.accepted ? fmt::format("{} presents fencing token {}: {} now rejects lower tokens.", who,
                                        access.fencing_token, told_.name(access.store))
                          : fmt::format("{} rejects {}'s token {}: it has seen a higher one.", told_.name(access.store),
                                        who, access.fencing_token),
          fact);
    } else if (access.accepted) {
      add(access.at, access.store, Tone::plain,
          fmt::format("{} accepts {}'s write{}: {} = {}.", told_.name(access.store), who, token, what, access.value),
          fact);
    } else {
      add(access.at, access.store, Tone::good,
          fmt::format("{} rejects {}'s write to \"{}\"{}.", told_.name(access.store), who, what, token), fact);
    }
  }
}

void NarrationWriter::tell_losses() {
  // What is lost again and again on the same way is told once, with how often and until when.
  struct Row {
    const exports::Trip* first;
    std::size_t more = 0;
    TrueTime last;
  };
  std::map<std::tuple<ProcessId, ProcessId, bool>, Row> open;
  std::size_t told = 0;
  const auto tell = [&](const Row& row) {
    if (++told > 40) return;
    const exports::Trip& trip = *row.first;
    std::string text = fmt::format("{}'s {} to {} ({}) is lost", told_.name(trip.from),
                                   trip.is_reply ? "reply" : "request", told_.name(trip.to), name_of(trip.operation));
    if (wire::op::all.has(trip.operation))
      text = fmt::format("{}'s {} to {} is lost", told_.name(trip.from), name_of(trip.operation), told_.name(trip.to));
    if (row.more == 1) text += fmt::format(", and so is another one {} later", short_length(row.last - *trip.lost));
    if (row.more > 1)
      text += fmt::format(", and so are {} more in the next {}", row.more, short_length(row.last - *trip.lost));
    add(*trip.lost, trip.from, Tone::world, text + '.', trip.sent_fact);
  };
  constexpr Duration pause = 5s;  // after that it is news again
  std::vector<const exports::Trip*> lost;
  for (const exports::Trip& trip : told_.story.trips)
    if (trip.lost && trip.operation != no_operation && shows(*trip.lost) &&
        (!is_message(trip.operation) || wire::op::all.has(trip.operation)))
      lost.push_back(&trip);
  // A message that is sent again may be lost for good long after a later one.
  std::stable_sort(lost.begin(), lost.end(), [](auto* a, auto* b) { return *a->lost < *b->lost; });
  for (const exports::Trip* one : lost) {
    const exports::Trip& trip = *one;
    const auto [row, is_new] = open.try_emplace({trip.from, trip.to, trip.is_reply}, Row{&trip, 0, *trip.lost});
    if (is_new) continue;
    if (*trip.lost - row->second.last > pause) {
      tell(row->second);
      row->second = {&trip, 0, *trip.lost};
    } else {
      ++row->second.more;
      row->second.last = *trip.lost;
    }
  }
  for (const auto& [way, row] : open) tell(row);
}

void NarrationWriter::tell_violations(const NarrationLimits& limits) {
  std::vector<Violation> shown;
  std::copy_if(told_.violations.begin(), told_.violations.end(), std::back_inserter(shown),
               [this](const Violation& one) { return shows(one.at); });
  if (shown.empty()) return;
  if (shown.size() > limits.sentences) {
    // shorten() keeps only the earliest violations, so the others need no cause. There is one for each pair of holders.
    std::vector<TrueTime> times;
    times.reserve(shown.size());
    for (const Violation& one : shown) times.push_back(one.at);
    std::sort(times.begin(), times.end());
    left_out_ += std::erase_if(shown, [&](const Violation& one) { return one.at > times[limits.sentences]; });
  }
  const std::vector<Cause> causes =
      told_.trace.observed().everything() ? causes_of(told_.trace, told_.story, shown) : std::vector<Cause>(shown.size());
  std::string of_headline;
  if (const Recording* of = told_.recording; of != nullptr && of->told_cause)
    of_headline = lockstep::describe(told_.trace, cause_of(told_.trace, told_.story, of->run.violations[*of->headline]));
  std::set<std::string> stated;  // a consequence does not repeat its cause
  for (std::size_t i = 0; i < shown.size(); ++i) {
    const Violation& violation = shown[i];
    const auto headed = [&](const std::string& text) {
      return fmt::format("{}: {}{}", heading_of(violation.check, causes[i].mechanism), text, text.ends_with('.') ? "" : ".");
    };
    Sentence& sentence = add(violation.at, violation.clients.empty() ? ProcessId() : violation.clients.front(), Tone::danger,
                             headed(violation.text), violation.fact);
    sentence.short_text = headed(short_text_of(violation));
    sentence.cause_begins = sentence.text.size();
    if (causes[i].mechanism == Mechanism::unknown) continue;
    const auto [traced, is_new] = stated.insert(lockstep::describe(told_.trace, causes[i]));
    if (!is_new) continue;
    // Only the headline's faults have been tested. Any other violation gets its events.
    Cause cause = causes[i];
    if (*traced == of_headline)
      cause = *told_.recording->told_cause;
    else if (!of_headline.empty())
      std::erase_if(cause.evidence, [](const Evidence& one) { return one.fault != 0 || one.kind == Evidence::Kind::unfenced_read; });
    sentence.text += fmt::format(" Cause: {}.", lockstep::describe(told_.trace, cause));
    sentence.short_cause = fmt::format(" Cause: {}.", short_text_of(told_.trace, cause));
  }
}

std::string NarrationWriter::heading_of(Check check, Mechanism mechanism) {
  std::string name(check == Check::stuck_lock ? lockstep::title_of(check, mechanism) : name_of(check));
  std::replace(name.begin(), name.end(), '_', ' ');
  if (!name.empty() && name[0] >= 'a') name[0] = static_cast<char>(name[0] - 'a' + 'A');
  return name;
}

}  // namespace lockstep::picture
