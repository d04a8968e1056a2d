#include "lab/teach/grade/plain_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>
#include <cctype>
#include <cmath>
#include <map>

#include "lab/analysis/metrics.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/triggers.hpp"
#include "lab/search/shrink/edits.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/duration_text.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::grading {
namespace {

std::string spaced(std::string_view name) {
  std::string words(name);
  std::replace_if(
      words.begin(), words.end(), [](char c) { return c == '_' || c == '.' || c == '/'; }, ' ');
  return boost::replace_all_copy(words, "ttl", "TTL");
}

std::string roughly(const Distribution& length) {
  return length.is_constant() ? about(length.base()) : "about " + about(length.expected());
}

/// The event that set the fault off.
const Fact* trigger_in(const Run& run, const TriggerSpec& when) {
  const std::optional<std::size_t> event = find_trigger(run.trace, when);
  return event ? &run.trace.facts()[*event] : nullptr;
}

/// "GET", "the read": what was asked in the exchange that this event belongs to.
std::string request_of(const Fact& event, const Trace& trace) {
  if (event.operation == store::op::read) return "the read";
  if (event.operation >= store::op::write && event.operation <= store::op::raise_fence) return "the write";
  if (event.operation == no_operation) return "a request";
  if (!words_of(event.operation).has_payload) return std::string(name_of(event.operation));
  const ProcessId client = trace.role_of(event.process) == Role::client ? event.process : event.peer;
  for (auto index = static_cast<std::size_t>(&event - trace.facts().data()) + 1; index-- > 0;) {
    const Fact& sent = trace.facts()[index];
    if (sent.kind != FactKind::message_sent || sent.process != client || sent.operation != event.operation) continue;
    const std::string text = trace.payload(sent.value).text();
    return text.substr(0, std::min<std::size_t>(text.find(' '), 24));
  }
  return "a request";
}

/// What a process does in an event, as "gets the lock" and as "getting the lock".
std::pair<std::string, std::string> deed_of(const TriggerSpec& when, const Run& run) {
  const Fact* event = trigger_in(run, when);
  const std::string request = event != nullptr                 ? request_of(*event, run.trace)
                              : when.operation == no_operation ? "a request"
                                                               : std::string(name_of(when.operation));
  const bool is_client = event != nullptr && run.trace.role_of(event->process) == Role::client;
  const std::string received = is_client ? "the reply to " + request : request;
  const std::span<const Acquisition> all = run.history.acquisitions();
  const bool has_other_lock =
      !when.resource.empty() && std::any_of(all.begin(), all.end(), [&](const Acquisition& one) {
        return run.trace.name_of(one.resource) != when.resource;
      });
  const std::string lock = has_other_lock ? fmt::format("the lock \"{}\"", when.resource) : "the lock";
  const std::map<FactKind, std::array<std::string, 3>> deeds = {
      {FactKind::acquire_started, {"asks", "asking", "for " + lock}},
      {FactKind::granted, {"gets", "getting", lock}},
      {FactKind::refused, {"is", "being", "refused " + lock}},
      {FactKind::extended, {"renews", "renewing", "the lease"}},
      {FactKind::release_started, {"begins", "beginning", "to release " + lock}},
      {FactKind::released, {"releases", "releasing", lock}},
      {FactKind::write_started, {"decides", "deciding", "to write"}},
      {FactKind::message_sent, {"sends", "sending", request}},
      {FactKind::message_delivered, {"receives", "receiving", received}},
      {FactKind::command_executed, {"executes", "executing", request}},
      {FactKind::request_timed_out, {"gives", "giving", "up waiting for a reply"}},
      {FactKind::store_read, {"serves", "serving", "a read"}},
      {FactKind::store_written, {"accepts", "accepting", "a write"}},
      {FactKind::key_set, {"sets", "setting", "the key"}},
      {FactKind::key_deleted, {"deletes", "deleting", "the key"}},
      {FactKind::key_expired, {"expires", "expiring", "the key"}},
      {FactKind::elected, {"is", "being", "elected"}},
      {FactKind::restarted, {"has", "having", "restarted"}}};
  const auto found = deeds.find(when.fact);
  if (found == deeds.end()) return {"reports " + spaced(name_of(when.fact)), "reporting " + spaced(name_of(when.fact))};
  return {found->second[0] + ' ' + found->second[2], found->second[1] + ' ' + found->second[2]};
}

std::string moment_of(const FaultSpec& fault, const Run& run) {
  if (fault.at) return fault.at->expected() == 0s ? " from the start" : " at " + roughly(*fault.at);
  if (!fault.when) return " now and then";
  const TriggerSpec& when = *fault.when;
  const auto [does, doing] = deed_of(when, run);
  const std::string delay = fault.after.expected() < 1ms ? " right after " : ", " + roughly(fault.after) + " after ";
  const bool is_own = fault.processes.size() == 1 && fault.processes.front() == when.process;
  const bool is_at_store = when.fact == FactKind::store_read || when.fact == FactKind::store_written;
  const std::string anybody = is_at_store ? "the store" : "a process";
  return delay + (is_own ? doing : (when.process.empty() ? anybody : when.process) + ' ' + does);
}

std::string ends_of(const FaultSpec& fault) {
  constexpr std::size_t names_max = 3;
  if (fault.groups.empty()) return "all hosts";
  const auto side = [](const std::vector<std::string>& hosts) {
    return hosts.size() == 1          ? hosts.front()
           : hosts.size() > names_max ? fmt::format("{} with {} others", hosts.front(), hosts.size() - 1)
                                      : fmt::format("({})", fmt::join(hosts, ", "));
  };
  return side(fault.groups[0]) + " and " + (fault.groups.size() > 1 ? side(fault.groups[1]) : "all others");
}

std::string kind_name(FaultKind kind) {
  const std::map<FaultKind, std::string> names = {
      {FaultKind::stop, "pause"},    {FaultKind::step_clock, "clock jump"}, {FaultKind::drift, "clock drift"},
      {FaultKind::slow, "slowdown"}, {FaultKind::suspend, "suspension"},    {FaultKind::loss, "message loss"}};
  if (const auto found = names.find(kind); found != names.end()) return found->second;
  for (const FaultWord& word : fault_words())
    if (word.kind == kind) return spaced(word.name);
  return "fault";
}

std::string effect_of(const FaultSpec& fault) {
  const std::string who = in_a_row(fault.processes, fault.every || fault.rate ? "or" : "and");
  const bool is_plural = fault.processes.size() > 1 && !fault.every && !fault.rate;
  const std::string lasts = fault.lasts ? " for " + roughly(*fault.lasts) : "";
  if (fault.kind == FaultKind::stop)
    return fmt::format("{} pause{}{}", who, is_plural ? "" : "s", fault.lasts ? lasts : " for good");
  if (fault.kind == FaultKind::crash)
    return fmt::format("{} crash{}{}", who, is_plural ? "" : "es",
                       fault.lasts ? " (down for " + roughly(*fault.lasts) + ")" : "");
  if (fault.kind == FaultKind::step_clock)
    return fmt::format("the clock of {} jumps {} by {}", who, fault.by < 0s ? "back" : "forward",
                       about(std::chrono::abs(fault.by)));
  if (fault.kind == FaultKind::partition && !fault.groups.empty())
    return fmt::format("the network cuts {} off from {}{}", in_a_row(fault.groups[0]),
                       fault.groups.size() > 1 ? in_a_row(fault.groups[1]) : "all others", lasts);
  // So short a fault affects one message, whose delay is much longer.
  if (fault.kind == FaultKind::slow_link && fault.lasts && fault.lasts->expected() <= 1ms)
    return fmt::format("a message between {} takes {:.0f} times as long", ends_of(fault), fault.factor);
  if (fault.kind == FaultKind::slow_link) return fmt::format("messages between {} are slow{}", ends_of(fault), lasts);
  return fmt::format("there is a{}{}", fault_noun(fault).substr(3), lasts);
}

std::vector<std::string> timing_phrases(const Scenario& shown, const Scenario& usual) {
  std::vector<std::string> phrases;
  Scenario pinned = usual;
  shrinking::pin_starts(pinned);
  for (std::size_t i = 0; i < std::min(shown.clients.size(), usual.clients.size()); ++i) {
    const ClientSpec& client = shown.clients[i];
    if (client.starts == usual.clients[i].starts || client.starts == pinned.clients[i].starts) continue;
    const auto with = std::find_if(shown.clients.begin(), shown.clients.end(), [&client](const ClientSpec& other) {
      return &other != &client && std::chrono::abs(other.starts.expected() - client.starts.expected()) < 20ms;
    });
    phrases.push_back(with == shown.clients.end()
                          ? fmt::format("{} starts at {}", client.name, roughly(client.starts))
                          : fmt::format("{} starts at about the same time as {}", client.name, with->name));
  }
  if (phrases.size() > 3) phrases = {"the clients start at other times"};
  if (shown.network != usual.network || shown.seed != usual.seed)
    phrases.emplace_back("some messages take a few milliseconds longer");
  return phrases;
}

std::vector<std::string> parts_of(std::string_view pointer) {
  std::vector<std::string> parts;
  for (std::size_t begin = 1, end = 0; begin <= pointer.size(); begin = end + 1) {
    end = std::min(pointer.find('/', begin), pointer.size());
    parts.emplace_back(pointer.substr(begin, end - begin));
  }
  return parts;
}

std::optional<std::size_t> index_in(const std::string& part) {
  const bool is_index = !part.empty() && part.size() < 6 && part.find_first_not_of("0123456789") == std::string::npos;
  return is_index ? std::optional<std::size_t>(std::stoul(part)) : std::nullopt;
}

std::string words_from(const std::vector<std::string>& parts, std::size_t first) {
  return spaced(fmt::format("{}", fmt::join(parts.begin() + static_cast<std::ptrdiff_t>(first), parts.end(), " ")));
}

std::string setting_of_fault(const std::vector<std::string>& parts, const Scenario& scenario) {
  const std::size_t index = index_in(parts[1]).value_or(SIZE_MAX);
  std::string fault = index < scenario.faults.size() ? fault_noun(scenario.faults[index]) : "an added fault";
  if (parts.size() == 2) return fault;
  const std::map<std::string, std::string> aspects = {{"for", "the length"}, {"after", "the delay"},
                                                      {"at", "the time"},    {"when", "the trigger"},
                                                      {"by", "the size"},    {"times", "the factor"}};
  if (parts[2] == "data") return "what survives " + fault;
  if (const auto found = aspects.find(parts[2]); found != aspects.end()) return found->second + " of " + fault;
  const bool is_target = std::any_of(fault_words().begin(), fault_words().end(),
                                     [&parts](const FaultWord& word) { return word.name == parts[2]; });
  if (is_target && index < scenario.faults.size()) return "the target of the " + kind_name(scenario.faults[index].kind);
  return fmt::format("the {} of {}", words_from(parts, 2), fault);
}

std::string setting_of_client(const std::vector<std::string>& parts) {
  const std::string who = parts[0] == "clients" ? parts[1] : "each " + parts[1];
  if (parts.size() == 2) return parts[0] == "clients" ? "the client " + who : "a group of clients called " + parts[1];
  if (parts[2] == "starts") return "the start time of " + who;
  if (parts[2] == "count") return fmt::format("the number of {} clients", parts[1]);
  if (parts[2] == "algorithm")
    return (parts.size() == 3 || parts[3] == "name" ? "the lock" : "the " + words_from(parts, 3)) + " of " + who;
  if (parts[2].starts_with("on_")) return fmt::format("what {} does {}", who, words_from(parts, 2));
  if (parts[2] != "does") return fmt::format("the {} of {}", words_from(parts, 2), who);
  std::vector<std::size_t> numbers;
  for (const std::string& part : std::span(parts).subspan(3))
    if (const std::optional<std::size_t> index = index_in(part)) numbers.push_back(*index + 1);
  return numbers.empty() ? "the steps of " + who : fmt::format("step {} of {}", fmt::join(numbers, "."), who);
}

}  // namespace

std::string about(Duration length) {
  return length != 0s && length < 50us ? "a moment" : duration_text(length, DurationStyle::feedback);
}

std::string sentence_of(std::string phrase) {
  if (!phrase.empty()) phrase.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(phrase.front())));
  return phrase.empty() || phrase.ends_with('.') ? phrase : phrase + '.';
}

std::string plain_fault(const Scenario& scenario, std::size_t index, const Run& run) {
  return effect_of(scenario.faults.at(index)) + moment_of(scenario.faults.at(index), run);
}

std::string fault_noun(const FaultSpec& fault) {
  return fault.processes.empty() ? fmt::format("the {} between {}", kind_name(fault.kind), ends_of(fault))
                                 : fmt::format("the {} of {}", kind_name(fault.kind), in_a_row(fault.processes));
}

std::string circumstances_of(const Scenario& shown, const Run& run, const Scenario& usual) {
  constexpr std::size_t faults_told = 3;
  std::vector<std::string> phrases;
  for (std::size_t i = 0; i < run.fault_begins.size(); ++i)
    if (run.fault_begins[i] != TrueTime::max()) phrases.push_back(plain_fault(shown, i, run));
  const bool is_calm = phrases.empty();
  if (phrases.size() > faults_told)
    phrases = {fmt::format("{} other faults strike", phrases.size() - 1), phrases.back()};
  const std::vector<std::string> timing = timing_phrases(shown, usual);
  phrases.insert(phrases.end(), timing.begin(), timing.end());
  std::string text = phrases.empty() ? "" : " if " + phrases.front();
  for (std::size_t i = 1; i < phrases.size(); ++i)
    text += (phrases[i - 1].find(',') == std::string::npos && phrases.size() == 2 ? " and " : ", and ") + phrases[i];
  return is_calm ? text + (text.empty() ? "" : ",") + " even without any fault" : text;
}

std::string plain_metric(std::string_view metric) {
  const std::map<std::string_view, std::string_view> whole = {
      {"holders_max", "the largest number of clients in the critical section at once"},
      {"late_releases", "the number of leases that end before their release"},
      {"accepted_writes", "the number of writes that the store accepts"},
      {"rejected_writes", "the number of writes that the store rejects"},
      {"acquisitions", "the number of times that a lock is granted"},
      {"extensions", "the number of renewals"},
      {"abandoned", "the number of abandoned critical sections"},
      {"time_inside", "the time spent in critical sections"},
      {"time_overlapped", "the time with two clients in the critical section"},
      {"acquire_latency.max", "the longest wait for the lock"}};
  if (const auto found = whole.find(metric); found != whole.end()) return std::string(found->second);
  const std::size_t dot = metric.find('.');
  if (dot == std::string_view::npos) return "the number of " + spaced(metric);
  const std::string_view family = metric.substr(0, dot), subject = metric.substr(dot + 1);
  const std::optional<Check> check = check_named(subject);
  if (family == "final") return fmt::format("the final value of \"{}\"", subject);
  if (family == "first_grant") return fmt::format("the time at which {} first gets the lock", subject);
  if (family == "commands") return fmt::format("the number of commands that {} executes", subject);
  if (family == "stuck_at_end") return "the time for which the lock has been unavailable at the end";
  if (family == "violations" && check) return fmt::format("the number of cases of {}", title_of(*check));
  if (family == "longest" && check) return fmt::format("the longest case of {}", title_of(*check));
  return fmt::format("the {} ({})", spaced(family), spaced(subject));
}

std::string plain_bound(const NumberExpectation& bound, const Scenario& scenario) {
  constexpr std::array<std::string_view, 6> comparisons = {"",         "other than ", "less than ",
                                                           "at most ", "more than ",  "at least "};
  return std::string(comparisons.at(static_cast<std::size_t>(bound.comparison))) +
         words_of_metric(scenario, bound.metric, std::llround(bound.value));
}

std::string plain_setting(std::string_view pointer, const Scenario& scenario) {
  const std::map<std::string_view, std::string_view> whole = {
      {"/algorithm", "the lock and its settings"},
      {"/algorithm/name", "the kind of lock"},
      {"/algorithm/lua", "the lock's Lua code"},
      {"/algorithm/ttl", "the TTL"},
      {"/algorithm/extension", "the renewal of the lease"},
      {"/algorithm/extension/every", "the time between renewals"},
      {"/algorithm/extension/limit", "the number of renewals"},
      {"/algorithm/fencing", "whether the lock issues fencing tokens"},
      {"/algorithm/check_elapsed", "whether the lock checks the elapsed time"},
      {"/storage/checks_fencing_token", "whether the store checks fencing tokens"},
      {"/storage", "the store"},
      {"/duration", "the length of the run"},
      {"/nodes", "the servers"},
      {"/nodes/names", "the list of servers"},
      {"/populations", "the groups of clients"},
      {"/bounds", "the time limits"}};
  if (const auto found = whole.find(pointer); found != whole.end()) return std::string(found->second);
  const std::vector<std::string> parts = parts_of(pointer);
  if (parts.size() < 2) return parts.empty() ? "the scenario" : "the " + spaced(parts[0]);
  if (parts[0] == "faults" && !scenario.faults.empty()) return setting_of_fault(parts, scenario);
  if (parts[0] == "faults") return "the faults";
  if (parts[0] == "clients" || parts[0] == "populations") return setting_of_client(parts);
  if (parts[1] == "override" && parts.size() > 3) return fmt::format("the {} of {}", words_from(parts, 3), parts[2]);
  const std::map<std::string, std::string> owners = {{"algorithm", "lock's"}, {"nodes", "servers'"},
                                                     {"storage", "store's"},  {"network", "network's"},
                                                     {"jobs", "jobs'"},       {"sentinels", "Sentinels'"}};
  const auto owner = owners.find(parts[0]);
  return owner == owners.end() ? fmt::format("the setting \"{}\"", words_from(parts, 0))
                               : fmt::format("the {} setting \"{}\"", owner->second, words_from(parts, 1));
}

}  // namespace lockstep::grading
