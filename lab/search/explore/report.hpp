// A search's result for people, for scripts and for CI.
#pragma once

#include <string>
#include <vector>

#include "lab/report/console.hpp"
#include "lab/report/text_page.hpp"
#include "lab/search/explore/replay.hpp"
#include "lab/search/explore/shard_file.hpp"

namespace lockstep::explore {

struct Report {
  const Exploration& search;
  std::vector<Replay> replays;
  std::string folder;           ///< of the saved counterexamples; empty: they were not saved
  double seconds = 0;           ///< that the search had run when its budget ended; zero: it did not end so
  bool is_interrupted = false;  ///< by the user, and not by its budget

  /// Empty if nothing was saved.
  std::string file_of(const Finding& finding) const;
  std::string file_of_incident(std::size_t index) const;

  analysis::Verdict verdict() const { return verdict_of(search.scenario, search.options, search.result); }

  /// The answer, the coverage, and the checks that no run exercised.
  std::vector<std::string> summary() const;
  /// The page, and the same without its last line, which says how to go on from a counterexample.
  std::string text(const Console& console) const;
  std::string findings_text(const Console& console) const;
  /// One line for each cause of a violation.
  std::string json_lines() const;
  /// One line with what the contract let pass; empty: the lock has a failure of its own, or was not judged.
  std::string json_line_of_pass() const;
  /// The runs without a verdict, with their input; empty: there are none.
  std::string incidents_text() const;
  /// A failed test case for each cause, an error for each incident, and a case for each number of faults.
  std::string junit_xml() const;

 private:
  TextPage page_for(const Console& console) const;
};

}  // namespace lockstep::explore
