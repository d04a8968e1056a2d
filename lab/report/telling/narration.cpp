#include <fmt/format.h>

#include <algorithm>

#include "lab/analysis/index/wording.hpp"
#include "sim/check/words.hpp"
#include "lab/report/state/process_log.hpp"
#include "lab/report/telling/application_narration.hpp"
#include "lab/report/telling/narration_writer.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::picture {

using exports::short_length;

namespace {

std::string speed_words(std::int64_t ppb) {
  const std::string rate = exports::rate_words(ppb);
  if (ppb == 0) return "runs at the true rate";
  if (rate.front() == '+') return fmt::format("runs {} fast", rate.substr(1));
  if (rate.front() == '-') return fmt::format("runs {} slow", rate.substr(1));
  return rate;
}

/// Why a client does not know what its release did.
std::string missing_words(const Replies& replies) {
  if (replies.received == 0) return "gets no reply";
  if (replies.received < replies.asked)
    return fmt::format("gets a reply from only {} of {} nodes", replies.received, replies.asked);
  return replies.errors > 0 ? "gets an error" : "gets no confirmation";
}

}  // namespace

NarrationWriter::NarrationWriter(const Told& told) : told_(told), log_(told.log) {
  if (log_ != nullptr) return;
  if (told.recording == nullptr) {
    Run run;
    run.trace = told.trace;
    run.history = History(run.trace);
    own_recording_ = std::make_shared<const Recording>(Scenario(), std::move(run));
  }
  own_log_ = std::make_shared<const ProcessLog>(told.recording != nullptr ? *told.recording : *own_recording_);
  log_ = own_log_.get();
}

Narration NarrationWriter::tell(const NarrationLimits& limits) {
  choose_window(limits);
  for (const Hold& hold : holds_) tell_hold(hold);
  tell_strange_releases();
  for (const Condition& condition : told_.story.conditions) {
    if (shows(condition.span.begin)) tell_condition(condition);
  }
  for (const exports::Cut& cut : told_.story.cuts) tell_cut(cut);
  for (const exports::LinkChange& change : told_.story.link_changes) tell_link_change(change);
  for (const exports::ClockStep& step : told_.story.clock_steps)
    add(step.at, step.process, Tone::world,
        fmt::format("The {} clock of {} jumps {} by {}.", exports::name_of(step.clock), told_.name(step.process),
                    step.by < Duration(0) ? "back" : "forward",
                    short_length(step.by < Duration(0) ? -step.by : step.by)));
  for (const exports::ClockRate& rate : told_.story.clock_rates)
    add(rate.at, rate.process, Tone::world,
        fmt::format("The {} clock of {} {} from now on.", exports::name_of(rate.clock), told_.name(rate.process),
                    speed_words(rate.ppb)));
  for (const exports::ClockOffset& offset : told_.story.clock_offsets)
    add(offset.at, offset.process, Tone::world,
        fmt::format("The wall clock of {} is {} {} from the start.", told_.name(offset.process),
                    short_length(offset.by < Duration(0) ? -offset.by : offset.by),
                    offset.by < Duration(0) ? "behind" : "ahead"));
  tell_keys();
  tell_accesses();
  tell_groups();
  tell_losses();
  tell_violations(limits);
  return shorten(limits);
}

void NarrationWriter::choose_window(const NarrationLimits& limits) {
  const auto& all = told_.story.holds;
  holds_ = all;
  if (all.size() <= 4 * limits.sentences) return;
  const TrueTime centre = told_.violations.empty() ? TrueTime() : told_.violations.front().at;
  const auto middle = static_cast<std::size_t>(
      std::lower_bound(all.begin(), all.end(), centre, [](const Hold& hold, TrueTime at) { return hold.asked < at; }) -
      all.begin());
  const std::size_t first = middle > limits.sentences ? middle - limits.sentences : 0;
  const std::size_t count = std::min(2 * limits.sentences, all.size() - first);
  holds_ = std::span(all).subspan(first, count);
  left_out_ = all.size() - count;
  begin_ = first == 0 ? TrueTime() : holds_.front().asked;
  end_ = holds_.back().asked;
}

Sentence& NarrationWriter::add(TrueTime at, ProcessId who, Tone tone, std::string text, std::size_t fact) {
  Sentence sentence;
  sentence.at = at;
  sentence.who = who;
  sentence.tone = tone;
  sentence.text = std::move(text);
  sentence.fact = fact != SIZE_MAX ? fact : fact_at(at, who);
  sentence.facts = {sentence.fact};
  sentences_.push_back(std::move(sentence));
  return sentences_.back();
}

std::size_t NarrationWriter::fact_at(TrueTime at, ProcessId who) const {
  const auto facts = told_.facts();
  const auto first =
      std::lower_bound(facts.begin(), facts.end(), at, [](const Fact& fact, TrueTime time) { return fact.at < time; });
  for (auto fact = first; fact != facts.end() && fact->at == at; ++fact)
    if (!who || fact->process == who) return static_cast<std::size_t>(fact - facts.begin());
  if (first != facts.end() && first->at == at) return static_cast<std::size_t>(first - facts.begin());
  return first == facts.begin() ? 0 : static_cast<std::size_t>(first - facts.begin()) - 1;
}

std::size_t NarrationWriter::fact_of(TrueTime at, ProcessId who, FactKind kind) const {
  const std::size_t fact = told_.find_fact(at, who, kind);
  return fact != SIZE_MAX ? fact : fact_at(at, who);
}

std::vector<ProcessId> NarrationWriter::others_inside(const Hold& hold, TrueTime at) const {
  std::vector<ProcessId> others;
  for (const Hold& other : holds_) {
    if (other.asked > at) break;
    if (&other != &hold && other.resource == hold.resource && other.granted && *other.granted <= at &&
        other.believed_until > at && other.client != hold.client)
      others.push_back(other.client);
  }
  return others;
}

void NarrationWriter::tell_hold(const Hold& hold) {
  const std::string_view who = told_.name(hold.client);
  const std::string lock = quoted(told_.trace, hold.resource);
  const std::size_t asked = fact_of(hold.asked, hold.client, FactKind::acquire_started);
  add(hold.asked, hold.client, Tone::plain, fmt::format("{} tries to acquire {}.", who, lock), asked);
  if (hold.refused) {
    const std::size_t fact = fact_of(*hold.refused, hold.client, FactKind::refused);
    add(*hold.refused, hold.client, Tone::plain,
        fmt::format("{} fails to acquire {} and gives up after {}.", who, lock, short_length(*hold.refused - hold.asked)),
        fact);
  }
  if (!hold.granted) return;
  tell_grant(hold);
  if (hold.lapses.empty() && hold.end == Hold::End::released && !hold.release) return;
  for (const TimeSpan& lapse : hold.lapses) {
    if (lapse.is_empty() || lapse.begin <= *hold.granted) continue;  // over from the beginning: the grant says so
    if (!told_.trace.observed().leases() && std::count(hold.not_extended.begin(), hold.not_extended.end(), lapse.begin) > 0)
      continue;  // the library's loss signal, which is told below; when the lease expired is not known
    const bool notices = hold.end == Hold::End::abandoned && lapse.end == hold.believed_until;
    const Halt halt = log_->after(hold.client, log_->recording().fact_at(lapse.begin), lapse.begin).halt;
    add(lapse.begin, hold.client, Tone::turn,
        fmt::format("{}'s lease expires on its own clock while {} is still in the critical section{}.", who, who,
                    halt != Halt::none ? ", unable to run" : notices ? "" : ", unaware"));
  }
  for (const TrueTime at : hold.extended)
    add(at, hold.client, Tone::plain, fmt::format("{} renews its lease on {}.", who, lock),
        fact_of(at, hold.client, FactKind::extended));
  const bool has_lease = told_.facts()[hold.grant_fact].value != never_ends || !hold.extended.empty();
  for (const TrueTime at : hold.not_extended)
    add(at, hold.client, Tone::turn,
        has_lease ? fmt::format("{} fails to renew its lease on {}.", who, lock)
                  : fmt::format("{} can no longer rely on its lock on {}.", who, lock),
        fact_of(at, hold.client, FactKind::extension_failed));
  tell_end(hold);
}

void NarrationWriter::tell_strange_releases() {
  constexpr std::size_t few = 10;  // in a crowd that does it all the time they say nothing new
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < told_.facts().size() && found.size() <= few; ++i)
    if (told_.facts()[i].kind == FactKind::released && !told_.facts()[i].acquisition) found.push_back(i);
  if (found.size() > few) return;
  for (const std::size_t i : found) {
    const Fact& fact = told_.facts()[i];
    add(fact.at, fact.process, Tone::plain,
        fmt::format("{} releases {} without holding it{}.", told_.name(fact.process),
                    quoted(told_.trace, fact.resource),
                    fact.outcome == Outcome::no ? ", to no effect" : ""),
        i);
  }
}

void NarrationWriter::tell_grant(const Hold& hold) {
  const std::string_view who = told_.name(hold.client);
  const std::string lock = quoted(told_.trace, hold.resource);
  const Fact& fact = told_.facts()[hold.grant_fact];
  std::string text = fmt::format("{} acquires {}", who, lock);
  // Where the servers agree among themselves, any of them may be asked.
  if (const Replies replies = log_->replies_to(hold.acquisition, Phase::asking);
      replies.positive > 1 && log_->service().expiry != RecordExpiry::by_leader)
    text += fmt::format(" on {} of {} nodes", replies.positive, replies.asked);
  if (*hold.granted - hold.asked >= 1ms) text += fmt::format(" after {}", short_length(*hold.granted - hold.asked));
  if (fact.value == never_ends) {
    text += told_.trace.observed().leases() ? ", with no expiry" : ", with no known expiry";
  } else {
    const Duration left = Duration(fact.value) - log_->after(hold.client, hold.grant_fact, fact.at).read_clock(fact.clock, fact.at);
    text += left > Duration(0) ? fmt::format(", valid for {} on its {} clock", short_length(left),
                                             exports::name_of(fact.clock))
                               : fmt::format(", although the lease expired {} ago on its {} clock", short_length(-left),
                                             exports::name_of(fact.clock));
  }
  if (fact.extra != 0) text += fmt::format(", with fencing token {}", fact.extra);
  const std::vector<ProcessId> others = others_inside(hold, *hold.granted);
  const std::vector<exports::Overlap>& overlaps = told_.story.overlaps;
  const bool may_share =
      hold.others_max > 0 && std::any_of(overlaps.begin(), overlaps.end(), [&](const exports::Overlap& overlap) {
        return overlap.is_allowed && overlap.resource == hold.resource && overlap.span.begin <= *hold.granted &&
               *hold.granted < overlap.span.end;
      });
  if (may_share)
    text += fmt::format("; it shares {} with {}", lock, names_of(told_.trace, others));
  else if (!others.empty())
    text += fmt::format("; {} still {} the lock", names_of(told_.trace, others),
                        others.size() == 1 ? "believes it holds" : "believe they hold");
  add(*hold.granted, hold.client, others.empty() || may_share ? Tone::plain : Tone::turn, text + '.', hold.grant_fact);
}

void NarrationWriter::tell_end(const Hold& hold) {
  const std::string_view who = told_.name(hold.client);
  const std::string lock = quoted(told_.trace, hold.resource);
  switch (hold.end) {
    case Hold::End::abandoned:
      add(hold.believed_until, hold.client, Tone::good,
          fmt::format("{} can no longer rely on {} and abandons its work.", who, lock),
          fact_of(hold.believed_until, hold.client, FactKind::lease_abandoned));
      break;
    case Hold::End::released: {
      const std::size_t fact = fact_of(hold.believed_until, hold.client, FactKind::release_started);
      if (!hold.release || *hold.release == Outcome::yes) {
        const Duration stay = hold.belief().length();
        add(hold.believed_until, hold.client, Tone::plain,
            stay == Duration(0)
                ? fmt::format("{} releases {} immediately.", who, lock)
                : fmt::format("{} releases {} after holding it for {}.", who, lock, short_length(stay)),
            fact);
      } else {
        const std::string missing =
            told_.trace.observed().requests ? missing_words(log_->replies_to(hold.acquisition, Phase::releasing)) : "gets an error or no reply";
        add(hold.believed_until, hold.client, Tone::turn,
            fmt::format("{} tries to release {} after {}, but {}.", who, lock,
                        short_length(hold.belief().length()),
                        *hold.release == Outcome::no ? "no longer owns the lock" : missing + ", so the outcome is unknown"),
            fact);
      }
      break;
    }
    case Hold::End::crashed:
    case Hold::End::still_inside:
      break;
  }
}

Narration NarrationWriter::shorten(const NarrationLimits& limits) {
  std::stable_sort(sentences_.begin(), sentences_.end(), [](const Sentence& a, const Sentence& b) {
    if (a.at != b.at) return a.at < b.at;
    if ((a.tone == Tone::danger) != (b.tone == Tone::danger)) return b.tone == Tone::danger;
    return a.fact < b.fact;
  });
  Narration result;
  if (sentences_.size() > limits.sentences) {
    // What is told of a long run: what is not everyday, and of the everyday what is near the first violation.
    std::size_t centre = 0;
    for (std::size_t i = 0; i < sentences_.size(); ++i) {
      if (sentences_[i].tone != Tone::danger) continue;
      centre = i;
      break;
    }
    std::vector<std::pair<std::size_t, std::size_t>> order;  // how far from mattering, index
    for (std::size_t i = 0; i < sentences_.size(); ++i) {
      const std::size_t distance = i > centre ? i - centre : centre - i;
      const bool is_near = distance <= limits.sentences / 4;
      order.emplace_back(distance + (sentences_[i].tone == Tone::plain && !is_near ? sentences_.size() : 0), i);
    }
    std::sort(order.begin(), order.end());
    order.resize(limits.sentences);
    left_out_ += sentences_.size() - order.size();
    std::vector<Sentence> kept;
    std::sort(order.begin(), order.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
    for (const auto& [distance, index] : order) kept.push_back(std::move(sentences_[index]));
    sentences_ = std::move(kept);
  }
  result.sentences = std::move(sentences_);
  result.left_out = left_out_;
  return result;
}

std::size_t Narration::at_fact(std::size_t fact) const {
  std::size_t found = SIZE_MAX;
  for (std::size_t i = 0; i < sentences.size(); ++i)
    if (sentences[i].fact <= fact) found = i;
  return found;
}

Narration narrate(const Told& told, const NarrationLimits& limits) {
  return told.trace.observed().program_steps() ? narrate_application(told, limits.sentences) : NarrationWriter(told).tell(limits);
}

}  // namespace lockstep::picture
