// Tells a lock's own mistakes from the limits of any such lock, by putting a known good one under the same faults.
#pragma once

#include <mutex>
#include <optional>

#include "sim/study/explore/explore.hpp"
#include "sim/study/explore/real_library.hpp"
#include "sim/study/explore/retiming.hpp"

namespace lockstep::explore {

/// The usual locks of its service that promise what this one does, with their defaults; the best first.
std::vector<LockOptions> usual_references(const LockOptions& lock);

class Reference {
 public:
  /// `base`: with the length of the search's runs. Needs: `options` outlive this.
  Reference(const Scenario& base, const Options& options);

  /// Empty: no lock with the same service and guarantees can run this scenario, or none was wanted.
  std::string name() const;
  /// The scenario's lock is the reference, with the same options.
  bool is_itself() const { return is_itself_; }
  /// Whether the reference violates the same checks when these faults strike at about the same points, last about as
  /// long, and a rival comes at the worst moment. Several threads may call it at once.
  bool fails_too(const Finding& finding) const;
  /// The same, but what fails without any fault is no limit: the settings or the programs are wrong.
  bool shares(const Finding& finding) const { return !finding.scenario.faults.empty() && fails_too(finding); }
  Blame blame_for(const Finding& finding) const { return shares(finding) ? Blame::shared : Blame::suspected; }
  /// Among thousands of comparisons a few go wrong, because the reference's clients are elsewhere at that moment. Takes
  /// a second, wider look at the lock's own findings until each cause has one that stands, and marks the others as
  /// shared.
  void confirm(Result& result) const;

 private:
  class Comparison;

  bool stands(const Finding& finding) const;
  bool stays_own_when_longer(const Finding& finding) const;
  bool fails_elsewhere(const Finding& finding, std::size_t faults, bool tries_shorter) const;

  Scenario with_reference(Scenario scenario) const;
  bool adopt(const LockOptions& lock);
  const std::vector<Finding>& races() const;

  const Options& options_;
  Scenario base_;
  std::optional<RealLibrary> library_;
  std::optional<LockOptions> lock_;
  std::optional<Retiming> retiming_;
  bool is_itself_ = false, is_jittered_ = false, blocks_ = false, has_idle_tail_ = false;
  mutable std::once_flag has_races_;
  mutable std::vector<Finding> races_;
};

}  // namespace lockstep::explore
