// Jobs that outlive their lease.
#include "lab/analysis/metrics.hpp"
#include "tests/known_answers/answer.hpp"
#include "tests/known_answers/values.hpp"

namespace lockstep::known {
namespace {

using Form = Answer::Form;

Reading run_twice(const Run& run, const Scenario& scenario) {
  const Metrics metrics(run, scenario);
  return {static_cast<double>(metrics.value("violations.ran_twice").value_or(0)),
          static_cast<double>(metrics.value("jobs").value_or(0))};
}

}  // namespace

std::vector<Answer> jobs() {
  struct Case {
    double lease, polls;  ///< in seconds
  };
  std::vector<Answer> answers;
  for (const Case& one : {Case{30, 1}, Case{30, 4}, Case{20, 1}}) {
    answers.push_back({.section = "Jobs longer than their lease",
                       .what = "lease " + text(one.lease) + " s, another worker polls every " + text(one.polls) + " s",
                       .file = "jobs-and-lease",
                       .changes = {"/algorithm/ttl=" + ns(one.lease), "/jobs/polls=" + ns(one.polls)},
                       .measure = run_twice,
                       .kind = Form::mean,
                       .expected = (40 - one.lease - one.polls / 2) / 38,
                       .runs = 100});
  }
  answers.push_back({.section = "Jobs longer than their lease",
                     .what = "lease 30 s, renewed every 10 s",
                     .file = "jobs-and-lease",
                     .changes = {R"(/algorithm/extension={"every":"10s"})"},
                     .measure = run_twice,
                     .expected = 0,
                     .runs = 10});
  return answers;
}

}  // namespace lockstep::known
