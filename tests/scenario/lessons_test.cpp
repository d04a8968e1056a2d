// The order in which the stories are to be learnt from.
#include "lab/scenario/format/lessons.hpp"

#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <fstream>
#include <set>

#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"

using namespace lockstep;

TEST_CASE("every story of the catalogue has its place, and every place a story", "[lessons]") {
  const std::string catalogue = std::string(LOCKSTEP_SOURCE_DIR) + "/scenarios";
  std::multiset<std::string> placed;
  for (const Topic& topic : topics_of(catalogue))
    for (const std::string& file : topic.files) placed.insert(stem_of(file));
  std::multiset<std::string> named;
  std::ifstream order(catalogue + "/lessons.txt");
  for (std::string line; std::getline(order, line);)
    if (!line.empty() && line.front() == ' ') named.insert(line.substr(2));
  CHECK(placed.size() == scenarios_below(catalogue).files.size());
  CHECK(placed == named);
}

TEST_CASE("stories that nobody has put in order come at the end of their folder's topic", "[lessons]") {
  const std::filesystem::path folder = std::filesystem::temp_directory_path() / ("lockstep-lessons-" + std::to_string(getpid()));
  const auto write = [&folder](const std::string& name, const std::string& text) {
    std::filesystem::create_directories((folder / name).parent_path());
    std::ofstream(folder / name) << text;
  };
  for (const char* story : {"1-a/one.json", "1-a/two.json", "2-b/three.json", "2-b/one.json"}) write(story, "{}");
  CHECK(topics_of(folder.string()).size() == 2);
  write("lessons.txt", "# A word\n\nBegin here\n  two\n  gone\n\nThe first ones (1-a)\n");
  const std::vector<Topic> topics = topics_of(folder.string());
  std::filesystem::remove_all(folder);
  REQUIRE(topics.size() == 3);
  CHECK(topics[0].title == "Begin here");
  CHECK(stem_of(topics[0].files.at(0)) == "two");
  CHECK(topics[1].title == "The first ones");
  CHECK(stem_of(topics[1].files.at(0)) == "one");
  CHECK(topics[2].title == "2-b");
  CHECK(topics[2].files.size() == 2);
}

TEST_CASE("the list of lessons may be saved by a Windows editor", "[lessons]") {
  const std::filesystem::path folder = std::filesystem::temp_directory_path() / ("lockstep-order-" + std::to_string(getpid()));
  std::filesystem::create_directories(folder);
  for (const char* scenario : {"a.json", "b.json"}) std::ofstream(folder / scenario) << "{}";
  std::string utf16 = "\xFF\xFE";
  for (const char c : std::string("First\r\n  \r\n  b\r\n  a\r\n")) utf16 += {c, '\0'};
  std::ofstream(folder / "lessons.txt", std::ios::binary) << utf16;
  const std::vector<Topic> topics = topics_of(folder.string());
  std::filesystem::remove_all(folder);
  REQUIRE(topics.size() == 1);
  CHECK(topics[0].title == "First");
  CHECK(stem_of(topics[0].files.at(0)) == "b");
}
