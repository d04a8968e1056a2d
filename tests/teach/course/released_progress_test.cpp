// What the site of a release stored of a student's lessons. web/test/released.test.js opens it in a browser.
#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <fstream>

#include "lab/teach/course/course.hpp"
#include "lab/teach/course/session.hpp"

namespace lockstep::course {

TEST_CASE("the progress that a release stored in a browser is restored whole") {
  const std::filesystem::path root = LOCKSTEP_SOURCE_DIR;
  const ReadCourse read = read_course((root / "courses/locks").string());
  REQUIRE(read.course);
  std::size_t restored = 0;
  for (const auto& release : std::filesystem::directory_iterator(root / "tests/released")) {
    std::ifstream file(release.path() / "storage.json");
    if (!file) continue;
    const Json storage = Json::parse(file);
    for (const auto& lesson : read.course->lessons) {
      const std::string key = "lockstep.v1.lesson/locks/" + lesson->name;
      if (!storage.contains(key)) continue;
      const Json stored = Json::parse(storage.at(key).get<std::string>());
      const Json now = Session(lesson, stored).progress();
      CAPTURE(release.path(), key);
      for (const auto& [field, value] : stored.items()) CHECK(now.at(field) == value);
      ++restored;
    }
  }
  CHECK(restored >= 12);
}

}  // namespace lockstep::course
