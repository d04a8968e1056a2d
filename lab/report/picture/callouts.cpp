#include "lab/report/picture/callouts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "lab/analysis/index/wording.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/trace/abbreviated.hpp"
#include "sim/trace/application_facts.hpp"

namespace lockstep::picture {
namespace {

class CalloutFinder {
 public:
  CalloutFinder(const Run& run, const exports::Story& story, const Violation* headline, const Cause* cause)
      : run_(run), trace_(run.trace), story_(story), headline_(headline) {
    if (!trace_.observed().everything())  // no cause says whose faults matter
      for (std::uint32_t id = 1; id <= trace_.processes().size(); ++id) named_.insert(ProcessId(id));
    if (cause == nullptr) return;
    for (const Evidence& evidence : cause->evidence) {
      if (evidence.kind == Evidence::Kind::context) continue;
      named_.insert({evidence.who, evidence.whom});
      named_.insert(evidence.group.begin(), evidence.group.end());
      if (evidence.fact) named_.insert({evidence.fact->process, evidence.fact->peer});
    }
  }

  std::vector<Callout> find() {
    find_conditions();
    find_clocks();
    find_server_events();
    constexpr std::size_t faults_max = 8, faults_without_violation_max = 3;
    if (headline_ != nullptr || fault_count_ <= faults_without_violation_max)
      for (auto& [what, fault] : faults_)
        if (found_.size() < faults_max) found_.push_back(std::move(fault));
    if (trace_.observed().program_steps()) {
      add_application_steps();
      return std::move(found_);
    }
    add_writes();
    if (headline_ != nullptr && (headline_->check == Check::stuck_lock || headline_->check == Check::starvation))
      add_waiter();
    if (headline_ != nullptr && headline_->check == Check::deadlock) add_waits();
    if (headline_ == nullptr || headline_->check == Check::raft_safety) add_votes();
    if (headline_ == nullptr) add_wake_ups();
    return std::move(found_);
  }

 private:
  static std::string length(Duration duration) { return exports::short_length(std::chrono::abs(duration)); }

  /// Of each kind and process the last one counts that began before the violation did, or else the first during it.
  void add_fault(ProcessId process, TimeSpan span, const std::string& keyword, std::string words) {
    ++fault_count_;
    if (headline_ != nullptr && (!named_.contains(process) || span.begin > headline_->at + headline_->lasted)) return;
    const std::pair key(process, keyword);
    if (faults_.contains(key) && (headline_ == nullptr || span.begin > headline_->at)) return;
    faults_[key] = {process, span, std::move(words), keyword};
  }

  /// Of the lock that the picture is about; none: the server has no such key.
  ProcessId owner_of_key_on(ProcessId server, TrueTime at) const {
    for (const exports::KeyLease& key : story_.keys)
      if (headline_ != nullptr && key.node == server && key.resource == headline_->resource && key.life.begin <= at &&
          at <= key.life.end && named_.contains(key.owner))
        return key.owner;
    return {};
  }

  /// Whom a liveness violation keeps waiting.
  void add_waiter() {
    for (const exports::Hold& hold : story_.holds) {
      const TimeSpan wait = hold.wait(story_.end);
      if (hold.resource != headline_->resource || wait.begin > headline_->at ||
          wait.end < headline_->at + headline_->lasted)
        continue;
      const TrueTime middle = headline_->at + headline_->lasted / 3;
      found_.push_back(
          {hold.client, {middle, middle}, "waits for " + length(wait.length()), "", Callout::Tone::violation});
      return;
    }
  }

  void find_conditions() {
    using Trouble = exports::Condition::Trouble;
    for (const exports::Condition& one : story_.conditions) {
      const std::string lasting = length(one.span.length());
      if (one.kind == Trouble::stopped) add_fault(one.process, one.span, "paused", "paused for " + lasting);
      if (one.kind == Trouble::suspended) add_fault(one.process, one.span, "suspended", "suspended for " + lasting);
      if (one.kind == Trouble::occupied) add_fault(one.process, one.span, "slow", "slow command");
      if (one.kind == Trouble::slowed)
        add_fault(one.process, one.span, "slower", exports::times_words(one.factor) + "x slower");
      if (one.kind == Trouble::crashed && one.lost_memory && trace_.role_of(one.process) == Role::node)
        add_fault(one.process, one.span, "empty", "down; restarts empty");
      else if (const ProcessId owner =
                   one.kind == Trouble::crashed ? owner_of_key_on(one.process, one.span.begin) : ProcessId())
        add_fault(one.process, one.span, "down with", fmt::format("down with {}'s key", trace_.name_of(owner)));
      else if (one.kind == Trouble::crashed)
        add_fault(one.process, one.span, "down", "down");
    }
  }

  void find_clocks() {
    for (const exports::ClockStep& step : story_.clock_steps)
      add_fault(step.process, {step.at, step.at}, "clock",
                fmt::format("clock jumps {}{}", step.by < Duration(0) ? "-" : "+", length(step.by)));
    for (const exports::ClockOffset& offset : story_.clock_offsets)
      add_fault(offset.process, {offset.at, story_.end}, "clock",
                fmt::format("clock {} {}", length(offset.by), offset.by < Duration(0) ? "behind" : "ahead"));
    for (const exports::ClockRate& rate : story_.clock_rates)
      if (rate.ppb != 0)
        add_fault(rate.process, {rate.at, story_.end}, "clock", "clock runs " + exports::rate_words(rate.ppb));
  }

  void find_server_events() {
    for (const Fact& fact : trace_.facts()) {
      const TimeSpan now{fact.at, fact.at};
      if (fact.kind == FactKind::role_changed && fact.value == 1 && fact.at > TrueTime())
        add_fault(fact.process, now, "master", "promoted to master");
      if (fact.kind != FactKind::key_evicted && fact.kind != FactKind::key_lost && !is_by_operator(fact)) continue;
      if (std::find(story_.locks.begin(), story_.locks.end(), fact.resource) == story_.locks.end()) continue;
      if (fact.kind == FactKind::key_evicted) add_fault(fact.process, now, "evict", "evicts the key");
      if (is_by_operator(fact)) add_fault(fact.process, now, "delete", "an operator deletes the key");
      if (fact.kind == FactKind::key_lost) add_fault(fact.process, now, "not on disk", "key not on disk");
    }
    for (const exports::KeyLease& key : story_.keys) {
      const bool is_foreign = key.ended_by && key.ended_by != key.owner && trace_.role_of(key.ended_by) == Role::client;
      if (headline_ != nullptr && is_foreign && named_.contains(key.ended_by) && named_.contains(key.owner) &&
          key.end == exports::KeyLease::End::deleted && key.resource == headline_->resource &&
          key.life.end <= headline_->at) {
        // One lane tells it, whichever servers it happened on.
        faults_[{ProcessId(), "delete"}] = {key.node,
                                            {key.life.end, key.life.end},
                                            fmt::format("{} deletes it", trace_.name_of(key.ended_by)),
                                            "delete"};
      }
    }
  }

  /// The failure, and the last requests with the numbers of the narration.
  void add_application_steps() {
    constexpr std::size_t labelled_max = 100;
    for (const Fact& fact : trace_.facts())
      if (fact.kind == application::fact::failure)
        found_.push_back({fact.process, {fact.at, fact.at}, "fails", "fails", Callout::Tone::violation});
      else if (fact.kind == application::fact::fault)
        found_.push_back({fact.process, {fact.at, fact.at}, trace_.payload(fact.value).text(), ""});
    for (const exports::Exchange& exchange :
         std::span(story_.exchanges).last(std::min(labelled_max, story_.exchanges.size()))) {
      const std::string request = trace_.payload(story_.trips[exchange.trip].value).text();
      found_.push_back({exchange.client,
                        {exchange.life.begin, exchange.life.begin},
                        fmt::format("{} {}", exchange.message.value,
                                    abbreviated(request.substr(0, request.find_first_of(" (")), 16)),
                        "",
                        Callout::Tone::plain});
    }
  }

  void add_writes() {
    const auto harmful = std::find_if(run_.violations.begin(), run_.violations.end(), [this](const Violation& one) {
      return is_about_data(one.check) && trace_.facts()[one.fact].kind == FactKind::store_written;
    });
    if (harmful != run_.violations.end()) {
      const Fact& write = trace_.facts()[harmful->fact];
      const std::string harm(harm_done_at(harmful->fact, run_.violations));
      found_.push_back({write.process,
                        {write.at, write.at},
                        fmt::format("{}: {}", trace_.name_of(write.peer), harm),
                        harm,
                        Callout::Tone::violation});
      return;
    }
    for (const exports::StoreAccess& access : story_.accesses) {
      if (access.accepted || headline_ == nullptr || access.at < headline_->at) continue;
      found_.push_back({access.store,
                        {access.at, access.at},
                        fmt::format("rejects {}'s write", trace_.name_of(access.client)),
                        access.fencing_token != 0 ? " < " : "reject",
                        Callout::Tone::plain});
      return;
    }
  }

  /// The cycle of a deadlock.
  void add_waits() {
    const TrueTime at = headline_->at;
    const auto& clients = headline_->clients;
    const auto is_in_cycle = [&](ProcessId id) {
      return std::find(clients.begin(), clients.end(), id) != clients.end();
    };
    for (const exports::Hold& wait : story_.holds) {
      if (!is_in_cycle(wait.client) || wait.asked > at || wait.wait(TrueTime::max()).end <= at) continue;
      for (const exports::Hold& hold : story_.holds)
        if (is_in_cycle(hold.client) && hold.resource == wait.resource && hold.granted && *hold.granted <= at &&
            at <= hold.believed_until)
          found_.push_back({wait.client,
                            {at, at},
                            fmt::format("waits for {}", trace_.name_of(wait.resource)),
                            "",
                            Callout::Tone::violation,
                            {hold.client}});
    }
  }

  void add_votes() {
    constexpr std::size_t votes_max = 12;
    std::size_t votes = 0;
    for (const Fact& fact : trace_.facts())
      if (fact.kind == FactKind::vote_granted && fact.peer != fact.process && fact.at > TrueTime() &&
          ++votes <= votes_max)
        found_.push_back({fact.process, {fact.at, fact.at}, "vote", "vote", Callout::Tone::plain, {fact.peer}});
  }

  /// A server answers many clients at once that have waited for long.
  void add_wake_ups() {
    constexpr std::size_t herd_min = 3, herds_max = 4;
    std::map<std::pair<TrueTime, ProcessId>, std::vector<ProcessId>> woken;
    for (const exports::Exchange& exchange : story_.exchanges) {
      const exports::Trip& request = story_.trips[exchange.trip];
      if (!exchange.reply || request.arrivals.empty()) continue;
      const TrueTime replied = story_.trips[*exchange.reply].sent;
      if (replied - request.arrivals.front() > 20 * (request.arrivals.front() - request.sent))
        woken[{replied, exchange.server}].push_back(exchange.client);
    }
    std::size_t herds = 0;
    for (auto& [when, clients] : woken)
      if (clients.size() >= herd_min && ++herds <= herds_max)
        found_.push_back({when.second,
                          {when.first, when.first},
                          fmt::format("wakes {}", clients.size()),
                          "woke",
                          Callout::Tone::plain,
                          std::move(clients)});
  }

  const Run& run_;
  const Trace& trace_;
  const exports::Story& story_;
  const Violation* headline_;
  std::set<ProcessId> named_;  // by the cause
  std::map<std::pair<ProcessId, std::string>, Callout> faults_;
  std::size_t fault_count_ = 0;
  std::vector<Callout> found_;
};

}  // namespace

std::vector<Callout> callouts_of(const Run& run, const exports::Story& story, std::optional<std::size_t> headline,
                                 const std::optional<Cause>& cause) {
  return CalloutFinder(run, story, headline ? &run.violations[*headline] : nullptr, cause ? &*cause : nullptr).find();
}

}  // namespace lockstep::picture
