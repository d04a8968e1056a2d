// The report of a journal, whichever version wrote it. Nothing here simulates: all figures are the journal's.
#pragma once

#include <string>
#include <vector>

#include "lab/sweep/engine/figures.hpp"
#include "lab/sweep/report/journal.hpp"

namespace lockstep {

/// Whether another engine made the journal's runs. They can be reported, but not continued.
bool is_of_another_version(const JournalContent& journal);

/// If the plan's scenario differs from the journal's only in prose and expectations, gives it the journal's keys.
void adopt_stored_scenario(const JournalContent& journal, SweepPlan& plan);

/// Whether the files of measurements that the plan names are still those that the journal's runs used.
bool has_same_measurements(const JournalContent& journal, const SweepPlan& plan);

struct StoredPoints : SweepPoints {
  bool settings_are_known = true;  ///< false: a file of measurements has changed or cannot be read
};

/// The points of the plan under the keys that the journal has for them. For reports only: they may not be runnable.
StoredPoints stored_points(const JournalContent& journal, const SweepPlan& plan);

/// In the order of the points.
std::vector<std::vector<Batch>> stored_batches(const JournalContent& journal, const std::vector<SweepPoint>& points);

/// As report_of, with the journal's version and without the checks that it does not record.
SweepReport stored_report(const JournalContent& journal, const SweepPlan& plan, const StoredPoints& stored,
                          const Schedule& schedule);

}  // namespace lockstep
