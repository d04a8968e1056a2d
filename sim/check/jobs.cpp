#include "sim/check/jobs.hpp"

#include <algorithm>

#include "sim/check/words.hpp"
#include "sim/check/violation_text.hpp"

namespace lockstep {
namespace {

/// "at 12.000 s, while worker-1 was still at it (for 8 s more)".
Violation twice(const Trace& trace, const JobRecord& job, const JobRecord::Double& runs) {
  const JobRun& first = *runs.first;
  const JobRun& second = *runs.second;
  const std::string_view first_name = trace.name_of(first.worker);
  const TrueTime at = second.begun.at;
  const bool at_once = second.begun < first.ended;
  const Duration together = at_once ? std::min(first.ended.at, second.ended.at) - at : Duration(0);
  Violation violation{.check = Check::ran_twice,
                      .at = at,
                      .lasted = together,
                      .clients = {first.worker, second.worker},
                      .resource = job.lock,
                      .fact = second.begun.fact,
                      .which = at_once ? ViolationCase::usual : ViolationCase::sequential};
  append_text(violation, "{} ran job {} again at {}, ", trace.name_of(second.worker), job.number, at);
  if (at_once)
    append_text(violation, "while {} was still running it; they overlapped for {}", first_name, together);
  else
    append_text(violation, "{} after {} had finished it", at - first.ended.at, first_name);
  if (job.runs.size() > 2) append_text(violation, "; it was started {} times in all", job.runs.size());
  violation.text += '.';
  return violation;
}

/// `running`: the run of an earlier job under the same lock that ended last; nullptr: there is none.
Violation never(const Trace& trace, const History& history, const JobRecord& job, const JobRun* running) {
  const Duration waited = history.end().at - job.due.at;
  Violation violation{
      .check = Check::never_ran, .at = job.due.at, .lasted = waited, .resource = job.lock, .fact = history.end().fact};
  append_text(violation, "Job {} was due at {} and never completed: when the run ended {} later, ", job.number, job.due.at, waited);
  if (!job.runs.empty()) {
    violation.which = ViolationCase::unfinished;
    const JobRun& last = job.runs.back();
    violation.clients.push_back(last.worker);
    append_text(violation, "{} had left it unfinished at {}.", trace.name_of(last.worker), last.ended.at);
  } else if (running != nullptr && job.due < running->ended) {
    violation.which = ViolationCase::skipped;
    append_text(violation, "no worker had started it; it was skipped while {} held the lock for an earlier job.",
                trace.name_of(running->worker));
  } else {
    violation.text += "no worker had started it.";
  }
  return violation;
}

}  // namespace

JobRecord::Double JobRecord::done_twice() const {
  for (std::size_t later = 1; later < runs.size(); ++later)
    for (std::size_t earlier = 0; earlier < later; ++earlier)
      if (!runs[earlier].was_cut_short_before(runs[later].begun)) return {&runs[earlier], &runs[later]};
  return {};
}

bool JobRecord::never_ran() const {
  return std::none_of(runs.begin(), runs.end(), [](const JobRun& run) { return run.is_done || run.is_open; });
}

std::vector<JobRecord> jobs_of(const Trace& trace, const History& history) {
  std::vector<JobRecord> jobs;
  const auto job_of = [&jobs](const Fact& fact) -> JobRecord& {
    const auto number = static_cast<std::size_t>(fact.value);
    while (jobs.size() < number) jobs.push_back({.number = static_cast<std::int64_t>(jobs.size()) + 1});
    return jobs[number - 1];
  };
  for (const std::size_t index : history.job_facts()) {
    const Fact& fact = trace.facts()[index];
    const Moment now{fact.at, index};
    JobRecord& job = job_of(fact);
    job.lock = fact.resource;
    if (fact.kind == FactKind::job_due) {
      job.due = now;
    } else if (fact.kind == FactKind::job_begun) {
      const Moment crash = history.crash_after(fact.process, index);
      job.runs.push_back({.worker = fact.process,
                          .begun = now,
                          .ended = crash ? crash : history.end(),
                          .is_open = !crash});
    } else {
      // Its worker's latest run; a worker does one thing after the other.
      const auto run = std::find_if(job.runs.rbegin(), job.runs.rend(),
                                    [&fact](const JobRun& one) { return one.worker == fact.process; });
      if (run == job.runs.rend()) continue;
      run->ended = now;
      run->is_done = fact.outcome == Outcome::yes;
      run->is_open = false;
    }
  }
  // One that a fast clock began too early has not been due when the run ends before that.
  std::erase_if(jobs, [](const JobRecord& job) { return !job.due; });
  return jobs;
}

void check_jobs(const Trace& trace, const History& history, std::vector<Violation>& violations) {
  if (history.job_facts().empty()) return;
  std::vector<const JobRun*> last_run(history.resource_count() + 1);  // by lock
  for (const JobRecord& job : jobs_of(trace, history)) {
    const JobRun*& last = last_run[job.lock.value];
    if (const JobRecord::Double runs = job.done_twice(); runs.second != nullptr)
      violations.push_back(twice(trace, job, runs));
    if (job.never_ran()) violations.push_back(never(trace, history, job, last));
    for (const JobRun& run : job.runs)
      if (last == nullptr || last->ended < run.ended) last = &run;
  }
}

}  // namespace lockstep
