// Judges a cause, given as its JSON or as a mechanism's name and a sentence. It uses nothing of lab/analysis: it reads
// the trace's events and the scenario's faults, and runs the scenario again without each fault.
#pragma once

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>
#include <sstream>

#include "lab/analysis/index/wording.hpp"
#include "lab/input/json_text.hpp"
#include "lab/scenario/run.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::testing {

class CauseOracle {
 public:
  using Objections = std::vector<std::string>;

  CauseOracle(const Scenario& scenario, const Run& run, const Violation& violation)
      : scenario_(scenario),
        trace_(run.trace),
        fault_begins_(run.fault_begins),
        violation_(violation),
        end_(violation.at + violation.lasted) {}

  /// The mechanism's necessary condition holds, and every number is that of the event which the sentence claims.
  Objections check_evidence(std::string_view mechanism, const std::string& sentence) const {
    Objections objections;
    if (!is_possible(mechanism)) objections.emplace_back("no evidence of the mechanism");
    std::string rest = sentence.substr(0, sentence.find(violation_.text.substr(1, 30)));  // the check's own words
    rest = rest.substr(0, rest.find(" (without the faults"));                             // which is about another run
    for (const Claim& claim : claims()) check_claim(claim, sentence, rest, objections);
    const std::string setting = "(node_timeout is " + exports::short_length(scenario_.algorithm.node_timeout) + ")";
    if (const std::size_t at = rest.find(setting); at != std::string::npos) rest.erase(at, setting.size());
    std::istringstream words(rest);
    for (std::string word; words >> word;)
      if (word.find_first_not_of("0123456789.,;") == std::string::npos && word.find_first_of("0123456789") == 0)
        objections.push_back("unchecked number " + word);
    return objections;
  }

  /// The steps are numbered in order of time, and each event is one of the trace or the end of its client's own lease.
  /// This reads no text.
  Objections check_steps(const Json& cause) const {
    Objections objections;
    std::map<std::size_t, std::int64_t> times;
    for (const char* part : {"events", "faults"})
      for (const Json& one : cause.at(part))
        if (!one.at("step").is_null() && !times.emplace(one["step"], one.at("at_ns")).second)
          objections.emplace_back("two steps have one number");
    if (cause["events"].empty() || times.rbegin()->first != times.size() ||
        !std::is_sorted(times.begin(), times.end(), [](auto& a, auto& b) { return a.second < b.second; }))
      objections.emplace_back("the steps are not numbered in order of time");
    for (const Json& event : cause["events"]) {
      const TrueTime at(Duration(event["at_ns"].get<std::int64_t>()));
      const std::string kind = event["kind"], process = event["process"].is_null() ? "" : event["process"];
      const auto is_it = [&](const Fact& fact) {
        if ((fact.process ? trace_.name_of(fact.process) : "") != process) return false;
        if (kind != "deadline") return fact.at == at && name_of(fact.kind) == kind;
        return (fact.kind == K::granted || fact.kind == K::extended) && fact.value != never_ends &&
               std::abs(time_of(fact, fact.clock, fact.value) - seconds(at)) < 1e-6;
      };
      if (std::none_of(trace_.facts().begin(), trace_.facts().end(), is_it))
        objections.push_back("no such event: " + event.dump());
    }
    return objections;
  }

  /// Those without which the check holds, and which are not `named`.
  std::vector<std::size_t> missing_faults(const std::set<std::size_t>& named) const {
    std::vector<std::size_t> missing;
    for (std::size_t i = 0; i < scenario_.faults.size(); ++i)
      if (!named.contains(i) && violations_without({i}).empty() && !moves_others(i)) missing.push_back(i);
    return missing;
  }

  /// Those that are `named` although the same violation occurs without them. Of two faults that would each suffice, a
  /// cause may name either, and it names a server's fault that decided how a key ended.
  std::vector<std::size_t> needless_faults(const std::set<std::size_t>& named) const {
    const auto recurs = [this](const std::vector<std::size_t>& dropped) {
      const std::vector<Violation> again = violations_without(dropped);
      return std::any_of(again.begin(), again.end(), [this](const Violation& one) {
        return one.clients == violation_.clients && std::chrono::abs(one.at - violation_.at) < 100ms &&
               std::chrono::abs(one.lasted - violation_.lasted) < 100ms;
      });
    };
    std::vector<std::size_t> spare;
    for (std::size_t i = 0; i < scenario_.faults.size(); ++i)
      if (recurs({i})) spare.push_back(i);
    if (spare.size() > 1 && !recurs(spare)) return {};
    std::erase_if(spare, [&](std::size_t i) { return !named.contains(i) || moves_others(i) || has_ended_key(i); });
    return spare;
  }

 private:
  using K = FactKind;
  using Who = std::set<ProcessId>;
  using Numbers = std::vector<double>;  // in seconds, unless they are counts
  using Source = std::function<Numbers(const Who&)>;
  /// Words with a # for each number and a * for any word, and the values that the trace has for it at the processes of
  /// the clause.
  struct Claim {
    std::string_view words;
    std::vector<Source> sources;
  };

  static double seconds(Duration length) { return static_cast<double>(length.count()) / 1e9; }
  static double seconds(TrueTime at) { return seconds(at.since_zero()); }

  // -- faults --

  Run run_without(const std::vector<std::size_t>& dropped) const {
    Scenario fewer = scenario_;
    for (const std::size_t i : dropped) fewer.faults[i].probability = 0;
    return run(fewer);
  }

  /// Whether another fault's trigger fires at another time, or never, without this one. Then a run without it does not
  /// show whether the failure needs it.
  bool moves_others(std::size_t dropped) const {
    if (scenario_.faults.size() == 1) return false;
    const auto onsets = [](const Trace& trace) {
      std::set<std::tuple<TrueTime, K, ProcessId>> found;
      for (const Fact& fact : trace.facts())
        for (const K kind :
             {K::stopped, K::suspended, K::slowed, K::crashed, K::link_cut, K::link_changed, K::wall_clock_set})
          if (fact.kind == kind && (kind != K::wall_clock_set || fact.at > TrueTime()))
            found.insert({fact.at, kind, fact.process});
      return found;
    };
    const auto all = onsets(trace_), rest = onsets(run_without({dropped}).trace);
    return rest.empty() || !std::includes(all.begin(), all.end(), rest.begin(), rest.end());
  }

  std::vector<Violation> violations_without(const std::vector<std::size_t>& dropped) const {
    std::vector<Violation> found = run_without(dropped).violations;
    std::erase_if(found, [this](const Violation& one) { return one.check != violation_.check; });
    return found;
  }

  /// Before the violation, a server of this fault lost its data, or its clock took a key's deadline forward.
  bool has_ended_key(std::size_t index) const {
    const FaultSpec& fault = scenario_.faults[index];
    const bool is_clock = fault.by > 0s || fault.ppm > 0;
    const auto ends_key = [&](const Fact& fact) {
      return (fact.kind == K::memory_lost || fact.kind == K::key_lost || (fact.kind == K::key_deleted && !fact.peer) ||
              (is_clock && fact.kind == K::key_expired)) &&
             fault_begins_[index] <= fact.at && fact.at <= end_ &&
             std::count(fault.processes.begin(), fault.processes.end(), trace_.name_of(fact.process)) > 0;
    };
    const Run without = run_without({index});
    return std::ranges::count_if(trace_.facts(), ends_key) >
           (is_clock ? 0 : std::ranges::count_if(without.trace.facts(), ends_key));
  }

  // -- numbers --

  static std::string clause_at(const std::string& sentence, std::size_t at) {
    const std::size_t begin = sentence.rfind(';', at) + 1;
    return sentence.substr(begin, sentence.find(';', at) - begin);
  }

  Who named_in(std::string text) const {
    std::replace_if(
        text.begin(), text.end(), [](char c) { return std::string_view("',;:()").find(c) != std::string::npos; }, ' ');
    Who who;
    for (std::uint32_t i = 1; i <= trace_.processes().size(); ++i)
      if ((' ' + text + ' ').find(' ' + std::string(trace_.name_of(ProcessId(i))) + ' ') != std::string::npos)
        who.insert(ProcessId(i));
    return who;
  }

  /// Blanks in `rest` what it has checked.
  void check_claim(const Claim& claim, const std::string& sentence, std::string& rest, Objections& objections) const {
    for (std::size_t begin = 0; begin < rest.size(); ++begin) {
      std::size_t at = begin;
      std::vector<std::pair<double, double>> numbers;  // with the error that rounding allows
      const bool matches = std::all_of(claim.words.begin(), claim.words.end(), [&](char c) {
        if (c == '*') return (at = rest.find(' ', at)) != std::string::npos;
        return c == '#' ? read_number(rest, at, numbers) : at < rest.size() && rest[at++] == c;
      });
      if (!matches) continue;
      const std::string clause = clause_at(sentence, begin);
      const Who who = named_in(clause.find(" its ") == std::string::npos ? clause : sentence);
      for (std::size_t i = 0; i < numbers.size(); ++i) {
        const Numbers known = claim.sources.at(i)(who);
        if (std::none_of(known.begin(), known.end(),
                         [&](double one) { return std::abs(one - numbers[i].first) <= numbers[i].second; }))
          objections.push_back("not in the trace: " + rest.substr(begin, at - begin));
      }
      rest.replace(begin, at - begin, at - begin, '_');
    }
  }

  /// A time has three or more decimals, and a length three significant digits.
  static bool read_number(const std::string& text, std::size_t& at, std::vector<std::pair<double, double>>& numbers) {
    const std::string digits = text.substr(at, text.find_first_not_of("0123456789.", at) - at);
    if (digits.empty() || digits.front() == '.' || (at > 0 && text[at - 1] != ' ')) return false;
    at += digits.size();
    double value = std::stod(digits), error = 0;
    for (const auto& [unit, scale] : {std::pair(" s", 1.0), {" ms", 1e-3}, {" us", 1e-6}, {" ns", 1e-9}}) {
      const std::size_t after = at + std::string_view(unit).size();
      if (text.compare(at, after - at, unit) != 0 || (after < text.size() && std::isalpha(text[after]) != 0)) continue;
      at = after;
      value *= scale;
      error = digits.find('.') != std::string::npos && digits.size() - digits.find('.') > 3 ? 1.1e-6 : value / 100;
      break;
    }
    numbers.emplace_back(value, error);
    return true;
  }

  Numbers collect(const Who& who, const std::vector<K>& kinds, const std::function<double(const Fact&)>& number) const {
    Numbers found;
    for (const Fact& fact : trace_.facts())
      if (std::count(kinds.begin(), kinds.end(), fact.kind) > 0 &&
          (!fact.process || who.empty() || who.contains(fact.process) || who.contains(fact.peer)))
        found.push_back(number(fact));
    return found;
  }
  Source times(const std::vector<K>& kinds) const {
    return [this, kinds](const Who& who) {
      return collect(who, kinds, [](const Fact& fact) { return seconds(fact.at); });
    };
  }
  static Source between(const Source& from, const Source& to) {
    return [from, to](const Who& who) {
      Numbers lengths;
      const Numbers ends = to(who);
      for (const double begin : from(who))
        for (const double end : ends) lengths.push_back(end - begin);
      return lengths;
    };
  }

  /// The first time from `event` on at which the clock of its process reads `reading`.
  double time_of(const Fact& event, ClockKind clock, std::int64_t reading) const {
    double found = -1;
    for (const Fact& line : trace_.facts()) {
      if (line.process != event.process ||
          line.kind != (clock == ClockKind::wall ? K::wall_clock_set : K::monotonic_clock_set))
        continue;
      if (line.at > event.at && found <= seconds(line.at)) break;
      const double left = seconds(Duration(reading - line.value)), rate = 1 + static_cast<double>(line.extra) / 1e9;
      found = left <= 0 ? seconds(line.at) : seconds(line.at) + left / std::max(rate, 1e-12);
    }
    return std::max(found, seconds(event.at));
  }

  /// When a lease ended by its holder's clock or was reported lost, or a key expired or was removed.
  Numbers expiries(const Who& who) const {
    Numbers found = times({K::key_expired, K::key_deleted, K::key_set, K::extension_failed})({});
    for (const Fact& fact : trace_.facts()) {
      if ((fact.kind == K::granted || fact.kind == K::extended) && who.contains(fact.process) &&
          fact.value != never_ends)
        found.push_back(time_of(fact, fact.clock, fact.value));
      if ((fact.kind == K::key_set || fact.kind == K::key_retimed) && fact.value != no_deadline)
        found.push_back(time_of(fact, ClockKind::wall, fact.value + 1'000'000));  // it exists in its last millisecond
      if ((fact.kind == K::key_set || fact.kind == K::key_retimed) && trace_.expires_by_clients(fact.resource))
        found.push_back(seconds(Duration(fact.value + 1'000'000 - first_wall_reading())));
    }
    return found;
  }

  /// The steps of these clocks, what they drifted between two events, and their offsets at each event.
  Numbers clock_errors(const Who& who, bool steps_only) const {
    Numbers found;
    std::map<std::pair<ProcessId, K>, Fact> lines;
    const Numbers ends = steps_only ? Numbers() : expiries(who);
    for (const Fact& line : trace_.facts()) {
      if ((line.kind != K::wall_clock_set && line.kind != K::monotonic_clock_set) || !who.contains(line.process))
        continue;
      Fact& last = lines.try_emplace({line.process, line.kind}, line).first->second;
      const double drift = seconds(line.at - last.at) * static_cast<double>(last.extra) / 1e9;
      found.push_back(std::abs(seconds(Duration(line.value - last.value) - (line.at - last.at)) - drift));
      last = line;
      if (steps_only) continue;
      Numbers instants = times(
          {K::key_set, K::key_retimed, K::granted, K::acquire_started, K::message_sent, K::released, K::ended})({});
      instants.insert(instants.end(), ends.begin(), ends.end());
      instants.push_back(seconds(violation_.at) + seconds(violation_.lasted) / 2);
      const double offset = seconds(Duration(line.value - first_wall_reading()) - line.at.since_zero());
      for (const double asked : times({K::acquire_started})(who))
        found.push_back(std::abs((seconds(violation_.at) - asked) * static_cast<double>(line.extra) / 1e9));
      for (const double at : instants)
        for (const double since : {seconds(line.at), last_write_before(at)})
          for (const double base : {0.0, offset})
            if (at >= since) found.push_back(std::abs(base + (at - since) * static_cast<double>(line.extra) / 1e9));
    }
    return found;
  }
  std::int64_t first_wall_reading() const {
    return std::find_if(trace_.facts().begin(), trace_.facts().end(),
                        [](const Fact& fact) { return fact.kind == K::wall_clock_set; })
        ->value;
  }
  double last_write_before(double at) const {
    if (writes_.empty()) writes_ = times({K::started, K::key_set, K::key_retimed})({});
    const auto next = std::lower_bound(writes_.begin(), writes_.end(), at - 0.01);
    return next == writes_.begin() ? 0 : *std::prev(next);
  }

  std::vector<Claim> claims() const {
    const Source expiry = [this](const Who& who) { return expiries(who); };
    const Source step = [this](const Who& who) { return clock_errors(who, true); };
    const Source clock = [this](const Who& who) { return clock_errors(who, false); };
    const Source token = [this](const Who& who) {
      return collect(who, {K::granted}, [](const Fact& fact) { return static_cast<double>(fact.extra); });
    };
    const Source nodes = [this](const Who&) {  // any number up to that of the nodes
      Numbers counts{0};
      for (const ProcessInfo& one : trace_.processes())
        if (one.role == Role::node) counts.push_back(counts.back() + 1);
      return counts;
    };
    const Source writes = [this](const Who& who) {
      std::map<std::pair<ProcessId, ProcessId>, double> counts;
      for (const Fact& fact : trace_.facts())
        if (fact.kind == K::key_set && fact.resource == violation_.resource && fact.at >= violation_.at &&
            fact.at <= end_ && who.contains(fact.process) && who.contains(fact.peer))
          ++counts[{fact.process, fact.peer}];
      Numbers found;
      for (const auto& [pair, count] : counts)
        found.insert(found.end(), {count, count - 1});  // the last may have succeeded
      return found;
    };
    const Source wait = [this](const Who&) {  // an end of the wait, or of a part of it in which the lock was free
      Numbers ends = violation_.check == Check::starvation
                         ? times({K::granted, K::release_started, K::crashed, K::lease_abandoned, K::memory_lost})({})
                         : Numbers();
      if (violation_.check == Check::starvation)
        for (const double at : expiries({})) ends.push_back(at);
      ends.insert(ends.end(), {seconds(violation_.at), seconds(end_)});
      return ends;
    };
    const auto or_wait = [wait](const Source& other) -> Source {
      return [wait, other](const Who& who) {
        Numbers all = wait(who);
        for (const double one : other(who)) all.push_back(one);
        return all;
      };
    };
    // The trace does not show where a fault begins or ends within another.
    const auto or_planned = [this](const Source& other, bool is_end) -> Source {
      return [this, other, is_end](const Who& who) {
        Numbers all = other(who);
        for (std::size_t i = 0; i < fault_begins_.size(); ++i)
          if (const auto& lasts = scenario_.faults[i].lasts; !is_end || lasts)
            all.push_back(seconds(fault_begins_[i]) + (is_end ? seconds(lasts->base()) : 0));
        return all;
      };
    };
    const Source key_end = [this](const Who& who) {
      Numbers all = times({K::key_evicted, K::key_lost, K::memory_lost, K::key_retimed, K::crashed, K::ended})(who);
      for (const double one : expiries(who)) all.push_back(one);
      return all;
    };
    const Source planned = or_planned(times({}), false), planned_end = or_planned(times({K::ended}), true);
    const Source setting_of_fault = [this](const Who&) {
      Numbers all;
      for (const FaultSpec& one : scenario_.faults)
        all.insert(all.end(), {std::abs(one.ppm) / 1e4, one.lasts ? seconds(one.lasts->base()) : 0});
      return all;
    };
    const Source sent = times({K::message_sent}), set = times({K::key_set}), crash = times({K::crashed}),
                 grant = times({K::granted}), resumed = or_planned(times({K::resumed, K::crashed, K::ended}), true),
                 left = times({K::release_started, K::lease_abandoned, K::crashed, K::ended}),
                 reply =
                     times({K::message_delivered, K::request_timed_out, K::connection_failed, K::crashed, K::ended}),
                 cut = or_planned(times({K::link_cut, K::link_changed}), false),
                 healed = or_planned(times({K::link_healed, K::link_changed, K::ended}), true),
                 removed =
                     times({K::key_deleted, K::key_set, K::key_evicted, K::key_lost, K::memory_lost, K::key_retimed});
    return {
        {"paused from # to #", {times({K::stopped}), resumed}},
        {"at # and did not run until #", {times({K::stopped, K::suspended}), resumed}},
        {"ran # % fast from # to #", {setting_of_fault, planned, planned_end}},
        {"ran # % slow from # to #", {setting_of_fault, planned, planned_end}},
        {"slow command of # at #", {setting_of_fault, planned}},
        {"began to shut down at #", {planned}},
        {"began at #", {planned}},
        {"jumped # ahead at #", {step, times({K::wall_clock_set})}},
        {"jumped back by # at #", {step, times({K::wall_clock_set})}},
        {"stale write at #", {times({K::store_written})}},
        {"write at # lost", {times({K::store_written})}},
        {"stayed on * from # to #", {set, key_end}},
        {"lasted from # to #",
         {times({K::acquire_started, K::release_started, K::lease_abandoned}),
          times({K::granted, K::refused, K::released, K::crashed, K::ended})}},
        {"shared acquire at #", {times({K::acquire_started})}},
        {"suspended from # to #", {times({K::suspended}), resumed}},
        {"slowed down from # to #",
         {or_planned(times({K::slowed, K::restarted}), false),
          or_planned(times({K::slowed, K::crashed, K::ended}), true)}},
        {"slow command from # to #",
         {times({K::slow_command_began}), times({K::slow_command_ended, K::crashed, K::ended})}},
        {"down from # to #", {crash, times({K::restarted})}},
        {"down from # on", {crash}},
        {"crashed at #", {crash}},
        {"shut down at #", {[this](const Who& who) {
           return collect(who, {K::crashed}, [](const Fact& fact) { return fact.value == 2 ? seconds(fact.at) : -1; });
         }}},
        {"restarted at #", {times({K::restarted})}},
        {"partitioned from # to #", {cut, healed}},
        {"stalled from # to #", {cut, healed}},
        {") from # to #", {cut, healed}},
        {"jumped # ahead", {step}},
        {"jumped back by #", {step}},
        {"gained #", {clock}},
        {"and lost #", {clock}},
        {"clock was #", {clock}},
        {"its clock #", {clock}},
        {"became master at #", {times({K::role_changed})}},
        {"become master at #", {times({K::role_changed})}},
        {"master since #", {times({K::role_changed})}},
        {"returned # into", {between(times({K::key_set, K::acquire_started}), grant)}},
        {"in flight for #", {between(sent, times({K::store_written}))}},
        {"sent a write at #", {sent}},
        {"sent a release at #", {times({K::release_started})}},
        {"began its release at #, and was still in it at #",
         {times({K::release_started}), or_wait([this](const Who& who) {
            Numbers ends = expiries(who);
            for (const double at : times({K::released})(who)) ends.push_back(at);
            return ends;
          })}},
        {"release at #", {times({K::release_started})}},
        {"finished at #", {left}},
        {"left the critical section at #", {left}},
        {"its work at #", {times({K::lease_abandoned})}},
        {"held the lock from # to #", {grant, left}},
        {"succeeded from # to #", {wait, wait}},
        {"again from # to #", {wait, wait}},
        {"# times from # to #", {writes, wait, wait}},
        {"for the lock from # to #", {or_wait(sent), or_wait(sent)}},
        {"trying since #", {times({K::acquire_started})}},
        {"still waited at #", {[reply, removed, wait](const Who& who) {
           Numbers all = wait(who);
           for (const Numbers& more : {reply(who), removed({})}) all.insert(all.end(), more.begin(), more.end());
           return all;
         }}},
        {"its request at #, sent another at #", {sent, sent}},
        {"request at #", {sent}},
        {"waited since #", {sent}},
        {"at # got no reply", {sent}},
        {"got the lock at #", {[set](const Who&) { return set({}); }}},
        {"from # to #", {sent, or_wait(reply)}},
        {"took effect at #", {set}},
        {"wrote the lock at #", {set}},
        {"took the lock at #", {set}},
        {"step at #", {set}},
        {"at #, but", {set}},
        {"until #, after", {set}},
        {"token #", {token}},
        {"renewal limit of #",
         {[this](const Who&) { return Numbers{static_cast<double>(scenario_.algorithm.extension.value().limit)}; }}},
        {"renewal failed at #", {times({K::extension_failed})}},
        {"resumed only at #", {times({K::resumed})}},
        {"successful renewal at #", {times({K::extended})}},
        {"acquired the lock at #", {grant}},
        {"anyway at #", {grant}},
        {"same job at #", {times({K::granted, K::job_begun})}},
        {"due at #", {[this](const Who&) { return Numbers{seconds(violation_.at)}; }}},
        {"read at #", {times({K::store_read})}},
        {"arrived at #", {times({K::store_written})}},
        {"at # without", {times({K::store_written})}},
        {"at # and entered", {times({K::entered_without_lock})}},
        {"at # while holding", {times({K::acquire_started})}},
        {"expired at #", {expiry}},
        {"reported lost at #", {times({K::extension_failed})}},
        {"with # of # nodes", {nodes, nodes}},
        {"and # others", {nodes}},
        {"until #", {removed}},
        {"from #", {set}},
        {" by #", {key_end}},
        {" at #", {[expiry, removed](const Who& who) {  // a key's end on a node that the clause names
           Numbers all = removed(who);
           for (const double one : expiry(who)) all.push_back(one);
           return all;
         }}},
    };
  }

  // -- mechanisms --

  bool is_involved(ProcessId process) const {
    return std::count(violation_.clients.begin(), violation_.clients.end(), process) > 0;
  }
  bool is(Role role, ProcessId process) const { return process && trace_.role_of(process) == role; }
  /// Of the events up to the end of the violation.
  std::ptrdiff_t count(const std::function<bool(const Fact&)>& matches) const {
    return std::count_if(trace_.facts().begin(), trace_.facts().end(),
                         [&](const Fact& fact) { return fact.at <= end_ && matches(fact); });
  }
  bool has(std::initializer_list<K> kinds, std::optional<Role> role = {}) const {
    return count([&](const Fact& fact) {
             return std::count(kinds.begin(), kinds.end(), fact.kind) > 0 && (!role || is(*role, fact.process));
           }) > 0;
  }
  bool has_wrong_clock(Role role) const {
    const std::int64_t start = first_wall_reading();
    return count([&](const Fact& fact) {
             return fact.kind == K::wall_clock_set && is(role, fact.process) &&
                    (fact.extra != 0 || fact.value - fact.at.ns() != start);
           }) > 0;
  }
  bool has_cut_client() const {
    return count([this](const Fact& fact) {
             return (fact.kind == K::link_cut || fact.kind == K::link_changed) &&
                    (is(Role::client, fact.process) || is(Role::client, fact.peer));
           }) > 0;
  }
  bool has_server_fault() const {
    return has({K::stopped, K::suspended, K::crashed, K::slowed, K::slow_command_began, K::link_cut, K::link_changed},
               Role::node);
  }
  /// A client's request that got no result by `by`; with `is_executed`, one that its server received.
  bool has_unanswered(TrueTime by, bool is_executed) const {
    std::set<MessageId> open;
    for (const Fact& fact : trace_.facts()) {
      if (fact.at > by) break;
      if (is_executed ? fact.kind == K::message_delivered && is(Role::client, fact.peer) && fact.resource
                      : fact.kind == K::message_sent && is(Role::client, fact.process))
        open.insert(fact.message);
      if (fact.kind == K::request_timed_out || fact.kind == K::message_ignored) return true;
      if (fact.kind == K::message_delivered && is(Role::client, fact.process) && fact.outcome != Outcome::unknown)
        open.erase(fact.message);
    }
    return !open.empty();
  }
  /// A key of the lock was written, and not removed from that node before the violation.
  bool has_key() const {
    std::set<ProcessId> nodes;
    for (const Fact& fact : trace_.facts()) {
      if (fact.at > end_ + 1s || fact.resource != violation_.resource) continue;
      if (fact.kind == K::key_set) nodes.insert(fact.process);
      if ((fact.kind == K::key_deleted || fact.kind == K::key_expired) && fact.at < violation_.at)
        nodes.erase(fact.process);
    }
    return !nodes.empty();
  }
  /// The lock's key was removed, replaced or renewed by a client that had not written it.
  bool has_foreign(K kind) const {
    std::map<ProcessId, Fact> keys;
    return count([&](const Fact& fact) {
             if (!fact.resource || !is(Role::node, fact.process)) return false;
             const auto key = keys.find(fact.process);
             const bool is_foreign =
                 fact.kind == kind && key != keys.end() && is(Role::client, fact.peer) && key->second.peer != fact.peer;
             if (fact.kind == K::key_set && trace_.name_of(fact.resource).find(':') == std::string::npos)
               keys[fact.process] = fact;
             return is_foreign;
           }) > 0;
  }
  /// The longest part of the violation in which its clients sent no request for the lock, as a share of it.
  double silence() const {
    TrueTime last = violation_.at;
    Duration most{0};
    for (const Fact& fact : trace_.facts())
      if (fact.kind == K::message_sent && fact.process == violation_.clients.front() &&
          fact.resource == violation_.resource && fact.at > last && fact.at <= end_)
        most = std::max(most, fact.at - std::exchange(last, fact.at));
    return seconds(std::max(most, end_ - last)) / seconds(violation_.lasted);
  }
  std::ptrdiff_t keys_of_waiters() const {
    return count([this](const Fact& fact) {
      return fact.kind == K::key_set && fact.at >= violation_.at && is_involved(fact.peer);
    });
  }

  bool is_possible(std::string_view mechanism) const {
    const TrueTime middle = violation_.at + violation_.lasted / 2;
    const auto paused = [this] { return has({K::stopped, K::suspended}, Role::client); };
    const auto granted = [this] { return has({K::granted}); };
    const auto data_lost = [this] {  // A database's session locks go with the crash.
      return has({K::memory_lost, K::key_lost, K::data_loaded}, Role::node) ||
             (has({K::crashed}, Role::node) &&
              count([](const Fact& f) { return f.kind == K::key_deleted && !f.peer; }) > 0);
    };
    const std::map<std::string_view, std::function<bool()>> conditions = {
        {"unknown", [] { return true; }},
        {"paused_past_expiry", [&] { return paused() && granted(); }},
        {"slowed_past_expiry", [&] { return has({K::slowed}, Role::client) && granted(); }},
        {"work_outlasted_lease",
         [&] { return granted() && (has_inner_acquire() || !violations_without(all_faults()).empty()); }},
        {"expired_when_granted", [&] { return longest_acquire() > 100ms; }},
        {"slow_store",
         [&] {
           return has({K::message_delivered, K::link_cut, K::link_changed, K::crashed}, Role::store) ||
                  has_cut_client();
         }},
        {"renewal_cut_off", [&] { return has_cut_client() && granted(); }},
        {"renewal_unanswered", [&] { return has_server_fault() || has({K::extension_failed}); }},
        {"client_clock", [&] { return has_wrong_clock(Role::client); }},
        {"server_clock", [&] { return has_wrong_clock(Role::node); }},
        {"lease_overestimated", [&] { return granted() && has({K::key_set}); }},
        {"session_ended",
         [&] {
           return has({K::key_deleted, K::key_expired});
         }},
        {"lost_in_restart", [&] { return data_lost() && has({K::key_set}); }},
        {"evicted", [&] { return has({K::key_evicted}); }},
        {"failover",
         [&] {
           return count([](const Fact& f) { return f.kind == K::role_changed && f.value == 1 && f.at > TrueTime(); }) >
                  0;
         }},
        {"foreign_delete", [&] { return has_foreign(K::key_deleted); }},
        {"foreign_overwrite", [&] { return has_foreign(K::key_set); }},
        {"foreign_renewal", [&] { return has_foreign(K::key_retimed); }},
        {"late_release",
         [&] { return count([this](const Fact& f) { return f.kind == K::key_deleted && is_involved(f.peer); }) > 0; }},
        {"disjoint_quorums",
         [&] {
           return count([this](const Fact& f) {
                    return f.kind == K::message_sent && is(Role::node, f.process) && is(Role::node, f.peer);
                  }) == 0;
         }},
        {"granted_while_held", [&] { return count([](const Fact& f) { return f.kind == K::granted; }) > 1; }},
        {"without_lock", [&] { return has({K::entered_without_lock}); }},
        {"delayed_write", [&] { return has_unanswered(violation_.at - 1ns, false); }},
        {"unprotected_access", [&] { return has({K::store_written}); }},
        {"unordered_tokens", [&] { return violation_.check == Check::token_order; }},
        {"non_atomic_token",
         [&] {
           return count([this](const Fact& f) { return f.kind == K::key_set && f.resource != violation_.resource; }) >
                  0;
         }},
        {"crashed_holder", [&] { return has({K::crashed}, Role::client) && has_key(); }},
        {"paused_client", [&] { return paused() || has({K::slowed}, Role::client); }},
        {"lost_reply", [&] { return has_key() && has_unanswered(middle + 1s, true); }},
        {"lost_release",
         [&] {
           return has_key() &&
                  count([](const Fact& f) { return f.kind == K::released && f.outcome != Outcome::yes; }) > 0;
         }},
        {"late_request", [&] { return has_key() && has_unanswered(end_, false); }},
        {"key_restored", [&] { return has_key() && has({K::data_loaded}); }},
        {"orphaned_key", [&] { return has_key(); }},
        {"servers_unavailable", [&] { return has_server_fault(); }},
        {"waiter_cut_off", [&] { return has_cut_client(); }},
        {"requests_refused", [&] { return has({K::acquire_started}); }},
        {"no_retry", [&] { return silence() > 0.15; }},
        {"held_too_long", granted},
        {"overtaken",
         [&] {
           return count([this](const Fact& f) {
                    return f.kind == K::granted && f.at >= violation_.at && f.process != violation_.clients.front();
                  }) > 0;
         }},
        {"lock_order", [&] { return violation_.clients.size() > 1 && granted(); }},
        {"permits_exhausted", [&] { return violation_.which == ViolationCase::no_permit; }},
        {"not_reentrant", [&] { return violation_.clients.size() == 1 && granted(); }},
        {"rerun_after_release", [&] { return has({K::job_ended}); }},
        {"job_skipped", [&] { return has({K::job_begun}); }},
        {"job_unfinished", [&] { return has({K::job_begun}); }},
        {"job_not_started", [&] { return has({K::job_due}); }},
        {"raft_state_lost", data_lost},
        {"raft_stale_leader", [&] { return has({K::elected}, Role::node); }},
        {"lost_wakeup", [&] { return has_unanswered(middle, true); }},
        {"livelock", [&] { return violation_.clients.size() > 1 && keys_of_waiters() > 5; }},
        {"hung_request", [&] { return has_unanswered(middle, false); }},
        {"hung_release",
         [&] {
           return count([&](const Fact& f) { return f.kind == K::release_started; }) >
                  count([&](const Fact& f) { return f.kind == K::released && f.at <= violation_.at; });
         }},
        {"discarded_grant", [&] { return has_key(); }},
        {"self_blocked", [&] { return has_key() && has_unanswered(middle, true); }},
    };
    const auto condition = conditions.find(mechanism);
    return condition != conditions.end() &&
           condition->second();  // the other Raft mechanisms need a defect of the model
  }

  std::vector<std::size_t> all_faults() const {
    std::vector<std::size_t> all;
    while (all.size() < scenario_.faults.size()) all.push_back(all.size());
    return all;
  }

  /// A fault may prolong a critical section that calls a lock.
  bool has_inner_acquire() const {
    std::map<ProcessId, int> held;
    return count([&held](const Fact& fact) {
             held[fact.process] += fact.kind == K::granted ? 1 : fact.kind == K::release_started ? -1 : 0;
             if (fact.kind == K::crashed) held[fact.process] = 0;
             return fact.kind == K::acquire_started && held[fact.process] > 0;
           }) > 0;
  }
  Duration longest_acquire() const {
    std::map<AcquisitionId, TrueTime> started;
    Duration most{0};
    for (const Fact& fact : trace_.facts()) {
      if (fact.kind == K::acquire_started) started[fact.acquisition] = fact.at;
      if (fact.kind == K::granted && fact.at <= end_) most = std::max(most, fact.at - started[fact.acquisition]);
    }
    return most;
  }

  const Scenario& scenario_;
  const Trace& trace_;
  std::vector<TrueTime> fault_begins_;
  const Violation& violation_;
  TrueTime end_;
  mutable Numbers writes_;  // the times of all writes of keys, filled on demand
};

}  // namespace lockstep::testing
