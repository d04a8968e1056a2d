// docs/known-failures.md and the stories agree on which of them shows which failure.
#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <fstream>
#include <regex>
#include <set>

#include "scenario_text.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"

using namespace lockstep;

namespace {

using Shown = std::set<std::pair<std::string, std::string>>;  // a failure's number, and a story that shows it

std::vector<std::string> all(const std::string& text, const char* pattern) {
  const std::regex expression(pattern);
  std::vector<std::string> found;
  for (std::sregex_iterator at(text.begin(), text.end(), expression), end; at != end; ++at) found.push_back((*at)[1]);
  return found;
}

/// From the rows "| F1.1 | what happens | `story` | what mends it |".
Shown shown_by_page() {
  Shown shown;
  std::ifstream page(testing::repository_directory() + "/docs/known-failures.md");
  const std::regex row(R"(\| ([FK][0-9]+\.[0-9R]+) \|[^|]*\|([^|]*)\|.*)");
  std::smatch cells;
  for (std::string line; std::getline(page, line);)
    if (std::regex_match(line, cells, row))
      for (const std::string& story : all(cells[2], "`([a-z0-9-]+)`")) shown.emplace(cells[1], story);
  return shown;
}

Shown shown_by_stories() {
  Shown shown;
  for (const std::string& file : scenarios_below(testing::repository_directory() + "/scenarios").files) {
    const ReadResult read = read_scenario_file(file);
    REQUIRE(read.scenario);
    for (const std::string& number : all(read.scenario->source, R"(\b([FK][0-9]+\.[0-9R]+)\b)"))
      shown.emplace(number, read.scenario->name);
  }
  return shown;
}

std::string only_in(const Shown& some, const Shown& others) {
  std::string text;
  for (const auto& [number, story] : some)
    if (!others.contains({number, story})) text += number + " " + story + "\n";
  return text;
}

}  // namespace

TEST_CASE("the page of known failures names the stories that show them, and their sources name the failures", "[lessons]") {
  const Shown page = shown_by_page(), stories = shown_by_stories();
  CHECK(page.size() >= 60);
  CHECK(only_in(page, stories) == "");
  CHECK(only_in(stories, page) == "");
}
