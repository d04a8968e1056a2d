// Judges a cause, given as its JSON or as a mechanism's name and a sentence. It uses nothing of lab/analysis: it reads
// the trace's events and the scenario's faults, and runs the scenario again without each fault.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <regex>
#include <set>
#include <sstream>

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
        end_(violation.at + violation.lasted) {
    if (scenario.service != "etcd" && scenario.service != "zookeeper") return;
    const Run detailed = lockstep::run(scenario, {.seed = run.seed, .records_details = true});
    for (const Detail& detail : detailed.trace.details())
      if (detail.kind == Detail::Kind::queue) queue_changes_.push_back(seconds(detail.at));
  }

  /// The mechanism's necessary condition holds, and every number is that of the event which the sentence claims.
  Objections check_evidence(std::string_view mechanism, const std::string& sentence) const {
    Objections objections;
    if (!is_possible(mechanism)) objections.emplace_back("no evidence of the mechanism");
    std::string rest = sentence.substr(0, sentence.find(". Note: "));  // which is about other runs
    for (const Claim& claim : claims()) check_claim(claim, sentence, rest, objections);
    // A reply, what a script returns and the name of a statement are its own text.
    rest = std::regex_replace(rest, std::regex(R"((is (first )?answered|returns) [^;]*|'s SELECT 1)"), "");
    std::istringstream words(rest);
    for (std::string word; words >> word;)
      if (word.find_first_not_of("0123456789.,;") == std::string::npos && word.find_first_of("0123456789") == 0)
        objections.push_back("unchecked number " + word);
    return objections;
  }

  /// The steps are numbered in order of time, and each is an event or a decision in the trace, or a deadline: of a
  /// lease, a key or a wait. This reads no text.
  Objections check_events(const Json& cause) const {
    Objections objections;
    std::map<std::size_t, std::int64_t> times;
    std::set<std::size_t> steps;
    for (const Json& one : cause.at("events")) times.emplace(one["step"], one["at_ns"]);
    for (const char* part : {"events", "faults"})
      for (const Json& one : cause.at(part))
        if (!one.at("step").is_null()) steps.insert(one["step"].get<std::size_t>());
    // A fault that begins within a like one only lengthens that one's step.
    const auto follows_earlier_steps = [&times](const Json& fault) {
      if (fault.at("step").is_null() || !fault.contains("at_ns")) return true;
      const auto later = times.lower_bound(fault["step"]);
      return later == times.begin() || std::prev(later)->second <= fault["at_ns"].get<std::int64_t>();
    };
    if (times.empty() || (cause["fault_test"] != "untested" && *steps.rbegin() != steps.size()) ||
        !std::is_sorted(times.begin(), times.end(), [](auto& a, auto& b) { return a.second < b.second; }) ||
        !std::all_of(cause["faults"].begin(), cause["faults"].end(), follows_earlier_steps))
      objections.emplace_back("the steps are not numbered in order of time");
    for (const Json& event : cause["events"]) {
      const TrueTime at(Duration(event["at_ns"].get<std::int64_t>()));
      const std::string kind = event["kind"], process = event["process"].is_null() ? "" : event["process"];
      const auto is_there = [&](ProcessId one) { return process.empty() || (one && trace_.name_of(one) == process); };
      const auto is_it = [&](const Fact& fact) {
        return fact.at == at && name_of(fact.kind) == kind &&
               (is_there(fact.process) || is_there(fact.peer) || at == violation_.at);
      };
      const auto is_decided = [&](const auto& one) { return one.at == at && is_there(one.client); };
      const Numbers ends = kind == "deadline" ? deadlines(named_in(process)) : Numbers();
      if (kind == "deadline"
              ? std::none_of(ends.begin(), ends.end(), [&](double end) { return std::abs(end - seconds(at)) < 1e-6; })
          : kind == "decision" ? std::ranges::none_of(trace_.decisions(), is_decided) &&
                                     std::ranges::none_of(trace_.lua_marks(), is_decided)
                               : std::ranges::none_of(trace_.facts(), is_it))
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
  /// the step.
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

  static std::string step_at(const std::string& sentence, std::size_t at) {
    const std::size_t begin = sentence.rfind(") at ", at) + 1;
    return sentence.substr(begin, sentence.find("; (", at) - begin);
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
      const Who who = named_in(step_at(sentence, begin));
      for (std::size_t i = 0; i < numbers.size(); ++i) {
        const Numbers known = claim.sources.at(i)(who);
        if (std::none_of(known.begin(), known.end(),
                         [&](double one) { return std::abs(one - numbers[i].first) <= numbers[i].second; }))
          objections.push_back("not in the trace: " + rest.substr(begin, at - begin));
      }
      rest.replace(begin, at - begin, at - begin, '_');
    }
  }

  /// A time has three decimals, and a length three significant digits, but whole milliseconds.
  static bool read_number(const std::string& text, std::size_t& at, std::vector<std::pair<double, double>>& numbers) {
    const std::string digits = text.substr(at, text.find_first_not_of("0123456789.", at) - at);
    if (digits.empty() || digits.front() == '.' || (at > 0 && text[at - 1] != ' ')) return false;
    at += digits.size();
    double value = std::stod(digits), error = 0;
    for (const auto& [unit, scale] :
         {std::pair(" s", 1.0), {" ms", 1e-3}, {"ms", 1e-3}, {" us", 1e-6}, {" ns", 1e-9}}) {
      const std::size_t after = at + std::string_view(unit).size();
      if (text.compare(at, after - at, unit) != 0 || (after < text.size() && std::isalpha(text[after]) != 0)) continue;
      at = after;
      value *= scale;
      error = digits.find('.') != std::string::npos && digits.size() - digits.find('.') > 3 ? 5.01e-4 : value / 100;
      if (std::string_view(unit) == " ms" && value >= 1e-3) error = std::max(error, 5.01e-4);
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
    found.insert(found.end(), queue_changes_.begin(), queue_changes_.end());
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

  /// Those of expiries() that no event marks, and the moment at which a wait exceeds its bound.
  Numbers deadlines(const Who& who) const {
    Numbers all = expiries(who);
    for (const Fact& fact : trace_.facts())
      if ((fact.kind == K::key_set || fact.kind == K::key_retimed) &&
          fact.value != no_deadline)  // a row has no last millisecond
        all.insert(all.end(),
                   {time_of(fact, ClockKind::wall, fact.value), seconds(Duration(fact.value - first_wall_reading()))});
    all.insert(all.end(), {seconds(violation_.at), seconds(violation_.at + scenario_.bounds.stuck_lock),
                           seconds(violation_.at + scenario_.bounds.starvation)});
    if (violation_.check == Check::never_ran) all.insert(all.end(), {seconds(end_), seconds(trace_.end())});
    return all;
  }

  std::int64_t first_wall_reading() const {
    return std::find_if(trace_.facts().begin(), trace_.facts().end(),
                        [](const Fact& fact) { return fact.kind == K::wall_clock_set; })
        ->value;
  }

  /// For each event of these processes, from their clocks: what is left of its lease or of its key's old and new TTL,
  /// by how much the clock is set, and how far it is off then.
  Numbers lengths_by_clocks(const Who& who, const std::vector<K>& kinds) const {
    std::map<std::pair<ProcessId, bool>, Fact> clocks;  // by whether it is the wall clock
    std::map<std::pair<ProcessId, Resource>, std::int64_t> deadlines;
    Numbers found;
    const std::int64_t start = first_wall_reading();
    for (const Fact& fact : trace_.facts()) {
      const bool is_key = fact.kind == K::key_set || fact.kind == K::key_retimed;
      const bool is_line = fact.kind == K::wall_clock_set || fact.kind == K::monotonic_clock_set;
      const std::pair clock(fact.process,
                            is_key || (is_line ? fact.kind == K::wall_clock_set : fact.clock == ClockKind::wall));
      const auto add = [&](std::int64_t reading) {
        const Fact& line = clocks.try_emplace(clock, fact).first->second;
        found.push_back(std::abs(seconds(Duration(reading - line.value)) -
                                 seconds(fact.at - line.at) * (1 + static_cast<double>(line.extra) / 1e9)));
        if (is_line || (is_key && trace_.expires_by_clients(fact.resource)))
          found.push_back(std::abs(seconds(Duration(reading - start)) - seconds(fact.at)));
      };
      if (std::count(kinds.begin(), kinds.end(), fact.kind) > 0 &&
          (who.contains(fact.process) || who.contains(fact.peer))) {
        add(fact.value);
        if (const auto old = deadlines.find({fact.process, fact.resource}); is_key && old != deadlines.end())
          add(old->second);
      }
      if (is_key) deadlines[{fact.process, fact.resource}] = fact.value;
      if (is_line) clocks.insert_or_assign(clock, fact);
    }
    return found;
  }

  /// From the sending of a request of these clients to each later event of it or its reply, and to each change for
  /// them.
  Numbers lengths_of_requests(const Who& who) const {
    std::map<MessageId, TrueTime> sent;
    std::map<ProcessId, TrueTime> last_for_key;  // a new leader may commit it long afterwards
    Numbers found;
    for (const Fact& fact : trace_.facts()) {
      if (fact.kind == K::message_sent && is(Role::client, fact.process) && who.contains(fact.process)) {
        sent.emplace(fact.message, fact.at);
        if (fact.resource) last_for_key[fact.process] = fact.at;
      }
      if (const auto last = last_for_key.find(fact.peer); fact.kind == K::key_set && last != last_for_key.end())
        found.push_back(seconds(fact.at - last->second));
      if (const auto request = sent.find(fact.message); request != sent.end())
        found.push_back(seconds(fact.at - request->second));
      if ((fact.kind == K::key_set || fact.kind == K::key_retimed || fact.kind == K::key_deleted) &&
          who.contains(fact.peer))
        for (auto one = sent.rbegin(); one != sent.rend() && std::distance(sent.rbegin(), one) < 20; ++one)
          found.push_back(seconds(fact.at - one->second));
    }
    return found;
  }

  std::vector<Claim> claims() const {
    const auto either = [](const Source& one, const Source& other) -> Source {
      return [=](const Who& who) {
        Numbers all = one(who);
        for (const double more : other(who)) all.push_back(more);
        return all;
      };
    };
    const auto by_clocks = [this](const std::vector<K>& kinds) -> Source {
      return [this, kinds](const Who& who) { return lengths_by_clocks(who, kinds); };
    };
    const auto field = [this](const std::vector<K>& kinds, auto Fact::*member) -> Source {
      return [this, kinds, member](const Who& who) {
        return collect(who, kinds, [member](const Fact& fact) { return std::abs(static_cast<double>(fact.*member)); });
      };
    };
    const auto decided = [this](auto number) -> Source {
      return [this, number](const Who& who) {
        Numbers all;
        for (const LockDecision& one : trace_.decisions())
          if (who.contains(one.client)) all.push_back(static_cast<double>(number(one)));
        return all;
      };
    };
    const Source time = [this](const Who& who) {
      Numbers all = deadlines(who);
      for (const Fact& fact : trace_.facts())
        if (!fact.process || who.empty() || who.contains(fact.process) || who.contains(fact.peer) ||
            fact.at == TrueTime())
          all.push_back(seconds(fact.at));
      for (const TrueTime begin : fault_begins_) all.push_back(seconds(begin));
      for (const LuaMark& mark : trace_.lua_marks()) all.push_back(seconds(mark.at));
      return all;
    };
    const Source elapsed = [this](const Who& who) {
      Numbers all;
      for (const LuaMark& mark : trace_.lua_marks())
        if (who.contains(mark.client)) all.push_back(seconds(mark.elapsed));
      return all;
    };
    const Source line = [this](const Who&) {
      Numbers all;
      for (const LuaMark& mark : trace_.lua_marks()) all.push_back(mark.line);
      for (const Fact& fact : trace_.facts())
        if (fact.kind == K::message_sent && is(Role::client, fact.process) && words_of(fact.operation).has_payload &&
            fact.value != 0)
          all.push_back(trace_.payload(fact.value).lua_line);
      return all;
    };
    const Source setting_of_fault = [this](const Who&) {
      Numbers all;
      for (const FaultSpec& one : scenario_.faults)
        all.insert(all.end(), {std::abs(one.ppm) / 1e4, one.factor, one.lasts ? seconds(one.lasts->base()) : 0});
      return all;
    };
    const Source slowdown = [this](const Who& who) {  // of faults that overlap, the product
      return collect(who, {K::slowed}, [](auto& fact) { return static_cast<double>(fact.value) / 1000; });
    };
    const Source rate = [this](const Who& who) {
      Numbers all;
      for (const double ppb : collect(who, {K::wall_clock_set, K::monotonic_clock_set},
                                      [](auto& fact) { return static_cast<double>(fact.extra); }))
        for (const double unit : {1e7, 1e3}) all.push_back(std::stod(fmt::format("{:.3g}", std::abs(ppb) / unit)));
      return all;
    };
    const Source processes = [this](const Who&) {  // any number up to theirs
      Numbers counts{0};
      while (counts.size() <= trace_.processes().size()) counts.push_back(counts.back() + 1);
      return counts;
    };
    const Source nodes = [this](const Who&) { return Numbers{static_cast<double>(scenario_.nodes.size())}; };
    const Source bound = [this](const Who&) {
      return Numbers{
          seconds(violation_.check == Check::starvation ? scenario_.bounds.starvation : scenario_.bounds.stuck_lock)};
    };
    const Source token =
        either(field({K::granted}, &Fact::extra), field({K::store_written, K::store_rejected}, &Fact::token));
    const Source request = [this](const Who& who) { return lengths_of_requests(who); };
    const Source ttl = by_clocks({K::key_set, K::key_retimed}), lease = by_clocks({K::granted, K::extended}),
                 clock = by_clocks({K::wall_clock_set, K::monotonic_clock_set}), crash = times({K::crashed}),
                 links = between(times({K::link_cut, K::link_changed}), times({K::link_healed, K::link_changed}));
    const Source pause = between(times({K::stopped, K::suspended}), times({K::resumed, K::crashed}));
    const Source votes = decided([](auto&one) { return one.votes; }),
                 voters = decided([](auto&one) { return one.voters; });
    const Source any_length = either(
        either(pause, links), either(setting_of_fault, between(times({K::slowed, K::slow_command_began}),
                                                               times({K::slowed, K::slow_command_ended, K::crashed}))));
    return {{") at #,", {time}},
            {"times until #", {time}},
            {"was due at #", {time}},
            {"pauses for #", {pause}},
            {"pauses in the critical section for #", {pause}},
            {"down for #", {between(crash, times({K::restarted}))}},
            {"jumps #", {clock}},
            {" is # ahead", {clock}},
            {" is # behind", {clock}},
            {"runs #", {rate}},
            {"# times slower", {slowdown}},
            {"a TTL of #", {ttl}},
            {"with # until it expires", {ttl}},
            {"alive for #", {ttl}},
            {"expire in #", {[this, ttl](const Who& who) {  // a row that is kept after its release
               Numbers all = ttl(who);
               for (const Detail& one : trace_.details())
                 if (one.kind == Detail::Kind::kept_row)
                   all.push_back(seconds(Duration(one.value - first_wall_reading()) - one.at.since_zero()));
               return all;
             }}},
            {"from # to #", {ttl, ttl}},
            {" to #", {ttl}},
            {"a lease of #", {lease}},
            {"expired # ago", {lease}},
            {"renewed for #", {lease}},
            {"token #", {token}},
            {"reads #", {field({K::store_read}, &Fact::value)}},
            {"writes #", {field({K::store_written}, &Fact::value)}},
            {"the number #", {field({K::message_sent}, &Fact::value)}},
            {"job #", {field({K::job_due, K::job_begun}, &Fact::value)}},
            {"has # of # votes", {votes, voters}},
            {"needs #", {decided([](auto& one) { return one.needed; })}},
            {"# have passed", {decided([](auto& one) { return seconds(one.elapsed.value_or(0s)); })}},
            {"sent # ago", {request}},
            {"times out after #", {request}},
            {"round trip takes #", {request}},
            {", after #", {elapsed}},
            {"line #", {line}},
            {"all # nodes", {nodes}},
            {"with # vote", {field({K::elected}, &Fact::extra)}},
            {"and # others", {processes}},
            {"has got it for #", {bound}},
            {"for #, while others", {bound}},
            {"for another #", {[this](const Who&) {  // a lock-delay
               Numbers all;
               for (const Fact& fact : trace_.facts())
                 if (words_of(fact.kind).hinders_for_value) all.push_back(seconds(fact.value * 1ms));
               return all;
             }}},
            {" for #", {any_length}}};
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
  Numbers queue_changes_;
  std::vector<TrueTime> fault_begins_;
  const Violation& violation_;
  TrueTime end_;
};

}  // namespace lockstep::testing
