// The steps of a saved application failure as a trace.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "lab/real_run/fact_rules.hpp"
#include "lab/real_run/stored_run.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/json_cursor.hpp"
#include "lab/scenario/format/reader.hpp"
#include "sim/trace/application_facts.hpp"

namespace lockstep::real {
namespace {

/// A test runs in virtual time, and its report has each request and the keys that look like locks.
constexpr TraceProperties application_test_properties{
    .observed = {.clients = ClientEvents::program_steps, .server_state = false}, .scenario = ScenarioRole::none};

class StepText final : public Payload {
 public:
  StepText(std::string text, std::string source) : text_(std::move(text)), source_(std::move(source)) {}
  std::string text() const override { return text_; }
  std::string source() const override { return source_; }

 private:
  std::string text_, source_;
};

class TestRunReader {
 public:
  explicit TestRunReader(const Json& saved) : saved_(saved, "", problems_) {}

  StoredRun read(const std::string& path) {
    StoredRun stored;
    stored.scenario.file = path;
    stored.scenario.name = stem_of(path);
    stored.scenario.title = text(saved_["test"]);
    run_.trace.set_properties(application_test_properties);
    run_.reported_failure = {text(saved_["run"]["headline"]), {}, text(saved_["run"]["traceback"], false)};
    for (const JsonCursor& at : saved_["run"]["schedule"].each_element())
      run_.reported_failure->schedule.push_back(text(at));
    for (const auto& [list, role] : {std::pair("processes", Role::client), {"servers", Role::node}})
      for (const JsonCursor& at : saved_["run"][list].each_element()) declare(text(at), role);
    for (const JsonCursor& at : saved_["run"]["steps"].each_element()) read_step(at);
    if (!has_failure_) saved_["run"]["steps"].expected("steps that end with a failure");
    if (problems_.empty()) finish();
    if (!problems_.empty()) {
      stored.problem = format_problems(path, problems_.take());
      return stored;
    }
    stored.scenario.duration = run_.trace.end().since_zero();
    stored.run = std::move(run_);
    return stored;
  }

 private:
  /// Within an instant.
  enum class Turn : std::uint8_t { waking, sending, effect };
  struct Event {
    Fact fact;
    Turn turn;
    std::string place;
  };

  static std::string text(const JsonCursor& at, bool is_required = true) {
    return is_required || at.is_given() ? at.text().value_or("") : "";
  }

  static TrueTime time(const JsonCursor& at, TrueTime earliest = {}) {
    return TrueTime(Duration(at.integer(earliest.ns(), std::int64_t{1} << 61).value_or(earliest.ns())));
  }
  ProcessId process(const JsonCursor& at) const {
    return ProcessId(static_cast<std::uint32_t>(at.integer(1, std::ssize(run_.trace.processes())).value_or(1)));
  }

  void declare(std::string name, Role role) {
    const ProcessId id = run_.trace.declare_process(std::move(name), role);
    for (const FactKind kind : {FactKind::started, FactKind::monotonic_clock_set, FactKind::wall_clock_set})
      events_.push_back({{.kind = kind, .process = id}, Turn::waking, ""});
  }

  PayloadId payload(const JsonCursor& step, const char* key) {
    return run_.trace.add_payload(std::make_shared<StepText>(text(step[key], false), text(step["source"], false)));
  }

  void read_step(const JsonCursor& at) {
    namespace op = application::op;
    namespace own = application::fact;
    static const std::map<std::string, Operation> requests = {
        {"command", op::command}, {"statement", op::statement}, {"call", op::call}};
    static const std::map<std::string, FactKind> others = {
        {"remark", own::remark},          {"fault", own::fault},
        {"failure", own::failure},        {"pause", FactKind::stopped},
        {"resume", FactKind::resumed},    {"crash", FactKind::crashed},
        {"restart", FactKind::restarted}, {"data_loss", FactKind::memory_lost},
        {"expiry", FactKind::key_expired}};
    const std::string kind = text(at["kind"]);
    Fact fact{.at = time(at["at_ns"]), .process = process(at["process"])};
    if (requests.contains(kind)) return read_request(at, fact, requests.at(kind));
    if (!others.contains(kind)) return at["kind"].expected("a kind of step, such as \"command\" or \"crash\"");
    fact.kind = others.at(kind);
    has_failure_ = has_failure_ || fact.kind == own::failure;
    if (own::is_one(fact.kind)) fact.value = payload(at, "text");
    if (fact.kind == FactKind::key_expired) fact.token = tokens_[fact.resource = key(at["key"])];
    if (fact.kind == FactKind::memory_lost)
      for (const FactKind before : {FactKind::crashed, FactKind::restarted})
        events_.push_back({{.at = fact.at, .kind = before, .outcome = Outcome::no, .process = fact.process},
                           Turn::effect,
                           at.pointer()});
    const bool wakes =
        (fact.kind == FactKind::resumed || fact.kind == FactKind::restarted) && halted_at_[fact.process] < fact.at;
    if (fact.kind == FactKind::stopped || fact.kind == FactKind::crashed) halted_at_[fact.process] = fact.at;
    events_.push_back({fact, wakes ? Turn::waking : Turn::effect, at.pointer()});
  }

  Resource key(const JsonCursor& at) {
    const auto [known, is_new] = keys_.try_emplace(text(at));
    if (is_new) known->second = run_.trace.declare_resource(known->first);
    return known->second;
  }

  /// `effect`: has its time and its client.
  void read_request(const JsonCursor& at, const Fact& effect, Operation operation) {
    const ProcessId client = effect.process, server = process(at["server"]);
    const MessageId message(++messages_);
    const auto add = [&](FactKind kind, TrueTime when, bool is_at_client, Outcome outcome,
                         Turn turn = Turn::effect) -> Fact& {
      events_.push_back({{.at = when,
                          .kind = kind,
                          .operation = operation,
                          .outcome = outcome,
                          .process = is_at_client ? client : server,
                          .peer = is_at_client ? server : client,
                          .message = message},
                         turn,
                         at.pointer()});
      return events_.back().fact;
    };
    Fact& request = add(FactKind::message_sent, time(at["sent_ns"]), true, Outcome::none, Turn::sending);
    request.value = payload(at, "text");
    request.token = at["writes"].value() == true ? 1 : 0;
    add(FactKind::message_delivered, effect.at, false, Outcome::none);
    for (const JsonCursor& change : at["locks"].is_given() ? at["locks"].each_element() : std::vector<JsonCursor>()) {
      const std::string how = text(change["change"]);
      if (how != "set" && how != "overwrite" && how != "renew" && how != "delete")
        change["change"].expected("set, overwrite, renew or delete");
      Fact& fact = add(how == "delete"  ? FactKind::key_deleted
                       : how == "renew" ? FactKind::key_retimed
                                        : FactKind::key_set,
                       effect.at, false, Outcome::none);
      std::uint64_t& token = tokens_[fact.resource = key(change["key"])];
      if (how == "overwrite") fact.extra = static_cast<std::int64_t>(token);
      fact.token = token = fact.kind == FactKind::key_set ? message.value : token;
      // A trace has the last millisecond in which the key exists.
      fact.value = !change["expires_ns"].is_given()
                       ? no_deadline
                       : std::max<std::int64_t>(0, (time(change["expires_ns"]) - 1ms).ns());
    }
    add(FactKind::command_executed, effect.at, false, Outcome::yes);
    const TrueTime replied = !at["replied_ns"].is_given() ? effect.at : time(at["replied_ns"], effect.at);
    const PayloadId reply = payload(at, "reply");
    add(FactKind::message_sent, replied, false, Outcome::yes).value = reply;
    if (at["returns_ns"].is_given())
      add(FactKind::message_delivered, time(at["returns_ns"], replied + 1ns), true, Outcome::yes, Turn::waking);
  }

  void finish() {
    std::stable_sort(events_.begin(), events_.end(), [](const Event& a, const Event& b) {
      return std::pair(a.fact.at, a.turn) < std::pair(b.fact.at, b.turn);
    });
    FactRules rules(run_.trace);
    for (const Event& event : events_) {
      if (const std::string_view objection = rules.objection_to(event.fact); !objection.empty())
        problems_.add({event.place, "a step that can follow those before it", fmt::format("one that {}", objection)});
      run_.trace.append(event.fact);
    }
    run_.trace.append({.at = run_.trace.end() + 1ms, .kind = FactKind::ended});
    if (problems_.empty()) run_.history = History(run_.trace);
  }

  Problems problems_;
  JsonCursor saved_;
  Run run_;
  std::vector<Event> events_;
  std::map<std::string, Resource> keys_;
  std::map<Resource, std::uint64_t> tokens_;  // the request that set each key stands for its value
  std::map<ProcessId, TrueTime> halted_at_;
  std::uint64_t messages_ = 0;
  bool has_failure_ = false;
};

}  // namespace

StoredRun run_of_saved_failure(const Json& saved, const std::string& path) {
  if (saved.contains("run")) return TestRunReader(saved).read(path);
  return {
      {std::nullopt,
       path + ": this failure was saved without its steps, as Lockstep 0.5 did. Run its test again, which saves them"}};
}

}  // namespace lockstep::real
