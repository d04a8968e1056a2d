#include "viz/shell/file_verdict.hpp"

#include "viz/shell/meter.hpp"

namespace lockstep::viz {

FileVerdict file_verdict(const Model& model) {
  if (!model.has_run() || model.hides_end() || is_cut_short(*model.recording) || !model.edited.edits.empty() ||
      model.is_scheduling() || model.edited.is_visiting || !model.files.experiment_file.is_null())
    return {};
  const analysis::TestVerdict& verdict = model.recording->test_verdict();
  if (verdict.expects_nothing) return {};
  FileVerdict told{.result = verdict.result, .label = "Expectations " + std::string(name_of(verdict.result))};
  if (verdict.result == analysis::TestResult::held && !model.recording->scenario.expect.probabilities.empty())
    told.label = "Expectations of this run held; lockstep run also tests the probability";
  for (const analysis::TestCase& one : verdict.cases)
    if (one.status >= analysis::TestCase::Status::not_tested)
      told.details += (told.details.empty() ? "" : "\n") + one.line();
  return told;
}

}  // namespace lockstep::viz
