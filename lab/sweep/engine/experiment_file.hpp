// A scenario's key "experiment" as data. docs/guides/experiments.md explains it.
#pragma once

#include "lab/analysis/expectations.hpp"
#include "lab/sweep/engine/experiment_figures.hpp"
#include "lab/sweep/engine/plan.hpp"

namespace lockstep {

inline constexpr std::size_t variants_max = 64;
inline constexpr std::size_t experiment_points_max = 10'000;

struct VariantSpec {
  std::string name;
  Json overrides;
};

/// One assertion about the runs of a variant.
struct ExperimentExpectation {
  using Kind = JudgedExpectation::Kind;

  Kind kind{};
  std::optional<std::string> variant{};  ///< nothing: each of them
  std::vector<Variation> at{};           ///< the points with one of these values, for each of these parameters
  std::size_t hit = any_check;
  Claim claim{};
  std::string bound{};         ///< on a number: "acquisitions >= 2"
  bool needs_all_runs = true;  ///< false for one from outside of "experiment", where the file does not say how many
  std::string place{};         ///< its JSON pointer in the file, if it is in "experiment"
};

struct ExperimentSpec {
  /// A metric or a bound on one, with its place in the file.
  struct Question {
    std::string text, place;
  };

  std::vector<VariantSpec> variants;
  std::vector<Variation> parameters;
  std::optional<std::uint64_t> runs;
  std::vector<std::size_t> checks;
  std::vector<Question> metrics;
  std::vector<Question> bounds;  ///< of the expectations
  std::vector<ExperimentExpectation> expectations;
  bool hides_other_checks = false;  ///< the file has "checks", though perhaps none
  std::optional<std::string> baseline;
  std::vector<FigureSpec> figures;  ///< their checks and metrics are among those above
};

/// Equal for two spellings of a metric, or of a bound on one.
std::string question_key(const std::string& text);

/// What is valid of the key's value. Overrides and metrics depend on the scenario, and are not validated here.
ExperimentSpec read_experiment(const Json& json, Problems& problems);

/// Empty for a plain sweep. With --variant it has only that one.
ExperimentSpec experiment_of(const SweepPlan& plan);

}  // namespace lockstep
