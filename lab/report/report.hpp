// What `lockstep run` says about runs: a row of a table, a page about one run, a line of JSON.
//
// The bytes depend on the runs alone (and on the width of the terminal, if there is one): no real time unless
// --timing asks for it, no locale, no order of threads.
#pragma once

#include <string>
#include <vector>

#include "lab/report/console.hpp"
#include "lab/report/summary.hpp"
#include "lab/report/table.hpp"

namespace lockstep {

struct ReportOptions {
  bool timing = false;
  bool is_changed = false;  ///< the story was run with changes: it need not do what it expects of itself
  std::string arguments{};  ///< that name the run on a command line; empty: no commands are suggested
};

/// What broke, the worst of it in a few words: "data corrupted", "two holders, data intact", "none".
std::string what_broke(const Summary& summary);

/// The verdicts of many runs, a row each.
class VerdictTable {
 public:
  /// The names and titles of all scenarios that will come, so that the columns are wide enough from the start.
  struct Entry {
    std::string name, title;
  };
  VerdictTable(const Console& console, const std::vector<Entry>& entries, const ReportOptions& options);

  std::string heading() const;
  std::string row(const Summary& summary) const;

 private:
  const Console& console_;
  ReportOptions options_;
  bool has_titles_;
  Table table_;
};

/// The page about one run. `look_closer` is a file that exports can be asked for.
std::string full_report(const Console& console, const Summary& summary, const ReportOptions& options);

/// One JSON object on one line (without the line's end); its fields are a contract: docs/reference/output.md.
std::string json_line(const Summary& summary, const ReportOptions& options);

}  // namespace lockstep
