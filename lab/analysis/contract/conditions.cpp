#include "lab/analysis/contract/conditions.hpp"

#include <algorithm>
#include <set>

#include "lab/analysis/waits.hpp"
#include "sim/services/list/services.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::analysis {
namespace {

/// Before its first request, a service has nothing to lose. Nor has `node`, if its nodes are independent.
bool has_served(const Trace& trace, TrueTime by, ProcessId node) {
  const auto first = std::find_if(trace.facts().begin(), trace.facts().end(), [node](const Fact& fact) {
    return (fact.kind == FactKind::message_delivered || fact.kind == FactKind::key_set) &&
           (!node || fact.process == node);
  });
  return first != trace.facts().end() && first->at <= by;
}

/// By the codes of Redis's protocol: the server cannot serve, whatever the client does.
bool is_outage(std::string_view error) {
  constexpr std::array<std::string_view, 10> codes = {"READONLY", "MOVED",      "ASK", "CLUSTERDOWN", "NOREPLICAS",
                                                      "LOADING",  "MASTERDOWN", "OOM", "BUSY",        "TRYAGAIN"};
  return std::find(codes.begin(), codes.end(), error.substr(0, error.find(' '))) != codes.end();
}

/// Scripts and real libraries get Redis's errors as text, without a ReplyError.
bool has_text_of_outage(const Fact& reply, const Trace& trace) {
  if (reply.outcome != Outcome::no || reply.value <= 0 || !words_of(reply.operation).has_payload) return false;
  const std::string text = trace.payload(reply.value).text();
  return text.starts_with('-') && is_outage(std::string_view(text).substr(1));
}

bool tells_of_outage(const Fact& reply, const Trace& trace) {
  const auto error = static_cast<ReplyError>(reply.extra);
  if (error == ReplyError::none) return has_text_of_outage(reply, trace);
  const bool lacks_consensus = reply.outcome == Outcome::unknown && error != ReplyError::closed;
  return lacks_consensus || is_outage(name_of(error));
}

}  // namespace

Conditions::Conditions(const Contract& contract, const Scenario& scenario, const Run& run)
    : contract_(contract),
      trace_(run.trace),
      is_on_simulated_redis_(contract.is_on_redis && run.trace.observed().server_state),
      usual_delay_(delay_of_links({}, scenario.network)),
      clocks_(2 * (trace_.processes().size() + 1)),
      earlier_wall_clocks_(trace_.processes().size() + 1),
      has_clock_(clocks_.size()),
      is_wrong_(clocks_.size()),
      running_since_(trace_.processes().size() + 1),
      in_flight_until_(running_since_.size()) {
  for (std::size_t i = 0; i < std::min(scenario.faults.size(), run.fault_begins.size()); ++i) {
    const FaultSpec& fault = scenario.faults[i];
    const bool slows_server = fault.kind == FaultKind::slow_server;
    if ((own_fault(fault.kind) == nullptr && !slows_server) || run.fault_begins[i] == TrueTime::max()) continue;
    const bool ends = fault.lasts && fault.lasts->is_constant() && !fault.every && !fault.rate;
    // A command keeps the speed at which it began.
    const Duration last_command =
        slows_server ? scenario.nodes.front().service.write.quantile(0.99) * static_cast<std::int64_t>(fault.factor)
                     : 0s;
    service_faults_.push_back(
        {run.fault_begins[i], ends ? run.fault_begins[i] + fault.lasts->base() + last_command : TrueTime::max()});
  }
  std::sort(service_faults_.begin(), service_faults_.end(),
            [](const TimeSpan& a, const TimeSpan& b) { return a.begin > b.begin; });
}

bool Conditions::is_changed_by(const Fact& fact) const {
  using enum FactKind;
  if (!service_faults_.empty() && service_faults_.back().begin <= fact.at) return true;
  switch (fact.kind) {
    case message_sent:  // a server's error, such as LOADING or READONLY
      return fact.outcome != Outcome::none && trace_.role_of(fact.process) == Role::node &&
             (fact.extra != 0 || (is_on_simulated_redis_ && has_text_of_outage(fact, trace_)));
    case monotonic_clock_set:
    case wall_clock_set:
    case stopped:
    case suspended:
    case resumed:
    case slowed:
    case crashed:
    case restarted:
    case message_lost:
    case link_cut:
    case link_healed:
    case link_changed:
    case slow_command_began:
    case slow_command_ended:
    case memory_lost:
    case key_lost:
    case key_evicted:
    case data_loaded:
    case cancelled:
      return true;
    case role_changed:
    case elected:
      return fact.at > TrueTime();
    case key_deleted:
      return is_by_operator(fact);
    case message_delivered:
    case command_executed:
      return false;
    default:
      // Without a fault, only its idle timeout makes a database end a session, and no lock can prevent that.
      return is_faultless() && words_of(fact.kind).is_turn && words_of(fact.kind).mark == FactMark::cut_off &&
             service_words_of(trace_)->expiry == RecordExpiry::kept;
  }
}

void Conditions::apply(const Fact& fact) {
  using enum FactKind;
  now_ = fact.at;
  for (; !service_faults_.empty() && service_faults_.back().begin <= now_; service_faults_.pop_back()) {
    calm_since_ = std::max(calm_since_, service_faults_.back().end);
    has_other_fault_ = true;
  }
  if (!is_changed_by(fact)) return;
  if (faults_.empty() && now_ - calm_since_ > contract_.patience) last_recovered_ = now_;
  const ProcessId who = fact.process;
  const bool is_client = trace_.role_of(who) == Role::client;
  switch (fact.kind) {
    case monotonic_clock_set:
    case wall_clock_set:
      return set_clock(fact);
    case message_sent:
      return note_error(fact);
    case message_lost:
      return delay(fact, fact.value == 0 ? now_ : TrueTime(Duration(fact.extra)));
    case crashed:
      for (const FactKind halt : {stopped, slow_command_began}) faults_.erase({halt, who, {}, 0});
      running_since_[who.value] = now_;
      if (is_power_loss(fact) || (is_client && has_fault_in_force()))  // its peers get no reset
        keep_alive_until_ = now_ + contract_.tcp_keep_alive;
      (is_client ? has_crashed_client_ : has_crashed_server_) = true;
      return set({crashed, who, {}, 0}, !is_client, now_);
    case restarted:
      set({crashed, who, {}, 0}, false, now_);
      break;
    case stopped:
    case suspended:
    case resumed:
      running_since_[who.value] = fact.kind == resumed ? now_ : TrueTime::max();
      set({stopped, who, {}, 0}, fact.kind != resumed, now_);
      (is_client && fact.kind != suspended ? has_paused_client_ : has_other_fault_) = true;
      return;
    case slow_command_began:
    case slow_command_ended:
      set({slow_command_began, who, {}, 0}, fact.kind == slow_command_began, now_);
      break;
    case cancelled:
      calm_since_ = std::max(calm_since_, now_);
      break;
    case slowed:
      set({slowed, who, {}, 0}, fact.value != 1000, now_);
      break;
    case link_cut:
    case link_healed:
      set({link_cut, who, fact.peer, fact.value}, fact.kind == link_cut, now_);
      break;
    case link_changed:
      set({link_changed, who, fact.peer, 0}, fact.value != 1000 || fact.extra != 0, now_);
      delay(fact, now_ + std::exchange(link_delays_[{who, fact.peer}], usual_delay_ * (fact.value / 1000 + 1)));
      break;
    case role_changed:
    case elected:  // where servers agree on each write, a new leader has them all, unless one has lost data
      if (contract_.is_on_redis) lost_data_at_ = now_;
      if (lost_data_at_ >= last_recovered_) unsafe_election_at_ = now_;
      calm_since_ = std::max(calm_since_, now_);
      break;
    default:
      if ((fact.kind != data_loaded || fact.extra > 0) &&
          has_served(trace_, now_, contract_.voters > 1 ? who : ProcessId()))
        lost_data_at_ = now_;
      calm_since_ = std::max(calm_since_, now_);
      if (fact.kind == memory_lost) return;  // part of a crash
  }
  has_other_fault_ = true;
}

void Conditions::set(const Fault& fault, bool is_in_force, TrueTime now) {
  const ProcessId node = node_among(std::get<1>(fault), std::get<2>(fault));
  calm_since_ = std::max(calm_since_, now);
  if (is_in_force) return void(faults_.try_emplace(fault, InForce{node, now_}));
  const auto ended = faults_.extract(fault);
  calm_since_ = std::max(calm_since_, in_flight_until_[node.value]);
  const bool disconnects = std::get<0>(fault) == FactKind::crashed || std::get<0>(fault) == FactKind::link_cut;
  if (ended && disconnects) backoff_until_ = std::max(backoff_until_, now + (now - ended.mapped().since));
}

void Conditions::note_error(const Fact& reply) {
  if (node_among(reply.process, reply.peer) && is_impaired(reply.process)) return;
  has_other_fault_ = true;
  if (last_error_ <= calm_since_ || now_ - last_error_ > contract_.patience) first_error_ = now_;
  last_error_ = now_;
  if (now_ - first_error_ <= contract_.patience || tells_of_outage(reply, trace_)) errors_until_ = now_;
}

void Conditions::delay(const Fact& fact, TrueTime until) {
  const ProcessId node = node_among(fact.process, fact.peer);
  if (node && is_impaired(node)) {
    in_flight_until_[node.value] = std::max(in_flight_until_[node.value], until);
    return;
  }
  calm_since_ = std::max(calm_since_, until);
  has_other_fault_ = true;
}

void Conditions::set_clock(const Fact& fact) {
  constexpr RatePpb harmless_drift = 50'000'000;
  const bool is_wall = fact.kind == FactKind::wall_clock_set;
  const std::size_t index = 2 * std::size_t{fact.process.value} + (is_wall ? 1 : 0);
  const Duration reading(fact.value);
  const Duration step = has_clock_[index] ? std::chrono::abs(reading - clocks_[index].read(now_)) : 0s;
  const bool changes_rate = fact.extra != clocks_[index].rate();
  const bool is_first = !has_clock_[index];
  if (is_wall) earlier_wall_clocks_[fact.process.value] = clocks_[index];
  clocks_[index] = ClockSegment(now_, reading, fact.extra);
  has_clock_[index] = true;
  if (is_wall && !first_wall_reading_) first_wall_reading_ = reading - now_.since_zero();
  const bool is_wrong = fact.extra != 0 || (is_wall && reading - now_.since_zero() != first_wall_reading_);
  const bool was_wrong = is_wrong_[index];
  is_wrong_[index] = is_wrong;
  wrong_clocks_ += (is_wrong ? 1 : 0) - (was_wrong ? 1 : 0);
  if (is_wrong || was_wrong || step > 0s) wrong_clock_until_ = wrong_clocks_ > 0 ? TrueTime::max() : now_ + step;
  if (step == 0s && (!changes_rate || (is_first && std::abs(fact.extra) <= harmless_drift))) return;
  set({fact.kind, fact.process, {}, 0}, std::abs(fact.extra) > harmless_drift, now_ + step);
  has_other_fault_ = true;
}

ProcessId Conditions::node_among(ProcessId a, ProcessId b) const {
  const auto is_node = [this](ProcessId one) { return one && trace_.role_of(one) == Role::node; };
  return is_node(a) == is_node(b) ? ProcessId() : is_node(a) ? a : b;
}

bool Conditions::is_impaired(ProcessId node) const {
  return std::any_of(faults_.begin(), faults_.end(), [node](const auto& fault) { return fault.second.node == node; });
}

bool Conditions::has_quorum() const {
  if (faults_.empty() || contract_.quorum() == contract_.voters) return faults_.empty();
  std::set<ProcessId> nodes;
  for (const auto& [fault, in_force] : faults_) nodes.insert(in_force.node);
  return !nodes.contains(ProcessId()) && nodes.size() + contract_.quorum() <= contract_.voters;
}

std::array<std::pair<Excuse, TrueTime>, 4> Conditions::ends() const {
  return {{{Excuse::fault, has_quorum() ? calm_since_ : TrueTime::max()},
           {Excuse::backoff, backoff_until_},
           {Excuse::dead_connection, keep_alive_until_},
           {Excuse::server_error, errors_until_}}};
}

TrueTime Conditions::calm_since() const {
  TrueTime latest{};
  for (const auto& [excuse, end] : ends()) latest = std::max(latest, end);
  return latest;
}

}  // namespace lockstep::analysis
