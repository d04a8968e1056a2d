// From the events that a judge has cited to a breach, with the lines of the lock's code behind them.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "lab/analysis/contract/lock_judge.hpp"
#include "sim/check/brief_times.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::analysis {
namespace {

using MarkKind = LuaMark::Kind;

std::vector<int> lines_from(int line, const LuaCallers& callers) {
  std::vector<int> lines = {line};
  lines.insert(lines.end(), callers.begin(), callers.end());
  std::erase(lines, 0);
  lines.erase(std::unique(lines.begin(), lines.end()), lines.end());
  return lines;
}

class PlaceFinder {
 public:
  PlaceFinder(const Run& run, Resource lock) : run_(run), trace_(run.trace), lock_(lock) {}

  SourcePlace of_request(std::size_t index) const {
    const Fact& fact = trace_.facts()[index];
    SourcePlace place{.what = std::string(name_of(fact.operation)), .who = call_behind(index)};
    if (words_of(fact.operation).has_payload && fact.value != 0 && !trace_.payload(fact.value).text().empty()) {
      const Payload& payload = trace_.payload(fact.value);
      place.what = abbreviated(payload.text(), 100);
      place.lines = lines_from(payload.lua_line, payload.lua_callers);
      place.library_lines = payload.library_lines;
    } else if (const LuaMark* mark = last_mark(MarkKind::sends, fact.process, {}, index, index)) {
      place.lines = lines_from(mark->line, mark->callers);
    }
    return place;
  }

  /// Where the script decided what the client then did. `now`: the fact of the breach.
  void add_decisions(std::size_t index, std::size_t now, std::vector<SourcePlace>& places) const {
    const Fact& fact = trace_.facts()[index];
    const Acquisition* const call = run_.history.find(fact.acquisition);
    if (call == nullptr || call->client != fact.process) return;
    const auto add = [&](MarkKind kind, std::size_t last, const char* what) {
      const LuaMark* mark = last_mark(kind, fact.process, call->resource, call->started.fact + 1, last);
      if (mark != nullptr)
        places.push_back({what, std::string(trace_.name_of(fact.process)), lines_from(mark->line, mark->callers)});
      return mark != nullptr;
    };
    const bool is_held = now <= call->belief_ended.fact;
    if (fact.kind == FactKind::granted) add(MarkKind::grants, index, "acquire returns the lease");
    if (fact.kind == FactKind::extended) add(MarkKind::renews, index, "the lease counts as renewed");
    if ((fact.kind == FactKind::granted || fact.kind == FactKind::extended) && is_held)
      add(MarkKind::ends_spawned, now, "a spawned function returns");
    if (fact.kind == FactKind::extension_failed) add(MarkKind::fails_to_renew, index, "the renewal counts as failed");
    if (fact.kind == FactKind::released) add(MarkKind::releases, index, "release returns");
    if (const std::size_t last = std::min(now, call->wait_ended.fact);
        (fact.kind == FactKind::acquire_started || fact.kind == FactKind::refused) &&
        !add(MarkKind::returns_nothing, last, "acquire returned nothing, which counts as a failed attempt"))
      add(MarkKind::refuses, last, "acquire returns no lease");
  }

 private:
  const LuaMark* last_mark(MarkKind kind, ProcessId client, Resource lock, std::size_t first, std::size_t last) const {
    const std::span<const LuaMark> marks = trace_.lua_marks();
    auto mark = std::partition_point(marks.begin(), marks.end(), [last](auto& one) { return one.fact <= last; });
    while (mark != marks.begin() && (--mark)->fact >= first)
      if (mark->kind == kind && mark->client == client && (!lock || mark->lock == lock)) return &*mark;
    return nullptr;
  }

  std::string call_behind(std::size_t request) const {
    const Fact& fact = trace_.facts()[request];
    const Acquisition* const call = run_.history.find(fact.acquisition);
    const bool releases_other = call != nullptr && lock_ && call->resource != lock_ && fact.resource != lock_ &&
                                call->phase_after(request) == Phase::releasing;
    return std::string(trace_.name_of(fact.process)) +
           (releases_other ? ", releasing " + quoted(trace_, call->resource) : "");
  }

  const Run& run_;
  const Trace& trace_;
  Resource lock_;
};

}  // namespace

void word_events(Breach& breach, const Run& run) {
  for (const CauseStep& step : cause_of_events(RunAccount(run).account, breach.evidence).steps)
    breach.events.push_back(fmt::format("{}: {}", time_of(step), step.text));
}

std::string Hearing::cite(std::size_t fact) {
  if (fact == no_fact) return "";
  SIM_ASSERT(fact < run.trace.facts().size(), "evidence is an event of the run");
  cited.insert(fact);
  return brief_words_of(run.trace.facts()[fact].at, brief_times);
}

void Hearing::blame(Obligation obligation, std::size_t request, std::string what) {
  constexpr std::size_t places_max = 4;
  cite(request);
  const std::set<std::size_t> evidence = std::exchange(cited, {});
  if (breach || waived[static_cast<std::size_t>(obligation)]) return;
  const auto is_other = [this](const Acquisition& one) { return one.resource != lock; };
  if (lock && std::any_of(run.history.acquisitions().begin(), run.history.acquisitions().end(), is_other))
    what += ", for " + quoted(run.trace, lock);
  breach = {
      .obligation = obligation, .what = std::move(what), .fact = index, .evidence = {evidence.begin(), evidence.end()}};
  const PlaceFinder finder(run, lock);
  std::vector<SourcePlace>& places = breach->places;
  if (request != no_fact) breach->request = places.emplace_back(finder.of_request(request)).what;
  std::vector<SourcePlace> others;
  for (auto fact = evidence.rbegin(); fact != evidence.rend(); ++fact)
    if (run.trace.facts()[*fact].kind == FactKind::message_sent)
      others.push_back(finder.of_request(*fact));
    else
      finder.add_decisions(*fact, index, others);
  for (SourcePlace& other : others) {
    const auto repeats = [&](const SourcePlace& one) {
      return one.lines == other.lines && one.library_lines == other.library_lines;
    };
    if (places.size() < places_max && !repeats({}) && std::none_of(places.begin(), places.end(), repeats))
      places.push_back(std::move(other));
  }
  if (!places.empty() && !places.front().lines.empty()) breach->line = places.front().lines.front();
}

}  // namespace lockstep::analysis
