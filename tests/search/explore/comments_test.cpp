// What a Lua lock promises depends on its code alone.
#include "sim/kernel/random.hpp"
#include "tests/search/explore/support.hpp"

namespace lockstep::explore {
namespace {

std::vector<std::string> terms_and_warnings_of(const std::string& script) {
  const std::optional<Scenario> scenario = scenario_of_script(script);
  REQUIRE(scenario);
  analysis::Contract contract = analysis::contract_of(scenario.value_or(Scenario()));
  contract.warnings.push_back(contract.text());
  return contract.warnings;
}

TEST_CASE("comments and strings change no term of a Lua lock, and hide no code") {
  const std::array<std::pair<const char*, const char*>, 7> forms = {{{"-- it's [[ ", "\n"},
                                                                     {"--[[ \"\n", "]] "},
                                                                     {"--[==[ ]] ]=]\n", "]==] "},
                                                                     {"--[= ", "\r\n"},
                                                                     {R"(local _ = "-- \" )", R"(\\" )"},
                                                                     {"local _ = '--[[ \" ", "' "},
                                                                     {"local _ = [=[ ]] --\n", "]=] "}}};
  const std::string lock = text_of_lock("docs/examples/get-then-del.lua");
  const std::string with_watchdog = "local function watchdog(lease) renewed(lease) end\n" + lock;
  REQUIRE(terms_and_warnings_of(lock) != terms_and_warnings_of(with_watchdog));
  for (const std::string& code : {lock, with_watchdog})
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
      std::string script;
      for (std::uint64_t i = 0; i < 3; ++i) {
        const auto& [opening, closing] = forms[random::mix(3 * seed + i) % forms.size()];
        script.append(opening).append("no local terms, and no renewed(lease)").append(closing);
      }
      INFO(script);
      CHECK(terms_and_warnings_of(script + code) == terms_and_warnings_of(code));
    }
}

}  // namespace
}  // namespace lockstep::explore
