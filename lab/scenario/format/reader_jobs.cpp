// Jobs, and the workers that do them: clients without steps of their own.
#include <algorithm>
#include <cmath>

#include "lab/input/limits.hpp"
#include "lab/scenario/format/reader_parts.hpp"
#include "lab/input/units.hpp"

namespace lockstep::reading {
namespace {

/// How many jobs are under way at a time, on average, if there is always somebody to do them.
double jobs_at_once(const JobsSpec& jobs) {
  return static_cast<double>(jobs.takes.expected().count()) / static_cast<double>(jobs.interval().count());
}

/// So many that a job hardly ever waits for one, even when all are done twice; planned jobs have several to choose from.
std::uint32_t enough_workers(const JobsSpec& jobs) {
  if (jobs.every) return 3;
  const double at_once = 2 * jobs_at_once(jobs);
  const double enough = std::ceil(at_once + 4 * std::sqrt(at_once)) + 2;
  return static_cast<std::uint32_t>(std::min(enough, static_cast<double>(limits::job_workers)));
}

/// More work than can be done makes a queue that grows as long as the run goes on, and numbers that depend on its length.
void check_load(ObjectCursor& object, const JobsSpec& jobs) {
  if (jobs.every) return;  // who is busy when the next one is due leaves it to others
  const double at_once = jobs_at_once(jobs);
  if (jobs.workers != 0 && jobs.workers <= at_once && jobs.lock == JobLock::each) {
    object.take("workers")->complain(
        "are too few: each runs one job at a time, and the mean number of running jobs is " + std::to_string(std::lround(at_once)) +
        "; omit the key to get enough workers");
  }
  const bool comes_back = jobs.polls || (jobs.if_refused == JobRefused::wait && !jobs.wait_at_most);
  if (jobs.lock == JobLock::all && comes_back && at_once >= 1) {
    object.take("lock")->expected("one lock per job, or fewer or shorter jobs",
                                  "one lock for jobs that take " + format_duration(jobs.takes.expected()) +
                                      " on average and arrive every " + format_duration(*jobs.between));
  }
}

void check_jobs(ObjectCursor& object, const JobsSpec& jobs, Reading& reading) {
  const double expected =
      static_cast<double>(reading.scenario.duration.count()) / static_cast<double>(jobs.interval().count());
  if (expected > limits::jobs)
    object.take(jobs.every ? "every" : "rate")
        ->expected("at most " + std::to_string(static_cast<std::int64_t>(limits::jobs)) + " jobs in a run",
                                  "about " + std::to_string(std::llround(expected)) + " in " +
                                      format_duration(reading.scenario.duration));
  const Duration last = jobs.last_due(reading.scenario.duration);
  if (jobs.every && *jobs.every > last)
    object.take("every")->expected("at most " + format_duration(last) +
                                   ", so that a job is due early enough to run twice before the run ends");
  check_load(object, jobs);
  if (jobs.every && !object.has("lock") && jobs.takes.quantile(0.999) > *jobs.every)
    reading.notes.insert("A job can outlast the period, but each tick has its own lock, so runs of different ticks overlap "
                         "unnoticed. If they share one, as in ShedLock, set /jobs/lock to \"all\".");
  if (jobs.writes != JobWrites::never && reading.reads_stores && reading.scenario.stores.empty())
    object.take("writes")->complain("needs a store to write to: add /storage, such as {\"name\": \"db\"}");
}

}  // namespace

void read_jobs(ObjectCursor& root, Reading& reading) {
  const auto at = root.take("jobs");
  if (!at) return;
  ObjectCursor object(*at, ObjectKind::jobs);
  if (!object) return;
  JobsSpec jobs;
  const std::size_t problems = reading.problems.count();
  read_settings(object, jobs_settings, &jobs, reading);
  check_times(object, jobs.worker, reading);
  if (!object.has("rate") && !object.has("every"))
    object.missing("rate", "the job arrival rate, such as \"20/min\", or \"every\" for scheduled jobs");
  if (object.has("rate") && object.has("every"))
    object.take("every")->complain("contradicts \"rate\": jobs either arrive at random or are scheduled");
  if (reading.problems.count() == problems) check_jobs(object, jobs, reading);
  object.finish();
  if (reading.problems.count() != problems) return;

  Scenario& scenario = reading.scenario;
  jobs.first_worker = scenario.clients.size();
  std::vector<std::string>& members = reading.populations[std::string(job_workers)];
  const std::uint32_t count = jobs.workers == 0 ? enough_workers(jobs) : jobs.workers;
  for (std::uint32_t i = 1; i <= count; ++i) {
    ClientSpec worker = jobs.worker;
    worker.name = std::string(job_workers) + '-' + std::to_string(i);
    if (!declare(worker.name, Role::client, worker.site, *at, reading)) return;
    members.push_back(worker.name);
    scenario.clients.push_back(std::move(worker));
  }
  note_tasks(*at, jobs.first_worker, reading);
  if (jobs.lock == JobLock::all) reading.locks.insert(job_lock_name(jobs, 1));
  scenario.jobs = std::move(jobs);
}

}  // namespace lockstep::reading
