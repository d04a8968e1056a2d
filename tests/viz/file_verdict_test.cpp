// The viewer gives a file's own run the verdict that `run` gives it.
#include "viz/shell/file_verdict.hpp"

#include <fmt/format.h>

#include <catch2/generators/catch_generators.hpp>

#include "cli/common/command_line.hpp"
#include "cli/common/commands.hpp"
#include "tests/viz/author.hpp"

namespace lockstep::viz {
namespace {

using analysis::TestResult;

void write_lecture(const std::string& pause, const std::string& expect) {
  enter_authors_folder(with_replaced(lecture_text, R"({"at": "1s", "pause": "alice", "for": "12s"}])",
                                     fmt::format(R"({{{}, "pause": "alice"}}], "expect": {})", pause, expect)));
}

TEST_CASE("the viewer says beside the title if a file's expectations failed or were not tested") {
  const char* const never = R"({"never": ["lost_update"]})";
  const auto [pause, expect, status] = GENERATE_COPY(table<const char*, const char*, int>({
      {R"("at": "1s", "for": "2s")", never, 0},
      {R"("at": "1s", "for": "12s")", never, 1},
      {R"("at": "1s", "for": "2s")", R"({"numbers": {"acquire_latency.max": "< 1s"}})", 1},
      {R"("at": "1s", "for": "40s")", never, 2},
      {R"("at": "20s", "for": "2s")", never, 2},
  }));
  CAPTURE(pause, expect);
  write_lecture(pause, expect);
  std::stringstream out;
  REQUIRE(run_command_line({"run", "lecture.json"},
                           {.console = {.out = out, .err = out}, .program_folder = "", .commands = all_commands()}) ==
          status);
  Author user;
  CHECK(file_verdict(user.model()).result ==
        std::array{TestResult::held, TestResult::failed, TestResult::not_tested}.at(static_cast<std::size_t>(status)));
  CHECK(user.shows("headline/expectations") == (status != 0));
  user.act("view.link", "lecture.link");
  const std::string link = on_disk("lecture.link");
  user.open(link.substr(0, link.find('\n')));
  REQUIRE(user.model().files.document.source.empty());
  CHECK(user.shows("headline/expectations") == (status != 0));
  user.set_ttl("9s");
  CHECK_FALSE(user.shows("headline/expectations"));
}

TEST_CASE("a fix on the viewer's command line is no failed expectation") {
  write_lecture(R"("at": "1s", "for": "12s")", R"({"sometimes": ["lost_update"]})");
  Author user;
  user.open("lecture.json", {{"/algorithm/ttl", "20s"}});
  REQUIRE(user.model().recording->run.violations.empty());
  CHECK_FALSE(user.shows("headline/expectations"));
}

}  // namespace
}  // namespace lockstep::viz
