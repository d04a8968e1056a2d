#include "lab/teach/course/step_events.hpp"

#include <algorithm>

namespace lockstep::course {
namespace {

using account::Answer;
using account::Entry;
using account::EntryKind;
using Change = account::KeyChange::Kind;

struct EventKind {
  std::string_view name;
  bool (*matches)(const Entry& entry);
};

template <EntryKind kind>
bool is(const Entry& entry) {
  return entry.kind == kind;
}
template <Change change>
bool has(const Entry& entry) {
  return !entry.is_copy() && std::any_of(entry.changes.begin(), entry.changes.end(),
                                         [&entry](auto& one) { return one.kind == change && one.key == entry.lock; });
}

// Lesson files store these names.
constexpr EventKind kinds[] = {
    {"key_created", has<Change::created>},
    {"key_overwritten", has<Change::overwritten>},
    {"key_renewed", has<Change::retimed>},
    {"key_deleted", has<Change::deleted>},
    {"key_expired", [](const Entry& one) { return one.has(Change::expired); }},
    {"key_evicted", has<Change::evicted>},
    {"restart", is<EntryKind::restart>},
    {"key_lost", has<Change::lost>},
    {"key_copied", [](const Entry& one) { return one.has(Change::copied); }},
    {"refusal", [](const Entry& one) { return one.kind == EntryKind::request && one.answer == Answer::refused; }},
    {"no_result", [](const Entry& one) { return one.has_no_result(); }},
    {"request", is<EntryKind::request>},
    {"read", is<EntryKind::read>},
    {"write", is<EntryKind::write>},
    {"rejection", is<EntryKind::rejection>},
    {"grant", is<EntryKind::grant>},
    {"failed_attempt", [](const Entry& one) { return one.is_rejected_attempt(); }},
    {"give_up", is<EntryKind::give_up>},
    {"abandon", is<EntryKind::abandon>},
    {"pause", [](const Entry& one) { return one.kind == EntryKind::pause || one.kind == EntryKind::suspension; }},
    {"resume", is<EntryKind::resume>},
    {"crash", is<EntryKind::crash>},
    {"partition", is<EntryKind::partition>},
    {"partition_end", is<EntryKind::partition_end>},
    {"clock_jump", is<EntryKind::clock_jump>},
    {"clock_drift", is<EntryKind::clock_rate>},
    {"candidacy", is<EntryKind::candidacy>},
    {"vote", is<EntryKind::vote>},
    {"election", is<EntryKind::election>},
    {"promotion", is<EntryKind::promotion>}};

bool is_event(const Trace& trace, const Entry& entry, const EventName& event) {
  const auto is_subject = [&](ProcessId process) { return trace.name_of(process) == event.subject; };
  if (const Violation* const violation = entry.violation)
    return name_of(violation->check) == event.kind &&
           (event.subject.empty() || std::any_of(violation->clients.begin(), violation->clients.end(), is_subject));
  return (event.subject.empty() || is_subject(entry.subject)) &&
         std::any_of(std::begin(kinds), std::end(kinds),
                     [&](const EventKind& one) { return one.name == event.kind && one.matches(entry); });
}

/// How often the step tells it.
std::size_t count_in(const stage::Walkthrough& run, const stage::Step& step, const EventName& event) {
  const bool has_it = std::any_of(step.told.entries.begin(), step.told.entries.end(),
                                  [&](const Entry* one) { return is_event(run.recording->trace(), *one, event); });
  return has_it ? std::max<std::size_t>(step.repeats, 1) : 0;
}

}  // namespace

std::vector<std::string> event_kinds() {
  std::vector<std::string> names;
  for (const EventKind& kind : kinds) names.emplace_back(kind.name);
  for (const std::size_t check : check_numbers()) names.emplace_back(name_of(static_cast<Check>(check)));
  return names;
}

std::optional<std::size_t> step_of(const stage::Walkthrough& run, const EventName& event) {
  std::size_t count = 0;
  for (std::size_t i = 0; i < run.steps.size(); ++i) {
    count += count_in(run, run.steps[i], event);
    if (count >= event.occurrence) return i;
  }
  return std::nullopt;
}

std::optional<EventName> event_of(const stage::Walkthrough& run, std::size_t step) {
  const ProcessId subject = run.steps[step].subject;
  for (std::string& kind : event_kinds()) {
    EventName event{std::move(kind), subject ? std::string(run.recording->trace().name_of(subject)) : ""};
    if (count_in(run, run.steps[step], event) == 0) continue;
    for (std::size_t i = 0; i < step; ++i) event.occurrence += count_in(run, run.steps[i], event);
    return event;
  }
  return std::nullopt;
}

Json json_of(const EventName& event) {
  Json json = {{"event", event.kind}};
  if (!event.subject.empty()) json["subject"] = event.subject;
  if (event.occurrence != 1) json["occurrence"] = event.occurrence;
  return json;
}

}  // namespace lockstep::course
