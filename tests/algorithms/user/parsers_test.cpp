// Seeded fuzzing of what a child process writes.
#include <catch2/catch_test_macros.hpp>
#include <nlohmann/json.hpp>

#include "algorithms/command/child/protocol.hpp"
#include "algorithms/command/resp_parser.hpp"
#include "sim/kernel/random.hpp"

using namespace lockstep;

namespace {

using Commands = std::vector<std::vector<std::string>>;

class Fuzzer {
 public:
  std::size_t below(std::size_t limit) { return static_cast<std::size_t>(random::mix(++count_) % limit); }

  std::string bytes(std::size_t length_max) {
    constexpr std::string_view meaningful = "*$\r\n-0123456789\"\\{}[],:e.u";
    std::string text(below(length_max + 1), ' ');
    for (char& c : text) c = below(4) == 0 ? static_cast<char>(below(256)) : meaningful[below(meaningful.size())];
    return text;
  }

  std::string mutated(std::string text) {
    for (std::size_t edits = 1 + below(3); edits > 0; --edits) text.replace(below(text.size() + 1), below(4), bytes(3));
    return text;
  }

 private:
  std::uint64_t count_ = 0;
};

std::string resp_of(const Commands& commands) {
  std::string bytes;
  for (const auto& argv : commands) {
    bytes += "*" + std::to_string(argv.size()) + "\r\n";
    for (const std::string& argument : argv)
      bytes += "$" + std::to_string(argument.size()) + "\r\n" + argument + "\r\n";
  }
  return bytes;
}

/// The commands, and whether there was a problem.
std::pair<Commands, bool> parse_in_pieces(std::string_view bytes, std::size_t piece) {
  RespParser parser;
  Commands commands;
  for (std::size_t at = 0; at < bytes.size(); at += piece) {
    parser.add(bytes.substr(at, piece));
    while (auto argv = parser.next()) commands.push_back(std::move(*argv));
  }
  return {commands, !parser.problem().empty()};
}

}  // namespace

TEST_CASE("RESP gives the same commands however it is split, also when it is damaged") {
  Fuzzer fuzzer;
  int damaged = 0;
  for (int round = 0; round < 20'000; ++round) {
    Commands commands(1 + fuzzer.below(3));
    for (auto& argv : commands)
      for (std::size_t count = 1 + fuzzer.below(4); count > 0; --count) argv.push_back(fuzzer.bytes(12));
    const std::string bytes = resp_of(commands);
    REQUIRE(parse_in_pieces(bytes, 1 + fuzzer.below(20)) == std::pair(commands, false));
    const std::string mutated = fuzzer.mutated(bytes);
    const auto at_once = parse_in_pieces(mutated, 1000);
    REQUIRE(parse_in_pieces(mutated, 1 + fuzzer.below(5)) == at_once);
    damaged += at_once.second ? 1 : 0;
  }
  CHECK(damaged > 10'000);
}

TEST_CASE("RESP that is inline, negative or huge is refused before its end") {
  for (const char* bytes : {"PING", "*-1", "*1\r\n$-1", "*1\r\n$2000000\r\n", "*99999999999", "*1\r\n$1\r\nab\r\n"})
    CHECK(parse_in_pieces(bytes, 100).second);
}

TEST_CASE("any bytes pass through the protocol") {
  Fuzzer fuzzer;
  for (int round = 0; round < 2000; ++round) {
    const std::string bytes = fuzzer.bytes(30), escaped = protocol::json_of_bytes(bytes);
    for (const std::string& json : {escaped, nlohmann::json::parse(escaped).dump()}) {
      const protocol::Answer answer =
          protocol::parse_answer(R"({"actions":[{"do":"write","socket":1,"bytes":)" + json + "}]}");
      REQUIRE(answer.problem.empty());
      REQUIRE(answer.actions.at(0).text == bytes);
    }
  }
}

TEST_CASE("a damaged answer has a problem, or values within their limits") {
  const std::string sound =
      R"({"wake_us":12,"key_prefix":"a:","actions":[{"do":"connect","socket":1,"host":"n1"},{"do":"lost","lease":2},)"
      R"({"do":"write","socket":1,"bytes":"\u00ff"},{"do":"renewed","lease":1,"valid_until_us":"forever"},)"
      R"({"do":"return","call":3,"outcome":"yes","valid_until_us":1e15,"fencing_token":7}]})";
  REQUIRE(protocol::parse_answer(sound).actions.size() == 5);
  Fuzzer fuzzer;
  int accepted = 0;
  for (int round = 0; round < 30'000; ++round) {
    const protocol::Answer answer = protocol::parse_answer(fuzzer.mutated(sound));
    if (!answer.problem.empty()) continue;
    ++accepted;
    REQUIRE(std::abs(answer.wake_us.value_or(0)) <= protocol::forever);
    for (const protocol::Action& action : answer.actions)
      REQUIRE((action.number >= 0 && std::abs(action.valid_until_us.value_or(0)) <= protocol::forever));
  }
  CHECK(accepted > 100);
  CHECK(accepted < 15'000);
  CHECK_FALSE(protocol::parse_answer(std::string(1'000'000, '[')).problem.empty());
  CHECK_FALSE(protocol::problem_of_greeting(R"({"protocol":2})").empty());
}
