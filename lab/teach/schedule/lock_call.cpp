#include "lab/teach/schedule/lock_call.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "algorithms/registry.hpp"
#include "lab/teach/schedule/pseudocode.hpp"

namespace lockstep::schedule {
namespace {

struct NotedStep {
  LockNote note;
  const Detail* detail = nullptr;
};

class CallReader {
 public:
  CallReader(const picture::Recording& recording, ProcessId client, const LockOptions& options, TrueTime at)
      : recording_(recording), client_(client), options_(options), at_(at), last_fact_(recording.fact_at(at)) {}

  Listing read(std::size_t crashed) {
    const std::vector<NotedStep> steps = steps_of_last_call(crashed);
    if (steps.empty()) {
      open_first_call();
    } else {
      for (const NotedStep& step : steps) apply(step);
      mark_current_line(*steps.front().detail, steps.back());
    }
    for (const PseudocodeLine& line : code_) listing_.lines.push_back(line.text);
    return std::move(listing_);
  }

 private:
  /// The client's last change of phase with this lock, up to that fact.
  FactKind phase_at(std::size_t fact, Resource lock) const {
    using enum FactKind;
    for (std::size_t i = std::min(fact, last_fact_); i > 0; --i)
      if (const Fact& one = recording_.fact(i); one.process == client_ && one.resource == lock)
        for (const FactKind kind : {acquire_started, granted, refused, lease_abandoned, release_started})
          if (one.kind == kind) return kind;
    return started;
  }

  /// A failed attempt may release its key, which is then a part of the acquire.
  bool is_cleanup(LockNote note, const Detail& detail) const {
    return note.call() >= LockProcedure::del && !note.is_of_renewal() &&
           phase_at(detail.fact, detail.lock) == FactKind::acquire_started;
  }

  std::vector<NotedStep> steps_of_last_call(std::size_t crashed) const {
    const std::span<const Detail> all = recording_.trace().details();
    std::vector<NotedStep> steps;
    for (auto next = std::partition_point(all.begin(), all.end(), [this](auto& one) { return one.at <= at_; });
         next != all.begin();) {
      const Detail& detail = *--next;
      const std::optional<LockNote> note = lock_note_in(detail);
      if (detail.fact <= crashed) break;
      if (!note || detail.server != client_) continue;
      if (!steps.empty() &&
          (detail.lock != steps.back().detail->lock || note->is_of_renewal() != steps.back().note.is_of_renewal()))
        continue;
      steps.insert(steps.begin(), {*note, &detail});
      if (note->type == LockNote::Type::call && !is_cleanup(*note, detail)) return steps;
    }
    return {};
  }

  void open_first_call() {
    for (const Detail& detail : recording_.trace().details())
      if (const auto note = lock_note_in(detail);
          note && detail.server == client_ && note->type == LockNote::Type::call)
        return open(*note, detail);
  }

  void open(LockNote note, const Detail& detail) {
    std::vector<PseudocodeLine> lines = pseudocode_of(note.call(), options_);
    if (code_.empty()) {
      const char* const verb = note.is_of_renewal()                ? "renew"
                               : note.call() >= LockProcedure::del ? "release"
                                                                   : "acquire";
      listing_.title = fmt::format("{} {}", verb, recording_.trace().name_of(detail.lock));
    } else {
      first_line_ = code_.size() - (code_.back().shows == PseudocodeLine::Shows::retry ? 1 : 0);
      for (PseudocodeLine& line : lines) line.text = "undo: " + line.text;
    }
    code_.insert(code_.begin() + static_cast<std::ptrdiff_t>(first_line_), lines.begin(), lines.end());
    listing_.values.resize(code_.size());
  }

  void apply(const NotedStep& step) {
    if (step.note.type == LockNote::Type::call) return open(step.note, *step.detail);
    if (step.note.type != LockNote::Type::result) return;
    for (std::size_t i = first_line_; i < code_.size(); ++i)
      if (code_[i].noted == step.note.line()) listing_.values[i] = value_of_line(code_[i], *step.detail, options_);
  }

  /// The replies of yes that the client has read since. A paused one reads none, and none counts after its timeout.
  std::int64_t votes_since(const Detail& request) const {
    std::set<MessageId> awaited;
    std::int64_t arrived = 0, read = 0;
    bool is_paused = false;
    for (std::size_t i = request.fact; i <= last_fact_; ++i) {
      const Fact& fact = recording_.fact(i);
      if (fact.process != client_) continue;
      if (fact.kind == FactKind::stopped || fact.kind == FactKind::suspended) is_paused = true;
      if (fact.kind == FactKind::resumed) is_paused = false;
      if (fact.kind == FactKind::message_sent && fact.resource == request.lock &&
          recording_.trace().role_of(fact.peer) == Role::node)
        awaited.insert(fact.message);
      if (fact.kind == FactKind::request_timed_out) awaited.erase(fact.message);
      if (fact.kind == FactKind::message_delivered && awaited.erase(fact.message) > 0 && fact.outcome == Outcome::yes)
        ++arrived;
      if (!is_paused) read = arrived;
    }
    return read;
  }

  void mark_current_line(const Detail& call, const NotedStep& last) {
    const FactKind phase = phase_at(last_fact_, call.lock);
    if (last.note.type != LockNote::Type::request) {
      if (phase == FactKind::acquire_started && code_.back().shows == PseudocodeLine::Shows::retry)
        listing_.current = static_cast<int>(code_.size());
      return;
    }
    if (last.note.is_of_renewal() && phase != FactKind::granted) return;  // cancelled
    for (std::size_t i = first_line_; i < code_.size(); ++i) {
      if (code_[i].noted != last.note.line()) continue;
      listing_.current = static_cast<int>(i) + 1;
      if (const std::int64_t nodes = last.detail->value; nodes > 0)
        show_so_far(i, {.value = votes_since(*last.detail), .extra = nodes});
      if (i + 1 < code_.size() && code_[i + 1].shows == PseudocodeLine::Shows::elapsed)
        show_so_far(i + 1, {.value = recording_.story.clocks.read(client_, options_.clock, at_).count() - call.value});
    }
  }

  void show_so_far(std::size_t line, const Detail& result) {
    listing_.values[line] = value_of_line(code_[line], result, options_) + " so far";
  }

  const picture::Recording& recording_;
  ProcessId client_;
  const LockOptions& options_;
  TrueTime at_;
  std::size_t last_fact_;
  std::vector<PseudocodeLine> code_;
  std::size_t first_line_ = 0;  // of the innermost call
  Listing listing_;
};

}  // namespace

Listing open_call_of(const picture::Recording& recording, ProcessId client, const LockOptions& options, TrueTime at,
                     std::size_t crashed) {
  // The model of a library, or a user's lock, may build on a published recipe and then deviate from it.
  const Algorithm* const row = find_algorithm(options.name);
  if (row == nullptr || !row->version.empty() || row->page == nullptr || row->factory) return {};
  return CallReader(recording, client, options, at).read(crashed);
}

}  // namespace lockstep::schedule
