// The work behind narrate(), for narration*.cpp alone: one sentence after another, and at last their order.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "lab/analysis/cause/cause.hpp"
#include "lab/report/telling/narration.hpp"

namespace lockstep::picture {

class NarrationWriter {
 public:
  using Condition = exports::Condition;
  using Hold = exports::Hold;
  using KeyLease = exports::KeyLease;

  explicit NarrationWriter(const Told& told);

  Narration tell(const NarrationLimits& limits);

 private:
  /// A crowd's run is told around its first violation only: telling costs time, and reading more so.
  void choose_window(const NarrationLimits& limits);
  bool shows(TrueTime at) const { return begin_ <= at && at <= end_; }

  Sentence& add(TrueTime at, ProcessId who, Tone tone, std::string text, std::size_t fact = SIZE_MAX);

  /// The first fact of that instant that is about `who`; else the last before it.
  std::size_t fact_at(TrueTime at, ProcessId who) const;
  std::size_t fact_of(TrueTime at, ProcessId who, FactKind kind) const;

  /// Others who believe to be inside the same lock at that instant.
  std::vector<ProcessId> others_inside(const Hold& hold, TrueTime at) const;
  void tell_hold(const Hold& hold);
  /// By who never got the lock: in a "finally", or by another thread than the one that has it.
  void tell_strange_releases();
  void tell_grant(const Hold& hold);
  void tell_end(const Hold& hold);
  void tell_condition(const Condition& condition);
  void tell_cut(const exports::Cut& cut);
  void tell_link_change(const exports::LinkChange& change);
  void tell_keys();
  bool is_inside(ProcessId client, Resource lock, TrueTime at) const;
  void tell_key_end(const std::vector<const KeyLease*>& keys);
  void tell_accesses();
  void tell_groups();
  bool is_lock(Resource resource) const;
  void tell_losses();
  void tell_violations(const NarrationLimits& limits);
  static std::string heading_of(Check check, Mechanism mechanism);
  Narration shorten(const NarrationLimits& limits);

  const Told& told_;
  RecordingPtr own_recording_;
  std::shared_ptr<const ProcessLog> own_log_;
  const ProcessLog* log_;
  std::vector<Sentence> sentences_;
  std::span<const Hold> holds_;
  TrueTime begin_{}, end_ = TrueTime::max();
  std::size_t left_out_ = 0;
};

}  // namespace lockstep::picture
