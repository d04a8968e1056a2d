// What the contract lets pass, and that a search says so.
#include <boost/algorithm/string/replace.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <sstream>

#include "lab/analysis/contract/excuse.hpp"
#include "lab/search/explore/report.hpp"
#include "tests/search/explore/support.hpp"

namespace lockstep::explore {
namespace {

analysis::Judgement judged(const Json& json, analysis::ExcuseSet denied = {}) {
  const Scenario scenario = contract::parse(json);
  return judgement_of(analysis::contract_of(scenario), scenario, run(scenario), {}, denied);
}

std::string broken_in(const analysis::Judgement& judgement) {
  return judgement.breach ? std::string(name_of(judgement.breach->obligation)) + ": " + judgement.breach->what : "";
}

// A case of excuses.json has a patch of the base scenario, with a Lua lock as "file" and further code as "lua". Its
// "mistake" is more code, or a further patch.
TEST_CASE("a correct lock needs each excuse, which does not hide a broken one under the same faults", "[excuses]") {
  const Json file = Json::parse(text_of_lock("tests/search/explore/excuses.json"));
  for (std::size_t i = 0; i < analysis::excuse_names.size(); ++i) DYNAMIC_SECTION(analysis::excuse_names.at(i)) {
      const Json& one = file.at("cases").at(std::string(analysis::excuse_names.at(i)));
      const auto is_its_obligation = Catch::Matchers::StartsWith(one.value("obligation", "availability"));
      Json json = file.at("base");
      json.merge_patch(one.at("scenario"));
      const std::string script = (one.contains("file") ? text_of_lock(one["file"]) : "") + one.value("lua", "");
      if (!script.empty()) json["algorithm"]["lua"] = script;
      const analysis::Judgement correct = judged(json);
      CAPTURE(correct.excuses, broken_in(correct));
      CHECK_FALSE(correct.breach);
      CHECK(correct.excuses[i]);
      CHECK_THAT(broken_in(judged(json, analysis::ExcuseSet().set(i))), is_its_obligation);

      const Json& mistake = file.at("mistakes").at(one.at("mistake").get<std::string>());
      json.merge_patch(
          mistake.is_object() ? mistake : Json{{"algorithm", {{"lua", script + '\n' + mistake.get<std::string>()}}}});
      CHECK_THAT(broken_in(judged(json)), is_its_obligation);
    }
}

TEST_CASE("lost data is no excuse once Redis has one master again", "[excuses]") {
  const Json file = Json::parse(text_of_lock("tests/search/explore/excuses.json"));
  Json json = contract::patched(file.at("base"), R"({"nodes": {"count": 2, "replica_of": "n1"},
      "faults": [{"at": "1s", "restart": "n1", "data": "lost"}], "clients": {"bob": {"starts": "6s"}}})");
  const std::string script = text_of_lock("tests/search/explore/locks/correct-fenced.lua");
  json["algorithm"]["lua"] = script;
  CHECK(broken_in(judged(json)).empty());
  json["algorithm"]["lua"] = script + file.at("mistakes").at("later repeats its token").get<std::string>();
  CHECK_THAT(broken_in(judged(json)), Catch::Matchers::StartsWith("fencing"));
}

TEST_CASE("a release that hangs before its first request is not blamed on an earlier one", "[excuses]") {
  Json json = Json::parse(text_of_lock("tests/search/explore/excuses.json")).at("base");
  json["algorithm"]["lua"] =
      text_of_lock("tests/search/explore/locks/correct-set-nx-px.lua") +
      "local give = release function release(lease) if now() > 2e5 then sleep(1e7) end return give(lease) end";
  const analysis::Judgement judgement = judged(json);
  REQUIRE_THAT(broken_in(judgement), Catch::Matchers::ContainsSubstring("had not returned"));
  CHECK(judgement.breach->request.empty());
}

TEST_CASE("the manual describes each excuse", "[excuses]") {
  const std::string page = text_of_lock("docs/reference/excuses.md");
  for (const std::string_view name : analysis::excuse_names)
    CHECK_THAT(page, Catch::Matchers::ContainsSubstring("| `" + std::string(name) + "` |"));
}

Exploration explored(const Scenario& scenario, std::string_view menu, Shard shard = {}) {
  Options options = with_menu(menu);
  options.timing = fixed_timing;
  options.counts_own_only = true;
  options.finishes = false;
  options.shard = shard;
  return {scenario, options, search(scenario, options)};
}

TEST_CASE("a waiter that asks a closed connection for ever breaks availability", "[excuses]") {
  std::string script = text_of_lock("tests/search/explore/locks/zk-ignores-reconnect.lua");
  const Result result = explored(scenario_of_script(script).value(), "crash<=1ms@n1").result;
  REQUIRE(result.own_failures() == 1);
  CHECK(result.findings.front().breach.value().obligation == analysis::Obligation::availability);
  boost::replace_first(script, "sleep(500)", "break");
  CHECK(explored(scenario_of_script(script).value(), "crash<=1ms@n1").result.own_failures() == 0);
}

TEST_CASE("a missed signal shows as a long wait for a free lock, and a fault or a holder does not", "[excuses]") {
  Json json = Json::parse(R"({
    "network": {"one_way_delay": "1ms", "links": [{"between": ["bob", "n1"], "one_way_delay": "1900us"}]},
    "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}]},
                "bob": {"starts": "1001ms", "does": [{"acquire": "job"}, {"release": "job"}]}}})");
  json["algorithm"] = {{"lua", text_of_lock("tests/search/explore/locks/signal-deleted.lua")}, {"ttl", "10s"}};
  const Run done = run(contract::parse(json));
  const Duration wait = done.history.acquisitions().back().granted.at - done.history.acquisitions().front().released.at;
  CHECK(wait > 9s);
  CHECK(judged(json).longest_free_wait == wait);
  json["clients"]["bob"]["starts"] = "100ms";
  CHECK(judged(json).longest_free_wait < 10ms);
  json["faults"] = Json::parse(R"([{"at": "500ms", "pause": "bob", "for": "5s"}])");
  CHECK(judged(json).longest_free_wait < 10ms);
}

TEST_CASE("a pass counts its excuses, also from journals", "[excuses]") {
  using Catch::Matchers::ContainsSubstring;
  const Scenario scenario = with_lua("correct-set-nx-px");
  const Exploration whole = explored(scenario, "pause");
  const Report report{whole, {}, ""};
  const std::uint64_t runs = whole.result.excuses.at("fault");
  CHECK(runs < whole.result.runs());
  CHECK(Json::parse(report.json_line_of_pass()).at("excuses").at("fault") == runs);
  std::ostringstream out;
  CHECK_THAT(report.text({out, out}), ContainsSubstring("Runs excused: fault " + std::to_string(runs)) &&
                                          ContainsSubstring("Longest wait for a free lock"));

  const auto line_from_journals = [&](bool are_old) {
    std::vector<ShardText> journals;
    for (const std::uint64_t k : {1U, 2U}) {
      Json journal = Json::parse(shard_text(explored(scenario, "pause", {k, 2}), ""));
      if (are_old) journal.merge_patch({{"excuses", nullptr}, {"longest_free_wait_ns", nullptr}});
      journals.push_back({"journal", journal.dump()});
    }
    std::vector<std::string> problems;
    return Report{merge_shards(journals, problems).value(), {}, ""}.json_line_of_pass();
  };
  CHECK(line_from_journals(false) == report.json_line_of_pass());
  CHECK(line_from_journals(true).empty());
}

TEST_CASE("a lock is unavailable to workers only if a job needs it", "[excuses]") {
  Json json = Json::parse(R"({"duration": "100h", "nodes": {"service": "sql"},
    "algorithm": {"name": "shedlock", "ttl": "30s", "at_least": "30s"},
    "jobs": {"every": "24h", "takes": "10s", "workers": 5, "lock": "all", "clocks_ahead": {"uniform": ["0s", "2min"]}}})");
  const Scenario daily = contract::parse(json);
  const Scenario blocked =
      contract::parse(contract::patched(json, R"({"algorithm": {"ttl": "50h", "at_least": "50h"}})"));
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    CAPTURE(seed);
    CHECK(run(daily, {.seed = seed}).violations.empty());
    CHECK(violated_checks(run(blocked, {.seed = seed}))[static_cast<std::size_t>(Check::stuck_lock)]);
  }
}

}  // namespace
}  // namespace lockstep::explore
