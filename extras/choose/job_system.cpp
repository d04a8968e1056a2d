#include "extras/choose/job_system.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "lab/input/units.hpp"
#include "lab/scenario/format/settings.hpp"
#include "extras/choose/caveats.hpp"
#include "extras/choose/library_settings.hpp"
#include "extras/choose/option.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/trial_scenario.hpp"

namespace lockstep::choose {
namespace {

constexpr Word writes_words[] = {{"read_then_write", "a read at the start, and a write that depends on it at the end"},
                                 {"at_the_end", "one blind write at the end"},
                                 {"throughout", "ten read-modify-write cycles"}};
constexpr Word servers_words[] = {{"one", "a single node"},
                                  {"replica", "replicated, with automatic failover"},
                                  {"five", "five independent nodes"},
                                  {"three-independent", "three independent nodes"}};
constexpr Word shape_words[] = {
    {"jobs", "a lock per job. Every job has a rival that wants to run it, and jobs never share a lock"},
    {"scheduled", "every host fires the job on each tick"},
    {"leader", "one process leads all month, and standbys wait to take over"},
    {"hot-key", "all jobs contend for one lock"}};

constexpr Word phase_words[] = {{"same", "at the same time by their clocks, as with cron"},
                                {"own", "each a period after its own last attempt, as with fixedDelay"}};
constexpr Word symptom_words[] = {{"none", "nothing has gone wrong"},
                                  {"ran-twice", "a job ran twice, or two processes held the lock"},
                                  {"stuck", "nobody gets the lock"},
                                  {"stepped-down", "the leader lost its lease"}};

constexpr Setting rows[] = {
    setting<&JobSystem::jobs>("jobs", "the job rate, such as 20/min or nightly, or a cron expression")
        .as_rate(1us, "at most a million jobs per second"),
    setting<&JobSystem::takes>("takes", "the job duration: 2-40s, 'p50 5ms, p99 50ms', or a file of measurements"),
    setting<&JobSystem::polls>("polls", "the retry interval of a rival that waits for the lock"),
    setting<&JobSystem::writes>("writes", "when a job accesses the protected data").one_of(writes_words),
    setting<&JobSystem::pauses>("pauses", "how often a process pauses (garbage collection, a busy host): 6/min, never")
        .as_rate(1ms, "at most 1000/s"),
    setting<&JobSystem::pause>("pause", "the pause duration: 'usually 50ms, 1 in 1000 over 5s', or a file such as a GC log"),
    setting<&JobSystem::servers>("servers", "the lock servers: a product, a node count, or one of").one_of(servers_words),
    setting<&JobSystem::crashes>("crashes", "how often a lock server crashes: 2/year, never").as_rate(1s, "at most 1/s"),
    setting<&JobSystem::lock>("lock", "the lock in use: a library, or a name from `lockstep list algorithms`"),
    setting<&JobSystem::ttl>("ttl", "its TTL, lease duration or session timeout, or forever"),
    setting<&JobSystem::renew>("renew", "its renewal period, or never").by_default("never"),
    setting<&JobSystem::fencing>("fencing", "the store rejects stale fencing tokens"),
    setting<&JobSystem::shape>("shape", "how the system uses the lock").one_of(shape_words),
    setting<&JobSystem::hosts>("hosts", "how many processes compete for one lock").from(1, 1'000),
    setting<&JobSystem::watch>("watch", "the holder stops when its library signals a lost lock"),
    setting<&JobSystem::durable>("durable", "a lock server keeps its locks over a restart, where persistence is optional"),
    setting<&JobSystem::downtime>("downtime", "how long a crashed lock server is down"),
    setting<&JobSystem::partitions>("partitions", "how often a worker is cut off from the lock servers: 4/year, never")
        .as_rate(1s, "at most 1/s"),
    setting<&JobSystem::partition>("partition", "the partition duration"),
    setting<&JobSystem::skew>("skew", "scheduled jobs: the clock skew between the first host and the last"),
    setting<&JobSystem::hold_at_least>("hold_at_least", "scheduled jobs: the minimum hold time of the lock").or_zero(),
    setting<&JobSystem::recover_within>("recover_within", "the longest that a crashed holder may block the lock")
        .by_default("no limit"),
    setting<&JobSystem::tolerate>("tolerate", "the rate of duplicates that needs no change, such as 1/year, or 0")
        .as_rate(1us, "at most a million per second"),
    setting<&JobSystem::pooled>("pooled", "SQL connections go through a transaction pooler, such as PgBouncer"),
    setting<&JobSystem::outage>("outage", "a leader: the outage of all lock servers that it must survive").by_default("none"),
    setting<&JobSystem::settings>("settings", "the lock's call, annotation or configuration as it stands, with its schedule"),
    setting<&JobSystem::renew_deadline>("renew_deadline", "a leader: for how long it tries to renew before it steps down")
        .by_default("the library's"),
    setting<&JobSystem::idle_timeout>("idle_timeout", "SQL: the idle time after which a session is ended, and its locks")
        .by_default("never"),
    setting<&JobSystem::recovers>("recovers", "the scheduler runs the job of a failed holder again at once"),
    setting<&JobSystem::phase>("phase", "scheduled jobs: when the hosts fire").one_of(phase_words),
    setting<&JobSystem::symptom>("symptom", "what went wrong, to be told its likely causes").one_of(symptom_words),
    setting<&JobSystem::seen>("seen", "how often that happens: 3/week, once, always")
        .as_rate(1us, "at most a million per second")
        .by_default("not stated"),
    setting<&JobSystem::noticed>("noticed",
                                 "what else you saw. Of two runs: together, overlap, sequential. Of a stuck lock: owner-gone, "
                                 "owner-idle, owner-busy, no-owner. Of a leader: alone, with-others. At that time: restart (of a "
                                 "client), server-restart, timeouts, load, long-job, job-error"),
    setting<&JobSystem::waits>("waits", "scheduled jobs: for how long a host waits for a held lock: no, 5s, forever")
        .or_zero().by_default("the library's"),
    setting<&JobSystem::once_per_tick>("once_per_tick", "Laravel's scheduler: the task has onOneServer()"),
    setting<&JobSystem::may_overlap>("may_overlap", "Laravel's scheduler: the task lacks withoutOverlapping()"),
};

/// "usually 50ms, 1 in 1000 over 5s": a median and a percentile.
std::optional<Json> usual_length(std::string_view text) {
  constexpr std::string_view usually = "usually ", one_in = ", 1 in ", over = " over ";
  if (text.substr(0, usually.size()) != usually) return std::nullopt;
  const std::size_t comma = text.find(one_in), at_over = text.find(over);
  if (comma == std::string_view::npos || at_over == std::string_view::npos || at_over < comma) return std::nullopt;
  const std::string median(text.substr(usually.size(), comma - usually.size()));
  const std::string count(text.substr(comma + one_in.size(), at_over - comma - one_in.size()));
  const std::string length(text.substr(at_over + over.size()));
  const double rare = std::atof(count.c_str());
  if (rare <= 2) return std::nullopt;
  return Json{{"median", median}, {fmt::format("p{:.10g}", 100 - 100 / rare), length}};
}

std::string watch_words(const Option& option) {
  if (algorithm_of(option).loss_signal == LossSignal::callback) return "yes: the library's callback stops a holder that loses the lock";
  if (option.watch && can_watch(option)) return "yes: a holder stops when it learns that the lock is lost";
  if (option.watch) return "yes: where a lock signals its loss; the one in use does not, so its holder keeps working";
  return "no: a holder that loses the lock keeps working";
}

std::string shape_text(const JobSystem& system) {
  const Word& word = shape_words[static_cast<std::size_t>(system.shape)];
  std::string text = fmt::format("{}: {}", word.name, word.text);
  const Duration mean = system.takes.expected();
  if (system.shape == Workload::jobs && mean > system.jobs)
    text += fmt::format(". One shared lock would pass at most {}: see --shape hot-key", rate_words(mean));
  return text;
}

/// Empty: the setting has no effect on this system.
std::string words_of_setting(const Setting& row, const JobSystem& system, const Option& option) {
  const std::string_view key = row.name;
  if ((key == "skew" || key == "hold_at_least") && system.shape != Workload::scheduled) return "";
  if ((key == "jobs" && system.shape == Workload::leader) || (key == "durable" && option.setup->keeps_data)) return "";
  const LibraryTerms& terms = terms_of(option);
  if (key == "settings" || (key == "phase" && system.shape != Workload::scheduled)) return "";
  if ((key == "symptom" || key == "seen" || key == "noticed") && system.symptom == Symptom::none) return "";
  if (key == "noticed") return system.noticed;
  if (key == "skew" && system.is_out_of_phase()) return "";
  if (const Word& word = phase_words[static_cast<std::size_t>(system.phase)]; key == "phase") return fmt::format("{}: {}", word.name, word.text);
  if (key == "waits") return can_wait(system, option) ? waits_text(option.waits) : "";
  if ((key == "once_per_tick" || key == "may_overlap") && terms.setting(LibrarySetting::Means::once_per_tick) == nullptr) return "";
  if (key == "recovers" && terms.setting(LibrarySetting::Means::recovers) == nullptr) return "";
  if (key == "idle_timeout" && terms.setting(LibrarySetting::Means::idle_timeout) == nullptr) return "";
  if (key == "renew_deadline") return option.deadline ? setting_words(*option.deadline) : "";
  if (key == "lock" && !option.library.empty()) return fmt::format("{}: simulated as {}", option.library, option.lock);
  if (key == "polls" && terms.grace > 0s) return setting_words(option.ttl - terms.grace) + ": at each check-in";
  if (key == "ttl" && option.ttl == LockOptions::no_ttl) return "forever: it never expires";
  if (key == "ttl" && (!has_ttl(option) || option.expires_when_idle)) return "";
  if (key == "shape") return shape_text(system);
  if (key == "watch") return watch_words(option);
  if (key == "servers") return std::string(option.setup->text);
  if (key == "durable" && !system.durable) return "no: a restarted server has lost its locks";
  if ((key == "pooled" && algorithm_of(option).service != "sql") || (key == "outage" && system.shape != Workload::leader)) return "";
  if (key == "tolerate" && system.tolerates_none()) return "none: settings are tuned for " + count_words(system.target()) + " a month";
  if (key == "renew" && option.has_fixed_lease) return "never: a lease time turns the watchdog off";
  if (key == "tolerate") return count_words(system.target()) + " a month";
  if (key == "hosts" && system.hosts > rivals_max + 1)
    return fmt::format("{}: {} of them take part in each simulated fault", system.hosts, rivals_max + 1);
  if (key == "renew" && algorithm_of(option).stays_alive) {
    const std::optional<Duration> period = renewal_period(option);
    return (period ? setting_words(*period) : "auto") + ": by the library";
  }
  const void* value = value_in(row, &system);
  if (value == nullptr) return std::string(row.fallback);
  if (row.is_rate) return rate_words(*static_cast<const Duration*>(value));
  std::string text = value_text(row, value);
  std::replace(text.begin(), text.end(), '_', ' ');
  if (key == "takes" && system.shape == Workload::leader) text += ": for each of the leader's back-to-back updates";
  return text;
}

}  // namespace

constexpr ObjectSettings job_system_settings =
    describes<JobSystem>("job_system", "A system that needs a lock", rows)
        .expecting("an object such as {\"jobs\": \"20/min\", \"takes\": \"2s..40s\", \"ttl\": \"30s\"}");

double JobSystem::jobs_a_month() const {
  return 30.0 * 24 * 3600 * 1e9 / static_cast<double>(jobs.count());
}

Duration JobSystem::shortest_gap() const { return gaps.empty() ? jobs : *std::min_element(gaps.begin(), gaps.end()); }

std::string waits_text(Duration waits) { return waits == 0s ? "no" : waits == endless_wait ? "forever" : format_duration(waits); }

bool JobSystem::is_given(std::string_view key) const { return std::find(given.begin(), given.end(), key) != given.end(); }

double JobSystem::target() const {
  if (tolerate && !tolerates_none()) return ratio(a_month, *tolerate);
  return shape == Workload::leader ? 1 : std::min(1.0, jobs_a_month() / 1'000);
}

Json value_of_text(std::string_view text) {
  if (!text.empty() && (text.front() == '{' || text.front() == '[' || text == "true" || text == "false")) {
    Json json = Json::parse(text, nullptr, false);
    if (!json.is_discarded()) return json;
  }
  if (text == "yes" || text == "no") return text == "yes";
  if (const std::size_t dots = text.find(".."); dots != std::string_view::npos)
    return {{"uniform", {std::string(text.substr(0, dots)), std::string(text.substr(dots + 2))}}};
  return usual_length(text).value_or(std::string(text));
}

std::vector<Assumption> assumptions_of(const Json& json, const JobSystem& system) {
  const Option option = options_for(system, false).front();
  const Algorithm& lock = algorithm_of(option);
  std::vector<Assumption> assumptions;
  for (const Setting& row : rows) {
    if (row.name == "settings") continue;  // each stands with its key
    const bool is_used = json.contains(row.name) && (row.name != "pause" || system.is_given("pause"));
    const bool is_given = is_used || system.is_given(row.name) || (row.name == "renew" && lock.stays_alive) ||
                          (row.name == "watch" && lock.loss_signal == LossSignal::callback);
    const auto remark = system.remarks.find(row.name);
    std::string text = remark != system.remarks.end() ? remark->second : words_of_setting(row, system, option);
    if (row.name == "pause" && !is_given && system.pauses != never_happens) text += ": " + pause_count_words(system, option);
    if (const LibrarySetting* own = setting_for_key(option, row.name); own != nullptr && !text.empty() && row.name != "waits")
      text += fmt::format(" ({}{})", !system.is_given(row.name) && has_default(*own, option) ? "the default of " : "", own->name());
    for (const Problem& problem : system.unused)
      if (problem.pointer.substr(1) == row.name) text = problem.found;
    if (is_given || !text.empty())
      assumptions.push_back({std::string(row.name), text.empty() ? "has no effect on this system" : text, is_given});
  }
  return assumptions;
}

}  // namespace lockstep::choose
