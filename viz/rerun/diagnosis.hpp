// The lab's search, shrinker and explanation, one at a time, on a thread of their own.
#pragma once

#include <optional>
#include <string>

#include "lab/search/explain/explain.hpp"
#include "lab/search/shrink/shrink.hpp"
#include "viz/rerun/latest.hpp"

namespace lockstep::viz {

class Diagnosis {
 public:
  // Each replaces the work in progress. `json` is a scenario, and `file` where it came from.
  void find_failure(const Json& json, const std::string& file, const LockCommand& command = {});
  void shrink(const Json& json, const std::string& file, const LockCommand& command = {});
  void explain(const Json& json, const std::string& file, const LockCommand& command = {});

  /// Ends the work in progress and drops the results, except an explanation: its remedies can be tried in turn.
  void cancel();
  /// Drops the explanation too.
  void reset();

  /// Takes over what has been published. Gives the counterexample, once, when a search has found one.
  std::optional<Json> pump();
  bool is_busy() const { return is_busy_; }
  /// For tests: blocks until the thread is idle.
  void wait() { worker_.wait(); }

  /// Progress, or the result in words; may be empty.
  const std::string& status() const { return status_; }
  /// Of the search that found the explained scenario: whether the failure is the lock's own. May be empty.
  std::string verdict() const { return explained_ == found_ ? verdict_ : ""; }
  const std::optional<Json>& shrunk() const { return shrunk_; }
  const std::optional<Explanation>& explanation() const { return explanation_; }
  /// The explained scenario with this remedy. Needs: explanation() has it.
  Json with_remedy(std::size_t index) const;
  /// The threshold of this value, as long as `json` differs from the explained scenario in nothing else; or nullptr.
  const Threshold* threshold(const std::string& pointer, const Json& json) const;

 private:
  struct Report {
    std::string status{};
    bool is_final = true;
    std::optional<Json> found{}, shrunk{};
    std::optional<Explanation> explanation{};
  };
  using Desk = Latest<Report>::Desk;
  void start(const Json& json, const std::string& file, const LockCommand& command, std::string status,
             std::function<Report(const Scenario&, Desk&)> work);

  bool is_busy_ = false;
  std::string status_, verdict_;
  std::optional<Json> shrunk_;
  std::optional<Explanation> explanation_;
  Json explained_, found_;
  Latest<Report> worker_;
};

}  // namespace lockstep::viz
