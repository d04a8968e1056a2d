// What every lock of the registry promises, on every deployment of its service. A new lock is tested without a line
// here.
#include <algorithm>
#include <functional>

#include "algorithms/registry.hpp"
#include "sim/services/list/services.hpp"
#include "tests/analysis/contract/support.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::contract {
namespace {

constexpr Duration ttl = 20s;
constexpr Duration start = 10s;  // every cluster has a leader by then

Json acquire() { return {{"acquire", "job"}}; }
Json release() { return {{"release", "job"}}; }
Json work(Duration length) { return {{"work", format_duration(length)}}; }

/// One lock on one deployment.
struct Subject {
  const Algorithm& lock;
  const Setup& setup;
  Json json;

  /// An idempotency key is granted once, and a finished request is remembered.
  bool is_reusable() const { return lock.name != "idempotency-key"; }
  bool expires() const { return lock.uses("ttl") && !lock.stays_alive && !json["algorithm"].contains("extension"); }

  void renew() {
    if (lock.uses("extension")) json["algorithm"]["extension"] = {{"every", "5s"}};
  }

  /// The client stays alive after its steps, so the end of its session cleans up nothing. It watches, so a false loss
  /// signal shows as abandoned work.
  Json& add(const std::string& name, Duration starts, const std::vector<Json>& steps) {
    Json& client = json["clients"][name];
    client = {{"starts", format_duration(starts)}, {"on_refused_renewal", "leave"}, {"does", steps}};
    client["does"].push_back({{"sleep", "10h"}});
    if (name != "holder" && !lock.excluded_by.empty()) client["algorithm"] = {{"name", lock.excluded_by}};
    return client;
  }

  /// Limits the acquire with this index.
  void limit(Json& client, std::size_t step, Duration wait) const {
    client["does"][step]["if_refused"] = "continue";
    if (lock.retries_itself)
      client["algorithm"]["retry_count"] = wait / 1s;
    else
      client["does"][step]["within"] = format_duration(wait);
  }

  Run run_for(Duration length) {
    json["duration"] = format_duration(start + length);
    return run(parse(json));
  }

  /// A newcomer gets the lock at its first try, long before anything left over could expire.
  void check_nothing_left_behind(const Run& before) {
    TrueTime last{};
    for (const Acquisition& one : before.history.acquisitions()) {
      if (!one.granted) continue;
      REQUIRE(one.released);
      last = std::max(last, one.released.at);
    }
    limit(add("newcomer", last.since_zero() + 1s, {acquire(), release()}), 0, 0s);
    const Run after = run_for(last.since_zero());
    CHECK(static_cast<bool>(acquisitions_of(after, "newcomer").at(0).granted) == is_reusable());
  }
};

Json scenario_for(const Algorithm& lock, const Setup& setup, int seed) {
  Json algorithm = {{"name", lock.name}, {"retry_count", "forever"}, {"retry_delay", "1s"}};
  if (lock.uses("ttl")) algorithm["ttl"] = format_duration(ttl);
  if (lock.uses("permits")) algorithm["permits"] = 1;
  if (lock.uses("release_on_cancel")) algorithm["release_on_cancel"] = "own_version";
  if (lock.uses("on_one_server")) algorithm["on_one_server"] = false;
  return patched(patched({{"seed", seed}, {"algorithm", algorithm}}, setup.scenario),
                 R"({"network": {"one_way_delay": {"uniform": ["200us", "2ms"]}},
                     "bounds": {"stuck_lock": "10h", "starvation": "10h"}})");
}

void for_every_lock(int seeds, const std::function<void(Subject&)>& test) {
  for (const Algorithm& lock : algorithms()) {
    for (const Setup& setup : service_named(lock.service).setups) {
      if (lock.is_latch || lock.majority != (setup.servers == Servers::five)) continue;
      for (int seed = 1; seed <= seeds; ++seed) {
        INFO(lock.name << " on " << setup.text << ", seed " << seed);
        Subject subject{lock, setup, scenario_for(lock, setup, seed)};
        test(subject);
      }
    }
  }
}

void check_hold(Subject subject, Duration hold) {
  INFO("a hold of " << format_duration(hold) << " with " << subject.json["algorithm"].dump());
  subject.add("holder", start, {acquire(), work(hold), release()});
  subject.add("rival", start + 1s, {acquire(), work(1s), release()});
  const Run run = subject.run_for(hold + ttl);
  const Acquisition holder = acquisitions_of(run, "holder").at(0);
  const Acquisition rival = acquisitions_of(run, "rival").at(0);
  CHECK(holder.why_ended == BeliefEnd::released);
  CHECK(holder.belief_ended.at - holder.granted.at == hold);
  if (subject.expires() && hold > ttl) {
    CHECK(rival.granted.at >= holder.started.at + ttl);
    // This recipe's mistake is that every refused attempt renews the holder's key.
    if (subject.lock.name != "setnx-expire-always") CHECK(rival.granted.at < holder.granted.at + ttl + 5s);
    return;
  }
  CHECK(std::none_of(run.violations.begin(), run.violations.end(), [&](const Violation& violation) {
    return violation.check != Check::foreign_release || subject.lock.name != "setnx-expire-always";
  }));
  CHECK(holder.release_outcome == Outcome::yes);
  CHECK(run.history.lapses(holder).empty());
  if (subject.is_reusable()) CHECK(rival.granted.at < holder.released.at + 6s);
  if (hold < 10 * ttl) subject.check_nothing_left_behind(run);
}

void check_no_violation(const Subject& subject, const Run& run) {
  INFO(violations_of(run));
  if (subject.lock.name != "setnx-expire-always") CHECK(run.violations.empty());
}

TEST_CASE("without a fault, holds from 1 ms to many TTLs end as the lock promises", "[contract]") {
  for (const Duration hold : {Duration(1ms), ttl / 2, ttl * 10 / 3, quick::or_full(10, 100) * ttl}) {
    for_every_lock(hold > 10 * ttl || quick::is_on() ? 1 : 3, [hold](Subject& subject) {
      check_hold(subject, hold);
      subject.renew();
      if (subject.lock.uses("extension")) check_hold(subject, hold);
    });
  }
}

TEST_CASE("a nested try, granted or refused, leaves the first grant to be released", "[contract]") {
  for_every_lock(3, [](Subject& subject) {
    subject.limit(subject.add("holder", start, {acquire(), acquire(), work(3s), release(), release()}), 1, 0s);
    const Run run = subject.run_for(ttl);
    const std::vector<Acquisition> holds = acquisitions_of(run, "holder");
    REQUIRE(holds.size() == 2);
    CHECK(holds[0].why_ended == BeliefEnd::released);
    if (subject.lock.is_reentrant) CHECK(holds[1].granted);
    check_no_violation(subject, run);
    subject.check_nothing_left_behind(run);
  });
}

TEST_CASE("a reentrant lock is held until its last release", "[contract]") {
  for_every_lock(3, [](Subject& subject) {
    if (!subject.lock.is_reentrant) return;
    subject.renew();
    subject.add("holder", start,
                {acquire(), work(2 * ttl), acquire(), work(2 * ttl), release(), work(2 * ttl), release()});
    subject.add("rival", start + 1s, {acquire(), work(1s), release()});
    const Run run = subject.run_for(7 * ttl);
    check_no_violation(subject, run);
    for (const Acquisition& hold : acquisitions_of(run, "holder")) CHECK(run.history.lapses(hold).empty());
    CHECK(acquisitions_of(run, "rival").at(0).granted);
    subject.check_nothing_left_behind(run);
  });
}

TEST_CASE("a try and a wait that times out are refused in time, and leave nothing behind", "[contract]") {
  for (const Duration wait : {0s, 5s}) {
    for_every_lock(3, [wait](Subject& subject) {
      INFO("a wait of " << format_duration(wait));
      subject.add("holder", start, {acquire(), work(10s), release()});
      subject.limit(subject.add("rival", start + 1s, {acquire(), release()}), 0, wait);
      const Run run = subject.run_for(ttl);
      const Acquisition rival = acquisitions_of(run, "rival").at(0);
      CHECK(rival.refused.at <= rival.started.at + wait + 1500ms);
      CHECK(acquisitions_of(run, "holder").at(0).release_outcome == Outcome::yes);
      check_no_violation(subject, run);
      subject.check_nothing_left_behind(run);
    });
  }
}

TEST_CASE("a short restart of a server that keeps its data costs neither the holder nor a waiter", "[contract]") {
  for (const Duration after : {2s, 4s, 6s, 9s}) {  // one of them meets a renewal
    for (const char* death : {"default", "fails"}) {
      for_every_lock(1, [&](Subject& subject) {
        INFO("after " << format_duration(after) << ", if_server_dies " << death);
        subject.renew();
        const Duration hold = subject.expires() ? 15s : 3 * ttl;
        subject.add("holder", start, {acquire(), work(hold), release()})["if_server_dies"] = death;
        subject.add("rival", start + 1s, {acquire(), work(1s), release()})["if_server_dies"] = death;
        // Consul's channel closes on any failed request, although the lock is still held.
        if (subject.lock.name == "consul-lock") subject.json["clients"]["holder"].erase("on_refused_renewal");
        subject.json["faults"].push_back(
            {{"at", format_duration(start + after)}, {"crash", subject.setup.first}, {"for", "2s"}, {"data", "kept"}});
        const Run run = subject.run_for(hold + 4 * ttl);
        const Acquisition holder = acquisitions_of(run, "holder").at(0);
        const Acquisition rival = acquisitions_of(run, "rival").at(0);
        CHECK(holder.why_ended == BeliefEnd::released);
        CHECK(static_cast<bool>(rival.granted) == subject.is_reusable());
        // A database's own locks end with their connection, and the holder is not notified.
        if (subject.lock.service == "sql" && !subject.lock.uses("ttl"))
          CHECK(rival.granted < holder.belief_ended);
        else if (subject.lock.name != "quartz-cluster" || after != 9s)  // it retries a failed check-in too late
          check_no_violation(subject, run);
        subject.check_nothing_left_behind(run);
      });
    }
  }
}

TEST_CASE("a holder that was paused beyond its lease continues unless it watches, and releases either way",
          "[contract]") {
  for (const bool watches : {false, true}) {
    for_every_lock(1, [watches](Subject& subject) {
      INFO("watches: " << watches);
      if (watches && subject.lock.loss_signal == LossSignal::never) return;
      subject.renew();
      Json& holder = subject.add("holder", start, {acquire(), work(30s), release()});
      if (!watches) holder.erase("on_refused_renewal");
      subject.add("rival", start + 1s, {acquire(), work(10h)});
      subject.json["faults"].push_back({{"at", "12s"}, {"pause", "holder"}, {"for", "2min"}});
      const Acquisition hold = acquisitions_of(subject.run_for(3min), "holder").at(0);
      const bool is_stopped = watches || subject.lock.loss_signal == LossSignal::callback;
      CHECK(hold.why_ended == (is_stopped ? BeliefEnd::abandoned : BeliefEnd::released));
      CHECK(hold.release_started);
    });
  }
}

}  // namespace
}  // namespace lockstep::contract
