// The answer is about the system that the user described.
#include <catch2/catch_approx.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "sim/choose/sensitivity.hpp"
#include "tests/choose/choose_support.hpp"

namespace lockstep::choose::testing {
namespace {

using Catch::Approx;
using Catch::Matchers::ContainsSubstring;

Json question(const char* lock, const char* settings, const char* jobs, const char* takes) {
  return {{"lock", lock}, {"settings", settings}, {"jobs", jobs}, {"takes", takes}};
}

TEST_CASE("a host that waits repeats every tick, and the advised code does not wait", "[choose]") {
  const Json blocking = question("redis-py", "timeout=60", "hourly", "10s");
  CHECK(estimate_of(blocking).doubled.value == Approx(720));
  CHECK_THAT(advice_of(blocking).settings.at(1), ContainsSubstring("blocking=False"));
  CHECK(estimate_of(question("redis-py", "timeout=60, blocking=False", "hourly", "10s")).doubled.value < 1);
}

TEST_CASE("onOneServer claims a tick, and keeps no runs apart", "[choose]") {
  Json system = question("laravel-scheduler", "onOneServer=true", "every 5m", "8m");
  CHECK(estimate_of(system).overlapping == Approx(8640));
  system.update({{"takes", "1s"}, {"skew", "55s"}});
  CHECK(estimate_of(system).doubled.value == 0);
}

TEST_CASE("advice stays with the library while a setting will do", "[choose]") {
  CHECK(advice_of({{"ttl", "60s"}, {"hold_at_least", "60s"}, {"jobs", "hourly"}, {"takes", "1s"}}).is_kept);
  CHECK(advice_of(question("redis-py", "timeout=5", "every 5m", "200ms")).findings[0].option.lock == "redis-py-lock");
}

TEST_CASE("skipped runs and uneven ticks are counted", "[choose]") {
  const Json held = question("shedlock", "lockAtMostFor=PT10M lockAtLeastFor=PT5M", "* * * * *", "2s");
  CHECK(estimate_of(held).skipped == Approx(0.8 * 43200).epsilon(0.05));
  CHECK_FALSE(advice_of(held).is_kept);
  CHECK(estimate_of(question("shedlock", "lockAtMostFor=PT10M", "*/45 * * * *", "20m")).overlapping ==
        Approx(720).epsilon(0.1));
}

TEST_CASE("a guess about the structure stands on the Change line", "[choose]") {
  Json system = question("node-redlock", "duration=20000", "1000/min", "5s");
  system.update({{"pauses", "never"}, {"partitions", "never"}, {"downtime", "1s"}});
  Advice advice = advice_of(system);
  add_sensitivity(system_of(system), {.jobs = 2, .effort = 16}, advice);
  CHECK_THAT(advice.opening.at(1).text, ContainsSubstring("--servers five"));
  system["servers"] = "one";
  CHECK_FALSE(advice_of(system).is_kept);
}

TEST_CASE("a duration that was not understood leaves no verdict", "[choose]") {
  const Advice advice = advice_of(question("laravel", "seconds=600 retry_after=90", "10/hour", "4m"));
  CHECK_THAT(advice.answer, Catch::Matchers::StartsWith("Your \"retry_after\"") && ContainsSubstring("No verdict") &&
                                !ContainsSubstring("Keep"));
}

TEST_CASE("a pasted text gives the library, its settings and the schedule", "[choose]") {
  const std::pair<const char*, const char*> texts[] = {
      {"shedlock",
       "@Scheduled(cron = \"0 */5 * * * *\")\r\n@SchedulerLock(name = \"a\", lockAtMostForString = \"PT2M\")"},
      {"shedlock", "jobs:\n  cron: 0 0/5 * * * ?  # not 0 0 * * * ?\n  lock-at-most-for: 2m"},
      {"laravel-scheduler", "$schedule->command('a')->everyFiveMinutes()->withoutOverlapping(2);"},
      {"redsync", "c.AddFunc(\"*/5 * * * *\", job)\nrs.NewMutex(\"a\", redsync.WithExpiry(2*time.Minute))"}};
  for (const auto& [lock, text] : texts) {
    CAPTURE(text);
    const JobSystem system = system_of({{"settings", text}});
    CHECK(system.lock == lock);
    CHECK(system.ttl == 2min);
    CHECK(system.jobs == 5min);
    CHECK(system.doubt.empty());
  }
}

TEST_CASE("a task without a lock gets no verdict, and two tasks are not merged", "[choose]") {
  const std::string task = "$schedule->command('a')->dailyAt('02:00')";
  CHECK_FALSE(system_of({{"lock", "laravel-scheduler"}, {"settings", task}}).doubt.empty());
  CHECK_THAT(format_problems("", read_system({{"settings", task + "->onOneServer();" + task}}).problems),
             ContainsSubstring("2 schedules"));
  CHECK(system_of({{"lock", "redis-py"}, {"settings", "Lock(client, 'a:b', timeout=10 * 60)"}}).ttl == 10min);
}

TEST_CASE("a call that is not simulated is named, and leaves no verdict if it moves the work or renews", "[choose]") {
  const auto pasted = [](const char* text) { return system_of({{"settings", text}}); };
  CHECK_THAT(pasted("$s->job(new Mail)->hourly()->onOneServer();").doubt, ContainsSubstring("queue"));
  CHECK_THAT(pasted("await redlock.using(['a'], 5000, work);").doubt, ContainsSubstring("--renew"));
  const Json system = question("redisson", "@Async void f() { lock.lock(); twice(); }", "1/day", "100ms");
  CHECK_THAT(advice_of(system).opening.at(1).text,
             ContainsSubstring("code was not checked") && ContainsSubstring("Not read: @Async and twice()."));
}

TEST_CASE("settings that are not used keep no lock, and neither does a store on each host", "[choose]") {
  CHECK_THAT(system_of(question("quartz", "org.quartz.jobStore.isClustered=false", "1/day", "1s")).doubt,
             ContainsSubstring("its own lock"));
  CHECK_THAT(advice_of(question("redisson", "codec: json", "1/day", "100ms")).opening.at(1).text,
             ContainsSubstring("No verdict"));
  const auto unused = [](const char* text) { return system_of({{"settings", text}}).unused_settings; };
  CHECK(unused("@task(base=QueueOnce, once={'timeout': 60, 'unlock_before_run': True})").size() == 1);
  CHECK(unused("sidekiq_options retry: 10, lock: :until_executing, lock_ttl: 60").size() == 1);
  CHECK(unused("sidekiq_options retry: 10, lock: :until_executed, lock_ttl: 60").empty());
}

TEST_CASE("the printed code waits as the pasted one, and a transaction around it leaves no verdict", "[choose]") {
  Json system = question("redisson", "lock.tryLock(0, 30, TimeUnit.SECONDS)", "100/day", "100ms");
  CHECK_THAT(advice_of(system).settings.at(0), ContainsSubstring("tryLock(0, "));
  system["settings"] = "@Transactional void f() { lock.lock(); }";
  CHECK_THAT(system_of(system).doubt, ContainsSubstring("after the release"));
}

TEST_CASE("every value that an answer prints is accepted, and means the same", "[choose]") {
  CHECK(system_of({{"lock", "jdbclockregistry"}}).ttl == 10s);
  CHECK(system_of({{"lock", "hangfire"}, {"servers", "postgres"}}).library == "hangfire-postgres");
  CHECK(system_of({{"settings", "c.UsePostgreSqlStorage(db); [DisableConcurrentExecution(60)]"}}).library ==
        "hangfire-postgres");
  CHECK(system_of({{"lock", "hangfire"}, {"servers", "SQL Server"}, {"hosts", 1}}).is_on_sql_server);
  for (const LibraryTerms& terms : library_terms())
    for (const char* jobs : {"20/min", "hourly"}) {
      Json given = {{"lock", terms.library.empty() ? "set-token" : terms.library}};
      if (system_of(given).shape != Workload::leader) given["jobs"] = jobs;
      for (const Assumption& printed : assumptions_of(given, system_of(given))) {
        Json again = given;
        // An explanation may follow.
        const std::string value = printed.text.substr(0, std::min(printed.text.find(": "), printed.text.find(" (")));
        again[printed.key] = value_of_text(value);
        const ReadSystem read = read_system(again);
        CAPTURE(again.dump());
        CHECK(format_problems("", read.problems) == format_problems("", {}));
        if (!read.problems.empty() || !read.system.unused.empty()) continue;
        for (const Assumption& one : assumptions_of(again, read.system))
          if (one.key == printed.key) CHECK_THAT(one.text, Catch::Matchers::StartsWith(value));
      }
    }
}

}  // namespace
}  // namespace lockstep::choose::testing
