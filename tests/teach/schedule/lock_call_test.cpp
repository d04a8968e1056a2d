// The open steps of a lock in generated runs. The oracle reads facts and clocks, and none of the lock's notes.
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <map>
#include <numeric>
#include <sstream>

#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/teach/schedule/client_code.hpp"
#include "sim/kernel/random.hpp"
#include "sim/services/redis/operations.hpp"

namespace lockstep::schedule {
namespace {

Json contended_lock(const std::string& lock) {
  Json values = Json::parse(R"({
    "duration": "12s", "network": {"one_way_delay": "26ms"},
    "algorithm": {"retry_delay": "700ms", "node_timeout": "300ms"}, "storage": {"name": "disk"},
    "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "1500ms"}, {"write": "disk"}, {"release": "job"}]}}})");
  values["clients"]["bob"] = values["clients"]["alice"];
  values["clients"]["bob"]["starts"] = "5ms";
  values["algorithm"]["name"] = lock;
  values["nodes"]["count"] = lock == "redlock" ? 5 : 1;
  return values;
}

picture::RecordingPtr recorded_values(const Json& values) {
  const ReadResult read = read_scenario_json(values, "generated", "");
  INFO(format_problems("generated", read.problems));
  REQUIRE(read.scenario);
  return picture::record(read.scenario.value());
}

Json generated_lock_run(std::uint64_t seed) {
  auto below = [count = seed << 16](std::uint64_t limit) mutable { return random::mix(++count) % limit; };
  const std::vector<std::string> locks = {"setnx",         "setnx-expire", "setnx-expire-always", "setnx-getset",
                                          "set-blind-del", "set-get-del",  "set-token",           "redlock",
                                          "redlock",       "redlock"};
  const std::size_t lock = seed % locks.size();
  Json values = contended_lock(locks[lock]);
  values["seed"] = seed;
  values["network"]["one_way_delay"] = {{"uniform", {"1ms", "60ms"}}};
  values["faults"] = Json::array();
  Json& options = values["algorithm"];
  if (lock > 0) options["ttl"] = "2s";
  values["storage"]["checks_fencing_token"] = options["fencing"] = below(2) == 0;
  if (lock > 3 && below(2) == 0) options["extension"]["every"] = "600ms";
  if (lock > 3 && below(2) == 0) options["clock"] = "wall";
  if (lock > 3 && below(5) == 0) options["validity_from"] = "reply";
  if (lock > 6 && below(3) == 0) options["requests"] = "sequential";
  if (lock > 6 && below(3) == 0) options["wait_for"] = "majority";
  if (lock > 6 && below(3) == 0) options["unlocks"] = "granted";
  for (std::uint64_t faults = below(4); faults > 0; --faults) {
    const std::string client = below(2) == 0 ? "alice" : "bob", length = std::to_string(1 + below(5000)) + "ms";
    const Json link = Json::array({Json::array({"n1"}), Json::array({client})});
    const std::vector<Json> kinds = {{{"pause", client}, {"for", length}},
                                     {{"crash", client}, {"for", length}},
                                     {{"stall", link}, {"for", length}},
                                     {{"step_clock", client}, {"by", length}},
                                     {{"step_clock", client}, {"by", '-' + length}}};
    values["faults"].push_back(kinds[below(7) % kinds.size()]);
    values["faults"].back()["at"] = std::to_string(6 + below(below(2) == 0 ? 100 : 2000)) + "ms";
  }
  return values;
}

/// The signed lengths of time in a value, in order.
std::vector<Duration> lengths_in(const std::string& value) {
  const std::string minus = "\u2212";
  std::vector<Duration> lengths;
  std::istringstream words(value);
  for (std::string sign, number, unit; words >> unit; sign = std::exchange(number, unit)) {
    const bool is_negative = number.starts_with(minus);
    if (const auto length = parse_duration(number.substr(is_negative ? minus.size() : 0) + unit).value;
        length && std::isalpha(static_cast<unsigned char>(unit.front())) != 0)
      lengths.push_back(is_negative || sign == minus ? -*length : *length);
  }
  return lengths;
}

std::string value_with(const Listing& call, const std::string& word) {
  for (const std::string& value : call.values)
    if (value.find(word) != std::string::npos) return value;
  return "";
}

/// Follows one client through the facts.
class CallOracle {
 public:
  CallOracle(const picture::Recording& recording, ProcessId client, std::map<std::string, int>& counts)
      : recording_(recording), client_(client), counts_(counts) {}

  void see(const Fact& fact) {
    if (fact.kind == FactKind::store_written || fact.kind == FactKind::store_rejected) return see_write(fact);
    if (fact.process != client_) return;
    const ClientCode code = code_of(recording_, client_, fact.at);
    CAPTURE(fact.at.ns(), fact.kind, algorithm_text(code));
    if (fact.kind == FactKind::stopped) is_paused_ = true;
    if (fact.kind == FactKind::resumed || fact.kind == FactKind::crashed) is_paused_ = false;
    if (fact.kind == FactKind::crashed) CHECK(code.call.current == 0);
    if (fact.kind == FactKind::message_sent) see_request(fact, code.call);
    if (fact.kind == FactKind::request_timed_out) votes_.erase(fact.message);
    if (fact.kind == FactKind::message_delivered && votes_.contains(fact.message)) see_vote(fact, code.call);
    if (fact.kind == FactKind::granted || fact.kind == FactKind::extended) see_lease(fact, code.call);
  }

 private:
  Duration clock_at(TrueTime at) const {
    return recording_.story.clocks.read(client_, recording_.scenario.algorithm.clock, at);
  }

  /// The screen shows the end of an instant.
  bool is_followed(const Fact& fact, FactKind by) const {
    for (const Fact* next = &fact + 1; next->at == fact.at && next->kind != FactKind::ended; ++next)
      if (next->process == client_ && next->kind == by) return true;
    return false;
  }

  void see_request(const Fact& sent, const Listing& call) {
    namespace op = redis::op;
    const std::map<Operation, std::string> commands = {
        {op::set_nx, "SETNX "},
        {op::set_nx_px, "NX PX"},
        {op::expire, "EXPIRE key"},
        {op::get, "GET key"},
        {op::get_set, "GETSET"},
        {op::del, "DEL key"},
        {op::incr, "INCR"},
        {op::compare_and_expire, "PEXPIRE"},
        {op::compare_and_delete, recording_.scenario.nodes.size() > 1 ? "delete our key" : "our id, DEL"}};
    if (!commands.contains(sent.operation)) return;
    if (sent.operation == op::set_nx_px || sent.operation == op::compare_and_expire) {
      if (recording_.trace().name_of(sent.peer) == "n1") {
        votes_.clear();
        start_ = clock_at(sent.at);
      }
      votes_[sent.message] = false;
    }
    if (is_followed(sent, FactKind::message_sent) || is_followed(sent, FactKind::crashed)) return;
    REQUIRE(call.current > 0);
    CHECK(call.lines[static_cast<std::size_t>(call.current - 1)].find(commands.at(sent.operation)) !=
          std::string::npos);
    ++counts_[commands.at(sent.operation)];
  }

  void see_vote(const Fact& reply, const Listing& call) {
    const bool is_ignored = is_followed(reply, FactKind::message_ignored);
    votes_[reply.message] = reply.outcome == Outcome::yes && !is_ignored;
    const std::string shown = value_with(call, "votes"), elapsed = value_with(call, "elapsed");
    if (is_paused_ || is_ignored) {
      CHECK(shown == value_with(code_of(recording_, client_, reply.at - 1ns).call, "votes"));
      ++counts_["unread"];
      return;
    }
    if (!elapsed.empty()) {
      CHECK(std::chrono::abs(lengths_in(elapsed).at(0) - (clock_at(reply.at) - start_)) <= 500us);
      ++counts_["elapsed"];
    }
    if (shown.empty()) return;
    const auto yes = std::count_if(votes_.begin(), votes_.end(), [](const auto& one) { return one.second; });
    CHECK(shown.starts_with(std::to_string(yes) + " of 5 votes"));
    ++counts_[shown.ends_with("so far") ? "votes so far" : "votes"];
  }

  void see_lease(const Fact& lease, const Listing& call) {
    if (is_followed(lease, FactKind::message_sent)) return;
    CHECK(call.title == (lease.kind == FactKind::granted ? "acquire job" : "renew job"));
    CHECK(call.current == 0);
    if (lease.extra != 0) CHECK(value_with(call, "token") == "token " + std::to_string(lease.extra));
    std::vector<Duration> terms = lengths_in(value_with(call, "validity"));
    if (terms.empty() || lease.extra != 0) return;  // with a token, the grant comes a round trip later
    const Duration left = terms.back();
    CHECK(std::chrono::abs(Duration(lease.value) - clock_at(lease.at) - left) <= 500us);
    if (terms.size() > 1) CHECK(std::chrono::abs(std::accumulate(terms.begin(), terms.end() - 1, 0ns) - left) <= 1ms);
    ++counts_[call.title];
  }

  void see_write(const Fact& write) {
    const bool is_accepted = write.kind == FactKind::store_written;
    if (write.peer == client_) {
      const std::string expected = fmt::format("disk: token {} {} {}, the highest so far: write {}", write.token,
                                               is_accepted ? '>' : '<', fence_, is_accepted ? "accepted" : "rejected");
      CHECK(code_of(recording_, client_, write.at).fence == (write.token == 0 ? "" : expected));
      ++counts_[is_accepted ? "accepted" : "rejected"];
    }
    if (is_accepted) fence_ = write.token;
  }

  const picture::Recording& recording_;
  ProcessId client_;
  std::map<std::string, int>& counts_;
  std::map<MessageId, bool> votes_;
  Duration start_{0};
  std::uint64_t fence_ = 0;
  bool is_paused_ = false;
};

}  // namespace

TEST_CASE("open steps: lines and values are those of generated runs") {
  std::map<std::string, int> counts;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    const Json values = generated_lock_run(seed);
    INFO(values.dump());
    const picture::RecordingPtr recording = recorded_values(values);
    CHECK(recording->trace().digest() == run(recording->scenario).trace.digest());
    for (std::uint32_t id = 1; id <= recording->trace().processes().size(); ++id) {
      if (recording->trace().role_of(ProcessId(id)) != Role::client) continue;
      CallOracle oracle(*recording, ProcessId(id), counts);
      for (const Fact& fact : recording->trace().facts()) oracle.see(fact);
    }
  }
  CHECK(counts.size() == 18);  // ten commands and eight kinds of value
}

TEST_CASE("open steps: Redlock as plain text, and none for a library that builds on it") {
  Json values = contended_lock("redlock");
  values["algorithm"]["node_timeout"] = "52ms";
  values["network"]["one_way_delay"] = "1ms";
  values["faults"] = Json::parse(R"([{"at": "0s", "partition": [["alice"], ["n4", "n5"]]}])");
  const auto text_at = [&values](Duration at) {
    const picture::RecordingPtr recording = recorded_values(values);
    return algorithm_text(code_of(*recording, recording->story.holds.at(0).client, TrueTime(at)));
  };
  CHECK(text_at(10ms).at(2) == "SET key id NX PX ttl on all \u2192 3 of 5 votes so far (it waits here)");
  CHECK(text_at(1s) == std::vector<std::string>{
                           "acquire job:", "start = now()", "SET key id NX PX ttl on all \u2192 3 of 5 votes",
                           "now() \u2212 start \u2192 elapsed 52 ms",
                           "ttl \u2212 elapsed \u2212 drift \u2192 validity 10 s \u2212 52 ms \u2212 102 ms = 9.846 s",
                           "majority, and validity > 0? \u2192 yes", "if not: delete our key on all",
                           "after a failure: wait, and retry"});
  values["algorithm"] = {{"name", "redsync"}};
  CHECK(text_at(1s).empty());
}

}  // namespace lockstep::schedule
