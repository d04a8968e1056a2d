// The answer is about the system that the user described.
#include <catch2/catch_approx.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "extras/choose/diagnosis/diagnosis.hpp"
#include "extras/choose/sensitivity.hpp"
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

TEST_CASE("a guess about the structure is marked, and named as a risk", "[choose]") {
  Json system = question("node-redlock", "duration=20000", "1000/min", "5s");
  system.update({{"pauses", "never"}, {"partitions", "never"}, {"downtime", "1s"}});
  Advice advice = advice_of(system);
  add_sensitivity(system_of(system), {.jobs = 2, .effort = 16}, advice);
  CHECK_THAT(advice.simulated.at(0).text, ContainsSubstring("(guess), TTL"));
  CHECK_THAT(advice.opening.back().text, ContainsSubstring("only one server (--servers)"));
  system["servers"] = "one";
  CHECK_FALSE(advice_of(system).is_kept);
}

TEST_CASE("a duration that was not understood leaves no verdict", "[choose]") {
  const Advice advice = advice_of(question("laravel", "seconds=600 retry_after=90", "10/hour", "4m"));
  CHECK_THAT(advice.answer, Catch::Matchers::StartsWith("Your \"retry_after\"") && ContainsSubstring("No verdict") &&
                                !ContainsSubstring("None for"));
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

TEST_CASE("an answer begins with the simulated system and the unread code, and approves of neither", "[choose]") {
  const Advice advice =
      advice_of(question("redisson", "@Async void f() { lock.tryLock(0, 5, MINUTES); twice(); }", "nightly", "1min"));
  CHECK(advice.answer.starts_with(advice.simulated.at(0).text));
  for (const char* part : {"TTL 5 min, not renewed", "1 a day, on each of 3 hosts (guess)", "a refused run is skipped;",
                           "released after the work (guess)", "Not read: @Async and twice().", "No verdict: @Async"})
    CHECK_THAT(advice.answer, ContainsSubstring(part));
  CHECK_THAT(advice.answer, !ContainsSubstring("meets the target"));
  CHECK((advice.steps.at(0).kind == "keep" && !advice.steps.at(0).is_advised));
}

TEST_CASE("the work under a lock is listed, and changes nothing that is simulated", "[choose]") {
  for (const std::string lock : {"r.lock('a', timeout=120)", "@task(base=QueueOnce, once={'timeout': 120})",
                                 "@SchedulerLock(lockAtMostFor = '2m')", "$f->createLock('a', 120)"})
    for (const char* work :
         {"form.submit()", "mail.delay(order)", "Thread(target=work).start()", "time.sleep(5)",
          "http.get(url, timeout=10)", "cache.put(a, ttl=5)", "timedelta(seconds=5)", "duration = 7"}) {
      CAPTURE(lock, work);
      const JobSystem system = system_of({{"settings", lock + '\n' + work}});
      CHECK(system.lock == system_of({{"settings", lock}}).lock);
      CHECK(system.ttl == 2min);
      CHECK((system.doubt.empty() && system.unused_settings.empty()));
      CHECK_FALSE(system.unread_code.value().empty());
    }
}

TEST_CASE("an open library or schedule is asked for, and the option that is named settles it", "[choose]") {
  const std::pair<std::string, const char*> texts[] = {
      {"lock", "const ttl = 60000; const redlock = new Redlock([client]); await redlock.lock(resource, ttl)"},
      {"jobs", "$s->command('a')->hourly()->mondays()->between('8:00', '17:00')->onOneServer()"},
      {"jobs", "$s->command('a')\n  ->weekdays()\n  ->hourly()->onOneServer()"},
      {"jobs", "$s->command('a')->twiceDaily(1, 13)->onOneServer()"},
      {"jobs", "$s->command('a')->hourlyAt([0, 5])->onOneServer()"},
      {"jobs", "@Cron(CronExpression.EVERY_WEEKDAY) redlock.acquire(['a'], 5000)"},
      {"jobs", "schedule: \"0 0 */2 * 1\""}};
  for (const auto& [key, text] : texts) {
    CAPTURE(text);
    const JobSystem open = system_of({{"settings", text}});
    CHECK_FALSE(open.doubt.empty());
    CHECK_THAT(format_problems("", open.unused), ContainsSubstring("--" + key));
    CHECK(system_of({{"settings", text}, {key, key == "lock" ? "node-redlock" : "0 8-17 * * MON"}}).doubt.empty());
  }
  CHECK(system_of({{"settings", "crontab(minute=0, hour=9, day_of_month='1-7', day_of_week='mon')"}}).jobs / 24h == 30);
}

TEST_CASE("Hangfire fires a tick once, and its runs queue for the attribute's timeout", "[choose]") {
  for (const char* library : {"hangfire", "hangfire-postgres", "hangfire-redis"})
    for (const char* takes : {"10ms", "15min"})
      CHECK(estimate_of(question(library, "[DisableConcurrentExecution(36000)]", "hourly", takes)).doubled.value == 0);
  const Advice advice =
      advice_of(question("hangfire-postgres", "[DisableConcurrentExecution(36000)]", "* * * * *", "65s"));
  CHECK_FALSE(advice.is_kept);
  CHECK_THAT(advice.answer, ContainsSubstring("2 h a day") && !ContainsSubstring("meets"));  // 1440 times 5 s
}

TEST_CASE("a clock must jump by the whole TTL to break a lock that is tried once per tick", "[choose]") {
  Json system = question("shedlock", "lockAtMostFor=PT30S lockAtLeastFor=PT30S", "nightly", "10s");
  system["symptom"] = "ran-twice";
  Advice advice = advice_of(system);
  add_causes(system_of(system), {.jobs = 2}, advice);
  std::string conditions;
  for (const PossibleCause& cause : advice.causes) conditions += cause.condition;
  CHECK_THAT(conditions, ContainsSubstring("a host's clock jumps over 30 s ahead"));
}

TEST_CASE("without a verdict, no alternative is simulated and no given option is asked for", "[choose]") {
  const Advice advice =
      advice_of({{"ttl", "60s"}, {"settings", "Lock(r, expire=60, auto_renewal=True).acquire(blocking=False)"}});
  CHECK(advice.searched.size() == 1);
  CHECK_THAT(advice.doubt, ContainsSubstring("auto_renewal") && !ContainsSubstring("--ttl"));
  CHECK_THAT(system_of({{"settings", "await redlock.using(['a'], 5000, work);"}}).doubt, ContainsSubstring("--renew"));
  CHECK(system_of({{"settings", "ONCE_DEFAULT_TIMEOUT = 2 * 60"}}).ttl == 2min);
}

TEST_CASE("options of the lock that are not simulated leave no good news", "[choose]") {
  CHECK_THAT(advice_of(question("redisson", "codec: json", "1/day", "100ms")).opening.at(1).text,
             ContainsSubstring("No verdict"));
  const auto unused = [](const char* text) { return system_of({{"settings", text}}).unused_settings; };
  CHECK(unused("$s->job(new Mail)->hourly()->onOneServer();").size() == 1);
  CHECK(unused("clusterCheckinInterval=9000, org.quartz.jobStore.isClustered=false").size() == 1);
  CHECK(unused("clusterCheckinInterval=9000, org.quartz.jobStore.isClustered=true").empty());
  CHECK(unused("@task(base=QueueOnce, once={'timeout': 60, 'unlock_before_run': True})").size() == 1);
  CHECK(unused("sidekiq_options retry: 10, lock: :until_executing, lock_ttl: 60").size() == 1);
  CHECK(unused("sidekiq_options retry: 10, lock: :until_executed, lock_ttl: 60").empty());
}

TEST_CASE("the printed code waits as the pasted one", "[choose]") {
  Json system = question("redisson", "lock.tryLock(0, 30, TimeUnit.SECONDS)", "100/day", "100ms");
  CHECK_THAT(advice_of(system).settings.at(0), ContainsSubstring("tryLock(0, "));
  system["waits"] = "forever";  // in a loop
  CHECK(system_of(system).waits == endless_wait);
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
