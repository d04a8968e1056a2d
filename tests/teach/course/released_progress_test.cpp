// What the site of a release stored of a student's lessons. web/test/released.test.js opens it in a browser.
#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "lab/teach/course/course.hpp"
#include "lab/teach/course/place.hpp"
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
      for (const auto& [field, value] : stored.items())
        if (field != "slide") CHECK(now.at(field) == value);
      CHECK(Session(lesson, now).progress() == now);
      ++restored;
    }
  }
  CHECK(restored >= 12);
}

TEST_CASE("a stored slide number leads to the same event, and each question is asked where it was") {
  const std::filesystem::path root = LOCKSTEP_SOURCE_DIR;
  const ReadCourse read = read_course((root / "courses/locks").string());
  std::ifstream file(root / "tests/teach/course/released_slides.txt");
  std::size_t questions = 0;
  for (std::string line, name; std::getline(file, line);) {
    std::istringstream words(line);
    if (words >> name; name == "#") continue;
    const auto& lessons = read.course.value().lessons;
    const auto lesson = std::find_if(lessons.begin(), lessons.end(), [&name](auto& one) { return one->name == name; });
    REQUIRE(lesson != lessons.end());
    Json stored = {{"slide", 0U}, {"answers", Json::object()}};
    std::size_t number = 0;
    char kind = 0;
    for (std::int64_t ms = 0; words >> kind >> ms; stored["slide"] = ++number) {
      const Slide& slide = (*lesson)->slides.at(position_in(**lesson, stored));
      const Duration at = (*lesson)->walkthrough->moments[slide.snapshot].at.since_zero();
      CAPTURE(name, number, slide.text, at, ms);
      CHECK((slide.prediction ? 'q' : slide.is_step ? 's' : 'r') == kind);
      // Those releases told a wait at its end, and now it is told when it exceeds its bound.
      const auto& violations = (*lesson)->walkthrough->recording->run.violations;
      if (violations.empty() || violations.front().check != Check::stuck_lock || ms < 10'000)
        CHECK(std::chrono::abs(at - ms * 1ms) <= 20ms);
      questions += kind == 'q' ? 1 : 0;
    }
  }
  CHECK(questions == 19);
}

}  // namespace lockstep::course
