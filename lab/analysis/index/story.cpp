#include "lab/analysis/index/story.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "lab/analysis/index/key_deadline.hpp"
#include "lab/analysis/index/wording.hpp"
#include "lab/scenario/run_stop.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/application_facts.hpp"
#include "sim/trace/flat_index.hpp"

namespace lockstep::exports {
namespace {

/// Walks the facts once and keeps, beside the story, what is still open.
class Teller {
 public:
  Teller(const Trace& trace, const History& history, Story& story)
      : trace_(trace), history_(history), story_(story), wall_(trace) {
    story_.wall_start = Duration(wall_.start());
  }

  void tell() {
    const std::span<const Fact> facts = trace_.facts();
    take_holds();
    for (std::size_t i = 0; i < facts.size(); ++i) {
      RunStop::throw_if_wanted_at(i);
      take(facts[i], i);
    }
    close_everything();
    find_overlaps();
  }

 private:
  void take(const Fact& fact, std::size_t index) {
    switch (fact.kind) {
      case FactKind::started:
      case FactKind::ended:
      case FactKind::role_changed:
      case FactKind::suspected:
      case FactKind::declared_down:
      case FactKind::found_well:
      case FactKind::vote_granted:
      case FactKind::clients_closed:
        break;
      case FactKind::elected:
        // Only a leader counts such a TTL down, and a new one begins anew.
        if (ttl_clock_ == ClockKind::monotonic)
          for (auto& open : open_keys_)
            if (open.second.timing != nullptr && open.second.timing->at < fact.at && !trace_.expires_by_clients(open.first.second))
              open.second.timing = nullptr;
        break;
      case FactKind::monotonic_clock_set:
      case FactKind::wall_clock_set:
        take_clock(fact);
        break;
      case FactKind::stopped:
        begin_condition(fact, index, Condition::Trouble::stopped);
        break;
      case FactKind::suspended:
        begin_condition(fact, index, Condition::Trouble::suspended);
        break;
      case FactKind::resumed:
        end_condition(fact, Condition::Trouble::stopped);
        end_condition(fact, Condition::Trouble::suspended);
        break;
      case FactKind::slowed:
        end_condition(fact, Condition::Trouble::slowed);
        slowdowns_[fact.process] = fact.value;
        if (fact.value != 1000) begin_condition(fact, index, Condition::Trouble::slowed);
        break;
      case FactKind::crashed:
        take_crash(fact, index);
        break;
      case FactKind::restarted:
        if (std::vector<TimeSpan>& downs = crashes_[fact.process]; !downs.empty()) downs.back().end = fact.at;
        end_condition(fact, Condition::Trouble::crashed);
        if (const auto slow = slowdowns_.find(fact.process); slow != slowdowns_.end() && slow->second != 1000)
          begin_condition(fact, index, Condition::Trouble::slowed);
        break;
      case FactKind::message_sent:
        take_sent(fact, index);
        break;
      case FactKind::message_delivered:
        if (Trip* trip = trip_of(fact.message, fact.peer)) {
          trip->arrivals.push_back(fact.at);
          if (trip->is_reply) end_request(fact, Exchange::End::answered);
        }
        break;
      case FactKind::message_lost:
        if (Trip* trip = trip_of(fact.message, fact.process)) {
          if (fact.value == 0)
            trip->lost = fact.at;
          else
            trip->losses.push_back(fact.at);
        }
        break;
      case FactKind::message_duplicated:
        break;  // the second arrival tells
      case FactKind::message_ignored:
        if (Trip* trip = trip_of(fact.message, fact.peer)) trip->ignored = true;
        break;
      case FactKind::request_timed_out:
        end_request(fact, Exchange::End::timed_out);
        break;
      case FactKind::connection_failed:
        if (Trip* trip = trip_of(fact.message, fact.process)) trip->lost = fact.at;
        end_request(fact, Exchange::End::no_connection);
        break;
      case FactKind::link_cut:
        begin_cut(fact);
        break;
      case FactKind::link_healed:
        end_cut(fact);
        break;
      case FactKind::link_changed:
        take_link_change(fact);
        break;
      case FactKind::command_executed:
        if (const std::size_t* const at = request_of_.find({fact.message.value}))
          story_.exchanges[*at].executed = fact.at;
        break;
      case FactKind::key_set:
        take_key_set(fact, index);
        break;
      case FactKind::key_retimed:
        take_key_retimed(fact);
        break;
      case FactKind::key_deleted:
        take_key_deleted(fact);
        break;
      case FactKind::key_expired:
        end_key(fact, KeyLease::End::expired);
        break;
      case FactKind::memory_lost:
        take_memory_lost(fact);
        break;
      case FactKind::key_lost:
      case FactKind::key_evicted:
        end_key(fact, KeyLease::End::lost);
        break;
      case FactKind::slow_command_began:
        begin_condition(fact, index, Condition::Trouble::occupied);
        break;
      case FactKind::slow_command_ended:
        end_condition(fact, Condition::Trouble::occupied);
        break;
      case FactKind::fsynced:
      case FactKind::snapshot_saved:
        story_.disk_marks.push_back({fact.process, fact.at, fact.kind == FactKind::snapshot_saved});
        break;
      case FactKind::data_loaded:
        break;
      case FactKind::extended:
        if (Hold* hold = hold_of(fact)) hold->extended.push_back(fact.at);
        break;
      case FactKind::extension_failed:
        if (Hold* hold = hold_of(fact)) hold->not_extended.push_back(fact.at);
        break;
      case FactKind::acquire_started:
      case FactKind::granted:
      case FactKind::refused:
      case FactKind::lease_abandoned:
      case FactKind::release_started:
      case FactKind::released:
      case FactKind::entered_without_lock:
      case FactKind::left_without_lock:
      case FactKind::write_started:
      case FactKind::cancelled:
      case FactKind::job_due:
      case FactKind::job_begun:
      case FactKind::job_ended:
        break;  // the history has read them
      case FactKind::store_read:
      case FactKind::store_written:
      case FactKind::store_rejected:
        take_store(fact, index);
        break;
    }
  }

  // -- processes --

  void take_clock(const Fact& fact) {
    const ClockKind clock = fact.kind == FactKind::wall_clock_set ? ClockKind::wall : ClockKind::monotonic;
    const auto key = std::make_pair(fact.process, clock);
    if (auto last = last_segment_.find(key); last != last_segment_.end()) {
      const Duration by = Duration(fact.value) - last->second.read(fact.at);
      // A new rate starts where the old line ends, give or take rounding; more than that is a jump.
      if (by > 1us || by < -1us) story_.clock_steps.push_back({fact.process, clock, fact.at, by});
    } else if (clock == ClockKind::wall && wall_.start() != 0) {
      const Duration by(fact.value - fact.at.ns() - wall_.start());
      if (by >= 1ms || by <= -1ms) story_.clock_offsets.push_back({fact.process, fact.at, by});
    }
    last_segment_.insert_or_assign(key, ClockSegment(fact.at, Duration(fact.value), fact.extra));
    take_rate(fact, clock);
  }

  void take_rate(const Fact& fact, ClockKind clock) {
    // That the clock of a frozen process stands still is told by the freeze.
    if (clock == ClockKind::monotonic && open_conditions_.count({fact.process, Condition::Trouble::suspended}) != 0 &&
        fact.extra == ClockSegment::rate_min)
      return;
    std::int64_t& told = told_rate_[{fact.process, clock}];
    const double change = static_cast<double>(fact.extra - told) * 1e-9;  // seconds per second
    const double adds_up_to = std::abs(change) * static_cast<double>(trace_.end().ns());
    if (fact.extra == told || (fact.extra != 0 && adds_up_to < 1e6)) return;
    told = fact.extra;
    story_.clock_rates.push_back({fact.process, clock, fact.at, fact.extra});
  }

  void begin_condition(const Fact& fact, std::size_t index, Condition::Trouble kind) {
    if (open_conditions_.contains({fact.process, kind})) return;  // a pause within a pause
    Condition condition;
    condition.process = fact.process;
    condition.kind = kind;
    condition.span.begin = fact.at;
    condition.fact = index;
    if (kind == Condition::Trouble::slowed) condition.factor = slowdowns_.at(fact.process);
    open_conditions_[{fact.process, kind}] = story_.conditions.size();
    story_.conditions.push_back(condition);
  }

  void end_condition(const Fact& fact, Condition::Trouble kind) {
    auto open = open_conditions_.find({fact.process, kind});
    if (open == open_conditions_.end()) return;
    Condition& condition = story_.conditions[open->second];
    condition.span.end = fact.at;
    condition.lost_memory = fact.kind == FactKind::restarted && fact.outcome == Outcome::no &&
                            trace_.role_of(fact.process) != Role::store;  // which is durable
    open_conditions_.erase(open);
  }

  void take_crash(const Fact& fact, std::size_t index) {
    end_condition(fact, Condition::Trouble::stopped);
    end_condition(fact, Condition::Trouble::suspended);
    end_condition(fact, Condition::Trouble::slowed);
    end_condition(fact, Condition::Trouble::occupied);
    begin_condition(fact, index, Condition::Trouble::crashed);
    crashes_[fact.process].push_back({fact.at, TrueTime::max()});
    for (Exchange& request : story_.exchanges)
      if (request.client == fact.process && request.life.end == TrueTime::max()) request.life.end = fact.at;
  }

  // -- network --

  void take_sent(const Fact& fact, std::size_t index) {
    if (is_routine(fact.operation)) return;
    Trip trip;
    trip.message = fact.message;
    trip.from = fact.process;
    trip.to = fact.peer;
    trip.is_reply = fact.outcome != Outcome::none;
    trip.operation = fact.operation;
    trip.outcome = fact.outcome;
    trip.resource = fact.resource;
    trip.acquisition = fact.acquisition;
    trip.token = fact.token;
    trip.value = fact.value;
    if (!trip.is_reply) trip.round = fact.extra;
    trip.sent = fact.at;
    trip.sent_fact = index;
    const std::size_t number = story_.trips.size();
    trip_of_[{fact.message.value, fact.process.value}] = number;
    story_.trips.push_back(std::move(trip));
    if (fact.outcome == Outcome::none && !is_message(fact.operation)) {
      Exchange exchange;
      exchange.message = fact.message;
      exchange.client = fact.process;
      exchange.server = fact.peer;
      exchange.trip = number;
      exchange.life = {fact.at, TrueTime::max()};
      request_of_[{fact.message.value}] = story_.exchanges.size();
      story_.exchanges.push_back(exchange);
    } else if (const std::size_t* const asked = request_of_.find({fact.message.value})) {
      story_.exchanges[*asked].reply = number;
      // A host that resets the connection has got the request, though no server has read it.
      if (Trip& request = story_.trips[story_.exchanges[*asked].trip]; request.arrivals.empty())
        request.arrivals.push_back(fact.at);
    }
  }

  Trip* trip_of(MessageId message, ProcessId sender) {
    const std::size_t* const found = trip_of_.find({message.value, sender.value});
    return found == nullptr ? nullptr : &story_.trips[*found];
  }

  void end_request(const Fact& fact, Exchange::End end) {
    const std::size_t* const found = request_of_.find({fact.message.value});
    if (found == nullptr) return;
    Exchange& request = story_.exchanges[*found];
    if (request.life.end != TrueTime::max()) return;  // a reply that comes after the client gave up
    request.life.end = fact.at;
    request.end = end;
  }

  void begin_cut(const Fact& fact) { open_cuts_.try_emplace(open_cut_of(fact), fact.at); }
  void end_cut(const Fact& fact) {
    auto open = open_cuts_.find(open_cut_of(fact));
    if (open == open_cuts_.end()) return;
    add_cut(open->first, {open->second, fact.at}, false);
    open_cuts_.erase(open);
  }
  using OpenCut = std::pair<Cut::Link, bool>;  // a link can be cut and stalled at once
  static OpenCut open_cut_of(const Fact& fact) { return {{fact.process, fact.peer}, fact.value == 1}; }
  void add_cut(const OpenCut& what, TimeSpan span, bool lasts) {
    for (Cut& cut : story_.cuts)
      if (cut.span == span && cut.lasts == lasts && cut.is_held == what.second) return cut.links.push_back(what.first);
    story_.cuts.push_back({{what.first}, span, lasts, what.second});
  }

  struct OpenChange {
    TrueTime since;
    std::int64_t delay_factor, loss_ppb;
  };
  void take_link_change(const Fact& fact) {
    const Cut::Link link{fact.process, fact.peer};
    if (auto open = open_changes_.find(link); open != open_changes_.end()) {
      add_link_change(link, open->second, fact.at, false);
      open_changes_.erase(open);
    }
    if (fact.value != 1000 || fact.extra != 0) open_changes_.insert({link, {fact.at, fact.value, fact.extra}});
  }
  void add_link_change(Cut::Link link, const OpenChange& open, TrueTime end, bool lasts) {
    const TimeSpan span{open.since, end};
    for (LinkChange& change : story_.link_changes)
      if (change.span == span && change.delay_factor == open.delay_factor && change.loss_ppb == open.loss_ppb)
        return change.links.push_back(link);
    story_.link_changes.push_back({{link}, span, lasts, open.delay_factor, open.loss_ppb});
  }

  // -- keys --

  using KeyPlace = std::pair<ProcessId, Resource>;
  struct OpenKey {
    std::size_t index;
    const Fact* timing;  // that gave it its present deadline; nullptr: none counts
  };

  /// When the key is gone by the node's own clock if nothing else happens.
  TrueTime expiry_of(ProcessId node, const OpenKey& key) {
    if (key.timing == nullptr || key.timing->value == no_deadline) return TrueTime::max();
    const TrueTime due = key_deadline(trace_, story_, *key.timing, ttl_clock_);
    story_.keys[key.index].due = due;
    // A server that is down keeps the key until it restarts.
    const auto crashes = crashes_.find(node);
    if (crashes == crashes_.end()) return due;
    const auto next = std::partition_point(crashes->second.begin(), crashes->second.end(),
                                           [due](const TimeSpan& down) { return down.begin < due; });
    return next == crashes->second.begin() ? due : std::max(due, next[-1].end);
  }

  void take_key_set(const Fact& fact, std::size_t index) {
    const KeyPlace place{fact.process, fact.resource};
    // Only a live key is overwritten; one past its deadline ended by itself before.
    if (open_keys_.count(place) != 0)
      end_key(fact, fact.extra != 0 ? KeyLease::End::overwritten : KeyLease::End::expired);
    KeyLease key;
    key.node = fact.process;
    key.owner = fact.peer;
    // A replica has it from its master, and whose it is from there; a node that comes back has it from its disk.
    if (const auto source = open_keys_.find({fact.peer, fact.resource});
        source != open_keys_.end() && story_.keys[source->second.index].token == fact.token)
      key.owner = story_.keys[source->second.index].owner;
    const auto [earlier, is_first] = last_with_value_.try_emplace({fact.resource, fact.token});
    const KeyLease* const same = is_first ? nullptr : &story_.keys[earlier->second];
    earlier->second = story_.keys.size();
    if (!key.owner && same != nullptr) key.owner = same->owner;
    const bool is_of_client = fact.peer && trace_.role_of(fact.peer) == Role::client;
    key.acquisition = fact.acquisition || is_of_client || same == nullptr ? fact.acquisition : same->acquisition;
    const Acquisition* const call = history_.find(key.acquisition);
    key.client = is_of_client ? fact.peer : call != nullptr ? call->client : same != nullptr ? same->client : ProcessId();
    // An application test records only the keys of locks.
    const bool is_lock = history_.is_lock(fact.resource) || fact.operation == application::op::command;
    key.lock = is_lock ? fact.resource : call != nullptr ? call->resource : Resource();
    key.resource = fact.resource;
    key.token = fact.token;
    key.life = {fact.at, TrueTime::max()};
    key.fact = index;
    open_keys_[place] = {story_.keys.size(), &fact};
    story_.keys.push_back(key);
  }

  void take_key_retimed(const Fact& fact) {
    auto open = open_keys_.find({fact.process, fact.resource});
    if (open == open_keys_.end()) return;
    open->second.timing = &fact;
    story_.keys[open->second.index].retimed.push_back(fact.at);
  }

  void take_key_deleted(const Fact& fact) {
    if (const ProcessId there = moved_to(fact))
      end_key(fact, KeyLease::End::moved, there);
    else
      end_key(fact, KeyLease::End::deleted);
  }

  /// The node that has the key now, when it was handed over rather than deleted (MIGRATE), or nobody. Replicas follow
  /// their master in this too.
  ProcessId moved_to(const Fact& deleted) const {
    if (!deleted.peer || trace_.role_of(deleted.peer) != Role::node) return {};
    const auto is_it = [&](const KeyLease& key) {
      return key.node == deleted.peer && key.resource == deleted.resource && key.token == deleted.token;
    };
    const auto there = std::find_if(story_.keys.rbegin(), story_.keys.rend(), is_it);
    if (there == story_.keys.rend()) return {};
    if (there->end == KeyLease::End::moved) return there->ended_by;
    return there->life.end == TrueTime::max() ? deleted.peer : ProcessId();
  }

  /// A fact that says "deleted" or "overwritten" is believed even when the clock history would have the key
  /// gone by then: the server found it alive.
  void end_key(const Fact& fact, KeyLease::End end) { end_key(fact, end, fact.peer); }
  void end_key(const Fact& fact, KeyLease::End end, ProcessId by) {
    auto open = open_keys_.find({fact.process, fact.resource});
    if (open == open_keys_.end()) return;
    KeyLease& key = story_.keys[open->second.index];
    key.life.end = fact.at;
    key.end = end;
    if (end == KeyLease::End::expired)
      key.life.end = std::min(fact.at, expiry_of(fact.process, open->second));
    else
      key.ended_by = by;
    open_keys_.erase(open);
  }

  void take_memory_lost(const Fact& fact) {
    story_.memory_losses.push_back(fact);
    for (auto open = open_keys_.begin(); open != open_keys_.end();) {
      if (open->first.first != fact.process) {
        ++open;
        continue;
      }
      KeyLease& key = story_.keys[open->second.index];
      const TrueTime expiry = expiry_of(fact.process, open->second);
      key.life.end = std::min(expiry, fact.at);
      key.end = expiry < fact.at ? KeyLease::End::expired : KeyLease::End::lost;
      open = open_keys_.erase(open);
    }
  }

  // -- locks --

  /// By index as in History::acquisitions().
  void take_holds() {
    for (const Acquisition& acquisition : history_.acquisitions()) {
      Hold hold;
      hold.acquisition = acquisition.id;
      hold.client = acquisition.client;
      hold.resource = acquisition.resource;
      hold.others_max = acquisition.others_max;
      hold.asked = acquisition.started.at;
      hold.asked_fact = acquisition.started.fact;
      if (acquisition.refused) hold.refused = acquisition.refused.at;
      if (acquisition.released) hold.release = acquisition.release_outcome;
      if (acquisition.granted) {
        hold.granted = acquisition.granted.at;
        hold.grant_fact = acquisition.granted.fact;
        hold.believed_until = acquisition.belief_ended.at;
        hold.end = acquisition.why_ended;
        hold.valid_until = acquisition.valid_to;
        hold.lapses = history_.lapses(acquisition);
        hold.token = acquisition.owner.value;
        hold.fencing_token = static_cast<std::int64_t>(acquisition.fencing.value);
      } else if (acquisition.crashed) {
        hold.crashed = acquisition.crashed.at;
      }
      story_.holds.push_back(std::move(hold));
    }
  }

  Hold* hold_of(const Fact& fact) {
    const Acquisition* found = history_.find(fact.acquisition);
    return found == nullptr ? nullptr : &story_.holds[static_cast<std::size_t>(found - history_.acquisitions().data())];
  }

  // -- the store --

  void take_store(const Fact& fact, std::size_t index) {
    StoreAccess access;
    access.store = fact.process;
    access.client = fact.peer;
    access.at = fact.at;
    access.is_write = fact.kind != FactKind::store_read;
    access.accepted = fact.kind != FactKind::store_rejected;
    access.operation = fact.operation;
    access.resource = fact.resource;
    access.acquisition = fact.acquisition;
    access.fencing_token = fact.token;
    access.value = fact.value;
    access.version = fact.extra;
    access.fact = index;
    story_.accesses.push_back(access);
  }

  // -- the end --

  void close_everything() {
    const TrueTime end = story_.end;
    for (auto& open : open_conditions_) {
      story_.conditions[open.second].span.end = end;
      story_.conditions[open.second].lasts = true;
    }
    for (auto& open : open_cuts_) add_cut(open.first, {open.second, end}, true);
    for (auto& open : open_changes_) add_link_change(open.first, open.second, end, true);
    for (auto& open : open_keys_) {
      KeyLease& key = story_.keys[open.second.index];
      const TrueTime expiry = expiry_of(key.node, open.second);
      key.life.end = std::min(expiry, end);
      key.end = expiry <= end ? KeyLease::End::expired : KeyLease::End::alive;
    }
    const auto others = std::stable_partition(story_.keys.begin(), story_.keys.end(), [](const KeyLease& key) { return key.lock == key.resource; });
    story_.other_keys.assign(std::make_move_iterator(others), std::make_move_iterator(story_.keys.end()));
    story_.keys.erase(others, story_.keys.end());
    for (Exchange& request : story_.exchanges)
      if (request.life.end == TrueTime::max()) request.life.end = end;
    for (Cut& cut : story_.cuts) std::sort(cut.links.begin(), cut.links.end());
    std::sort(story_.cuts.begin(), story_.cuts.end(),
              [](const Cut& a, const Cut& b) { return a.span.begin < b.span.begin; });

    for (std::uint32_t i = 1; i <= trace_.resource_count(); ++i)
      if (history_.is_lock(Resource(i))) story_.locks.push_back(Resource(i));
  }

  /// Sweeps over the edges of all beliefs of one lock; ends come before begins at the same instant. A client that is
  /// inside twice is still one client. What is allowed and what is not are stretches of their own.
  void find_overlaps() {
    struct Edge {
      TrueTime at;
      int change;
      ProcessId client;
      std::int64_t others_max;
    };
    std::vector<std::vector<Edge>> edges(trace_.resource_count() + 1);  // by lock
    for (const Holding& belief : history_.critical_sections()) {
      if (belief.end <= belief.begin) continue;
      const std::int64_t others_max = history_.acquisitions()[belief.acquisition].others_max;
      edges[belief.resource.value].push_back({belief.begin, +1, belief.client, others_max});
      edges[belief.resource.value].push_back({belief.end, -1, belief.client, others_max});
    }
    for (const Resource lock : story_.locks) {
      std::vector<Edge>& of_lock = edges[lock.value];
      std::sort(of_lock.begin(), of_lock.end(), [](const Edge& a, const Edge& b) {
        return std::tie(a.at, a.change, a.client) < std::tie(b.at, b.change, b.client);
      });
      std::map<ProcessId, int> inside;  // and how often
      std::multiset<std::int64_t> others_max;  // of those inside: the smallest one counts
      std::optional<Overlap> open;
      for (const Edge& edge : of_lock) {
        if ((inside[edge.client] += edge.change) == 0) inside.erase(edge.client);
        if (edge.change > 0) others_max.insert(edge.others_max);
        if (edge.change < 0) others_max.erase(others_max.find(edge.others_max));
        const auto others = static_cast<std::int64_t>(inside.size()) - 1;
        const bool is_allowed = others < 1 || others <= *others_max.begin();
        if (open && (inside.size() < 2 || is_allowed != open->is_allowed)) {
          open->span.end = edge.at;
          if (open->span.begin < open->span.end) story_.overlaps.push_back(std::move(*open));
          open.reset();
        }
        if (inside.size() < 2) continue;
        if (!open) open = Overlap{lock, {edge.at, edge.at}, {}, inside.size(), is_allowed};
        open->most = std::max(open->most, inside.size());
        for (const auto& [client, times] : inside)
          if (std::find(open->clients.begin(), open->clients.end(), client) == open->clients.end())
            open->clients.push_back(client);
      }
    }
    std::sort(story_.overlaps.begin(), story_.overlaps.end(), [](const Overlap& a, const Overlap& b) {
      return std::tie(a.span.begin, a.resource) < std::tie(b.span.begin, b.resource);
    });
  }

  const Trace& trace_;
  const History& history_;
  Story& story_;
  const WallNames wall_;
  std::map<ProcessId, std::vector<TimeSpan>> crashes_;
  const ClockKind ttl_clock_ = ttl_clock_of(trace_);
  std::map<std::pair<ProcessId, ClockKind>, ClockSegment> last_segment_;
  std::map<std::pair<ProcessId, ClockKind>, std::int64_t> told_rate_;
  std::map<std::pair<ProcessId, Condition::Trouble>, std::size_t> open_conditions_;
  std::map<ProcessId, std::int64_t> slowdowns_;  // in thousandths; they outlast a restart
  FlatIndex<std::size_t> trip_of_;     // by message and sender, in which a request and its reply differ
  FlatIndex<std::size_t> request_of_;  // by message
  std::map<OpenCut, TrueTime> open_cuts_;
  std::map<Cut::Link, OpenChange> open_changes_;
  std::map<KeyPlace, OpenKey> open_keys_;
  std::map<std::pair<Resource, std::uint64_t>, std::size_t> last_with_value_;  // index into Story::keys
};

}  // namespace

Story::Story(const Trace& trace, const History& history) : clocks(trace), end(trace.end()) {
  Teller(trace, history, *this).tell();
}

namespace {

/// Takes out of `links` the first one's sender, all to whom it leads, and all other senders that lead to them too.
Sides take_sides(std::set<Cut::Link>& links) {
  Sides sides;
  const ProcessId first = links.begin()->from;
  for (const Cut::Link& link : links)
    if (link.from == first) sides.right.push_back(link.to);
  for (const Cut::Link& link : links) {
    if (link.to != sides.right.front()) continue;
    const bool leads_to_all = std::all_of(sides.right.begin(), sides.right.end(), [&](ProcessId to) {
      return links.count({link.from, to}) != 0;
    });
    if (leads_to_all) sides.left.push_back(link.from);
  }
  sides.both_ways = true;
  for (const ProcessId a : sides.left)
    for (const ProcessId b : sides.right) sides.both_ways = sides.both_ways && links.count({b, a}) != 0;
  for (const ProcessId a : sides.left)
    for (const ProcessId b : sides.right) {
      links.erase({a, b});
      if (sides.both_ways) links.erase({b, a});
    }
  return sides;
}

}  // namespace

std::vector<Sides> sides_of(const std::vector<Cut::Link>& links, std::size_t most) {
  std::set<Cut::Link> rest(links.begin(), links.end());
  std::vector<Sides> all;
  while (!rest.empty() && all.size() < most) all.push_back(take_sides(rest));
  return all;
}

std::string describe_links(const Trace& trace, const std::vector<Cut::Link>& links) { return describe_sides(trace, links, " | "); }

std::string describe_sides(const Trace& trace, const std::vector<Cut::Link>& links, std::string_view between) {
  const auto names = [&trace](const std::vector<ProcessId>& side) {
    std::string text;
    for (const ProcessId process : side) {
      if (!text.empty()) text += ", ";
      text += trace.name_of(process);
    }
    return text;
  };
  constexpr int told_max = 6;
  std::set<Cut::Link> rest(links.begin(), links.end());
  std::string text;
  for (int told = 0; !rest.empty() && told < told_max; ++told) {
    const Sides sides = take_sides(rest);
    if (!text.empty()) text += "; ";
    text += fmt::format("{}{}{}", names(sides.left), sides.both_ways ? between : " -> ", names(sides.right));
  }
  return rest.empty() ? text : text + "; others";
}

std::string describe_change(const LinkChange& change) {
  std::string text;
  if (change.delay_factor != 1000) text = times_words(change.delay_factor) + "x delay";
  if (change.loss_ppb == 0) return text;
  return text + fmt::format("{}{} % loss", text.empty() ? "" : ", ", (change.loss_ppb + 5'000'000) / 10'000'000);
}

}  // namespace lockstep::exports
