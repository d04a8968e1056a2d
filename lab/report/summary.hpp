// What is kept of a run when its trace is gone: everything the reports print, names resolved, a few kilobytes.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "lab/analysis/cause/cause.hpp"
#include "lab/analysis/contract/obligation.hpp"
#include "lab/analysis/expectations.hpp"
#include "lab/analysis/test_verdict.hpp"
#include "lab/analysis/verdict.hpp"
#include "lab/input/json_text.hpp"
#include "sim/check/check_table.hpp"
#include "sim/check/conclusion.hpp"
#include "lab/report/exercise.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {


struct ReportedViolation {
  Check check{};
  TrueTime at{};
  Duration lasted{0};
  std::vector<std::string> clients;
  std::string resource;
  std::string text;
  std::int64_t times = 1;  ///< how often the same happened to the same clients; told once, with its count
};

/// The last attempt of a client that never got the lock afterwards.
struct UnmetWish {
  std::string client, lock;
  Duration waited{0};
  bool is_waiting = false;  ///< when the run ends; otherwise it was refused
};

struct Summary {
  std::string name, file, title, question, source, lesson;
  std::string exercise;  ///< with the places that its answer changes
  Judgement judgement;   ///< what to say if the story was changed
  std::uint64_t seed = 0;
  std::uint64_t digest = 0;
  Duration duration{0};   ///< as the scenario says
  Duration simulated{0};  ///< how far the run got
  RunCounters counters;
  std::vector<ServerLoad> servers;
  std::vector<Metric> numbers;
  CheckTable<std::int64_t, check_count> violation_counts{};
  Harm harm{};
  std::string conclusion;                     ///< one sentence, with what became of the data
  std::vector<ReportedViolation> violations;  ///< the first ones, in order of time
  bool has_shared_locks = false;  ///< for readers, or with permits: several clients may be inside
  std::vector<UnmetWish> unmet;               ///< the longest waits first
  std::vector<JudgedExpectation> expectations;
  std::vector<SettingLine> settings;
  std::vector<std::string> warnings;  ///< settings that cannot do what they seem to
  double wall_s = 0;  ///< how long it took in real time; never printed unless asked for
  std::string lock_loss;        ///< what the clients do when they lose a lock
  std::string first_abandoned;  ///< who abandoned its work first, and when; empty: nobody did
  std::vector<SettingLine> programs;
  std::vector<Check> passed;  ///< the checks that the run exercised and that held
  std::string cause;          ///< of the worst violation; only summarise_with_cause looks for it
  std::string broken{};       ///< a sentence on an obligation that a user's lock has broken; likewise
  std::string stuck_title{title_of(Check::stuck_lock)};  ///< or a more specific term, by the cause
  analysis::Verdict verdict{};
  std::vector<std::string> timeline{};  ///< in text; only summarise_with_cause draws it
  std::string brief_broken{};  ///< with rounded times
  std::vector<analysis::Caveat> caveats{};
  std::vector<analysis::Caveat> experiment_caveats{};
  CheckSet violated{};  ///< by the run, or by those of the experiment
  Expectations declared{};
  analysis::TestRules rules{};
  Cause steps{};  ///< of `cause`
  Json cause_json{};
  std::string costs{};  ///< throughput, waits and so on; empty in a run with few acquires
  bool has_arrivals = false, has_random_faults = false;
  bool is_long = false;  ///< it was checked part by part, which a search cannot do

  analysis::TestVerdict test_verdict() const;
  bool ok() const { return test_verdict().result == analysis::TestResult::held; }
  /// The number of that name, or zero when the run has none.
  std::int64_t number(std::string_view metric) const;
};

/// How many violations a summary keeps word for word, each of them for all that are like it.
inline constexpr std::size_t violations_kept = 10;

Summary summarise(const Scenario& scenario, const Run& run);
/// With the caveats among its warnings.
Summary summarise_with_warnings(const Scenario& scenario, const Run& run);
/// For the page about one run. Finding the cause repeats the run.
Summary summarise_with_cause(const Scenario& scenario, const Run& run);
/// Only the part of that which finds the cause, and what obligation a user's lock has broken.
void add_cause(Summary& summary, const Scenario& scenario, const Run& run);
/// A sentence; empty: the lock keeps its contract in this run. Takes further runs.
std::string broken_obligation_text(const Scenario& scenario, const Run& run);
/// Sets `broken` and `brief_broken`, for any lock.
std::optional<analysis::Breach> add_broken_obligation(Summary& summary, const Scenario& scenario, const Run& run);

}  // namespace lockstep
