// A user with files of their own, who may have several windows.
#pragma once

#include <catch2/catch_test_macros.hpp>
#include <fstream>
#include <sstream>

#include "tests/viz/support.hpp"

namespace lockstep::viz {

inline const std::string lecture_text = R"({
  "title": "Week 5: the paused holder",
  "question": "Does the counter end at 2?",
  "lesson": "A lease can end while its holder is paused: https://example.org",
  "duration": "30s",
  "nodes": {"count": 1},
  "algorithm": {"name": "set-token", "retry_delay": "1s", "ttl": "10s"},
  "storage": {"name": "disk"},
  "clients": {
    "alice": {"does": [{"acquire": "job"}, {"read": "disk"}, {"work": "3s"}, {"write": "disk"}, {"release": "job"}]},
    "bob": {"starts": "1s", "does": [{"acquire": "job"}, {"read": "disk"}, {"write": "disk"}, {"release": "job"}]}
  },
  "faults": [{"at": "1s", "pause": "alice", "for": "12s"}]
}
)";

inline std::string on_disk(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(path, std::ios::binary).rdbuf();
  return text.str();
}

inline void put_on_disk(const std::string& path, const std::string& text) {
  std::ofstream(path, std::ios::binary) << text;
}

inline std::string with_replaced(std::string text, const std::string& old, const std::string& next) {
  return text.replace(text.find(old), old.size(), next);
}

/// Changes to an empty folder, and puts lecture.json there.
inline void enter_authors_folder(const std::string& lecture = lecture_text) {
  const std::string folder = artefact("work");
  std::filesystem::remove_all(folder);
  std::filesystem::create_directory(folder);
  std::filesystem::current_path(folder);
  put_on_disk("lecture.json", lecture);
}

class Author : public Viewer {
 public:
  explicit Author(const std::string& file = "lecture.json") : Viewer("", 1366, 768) {
    model().host.catalogue = LOCKSTEP_SOURCE_DIR "/scenarios";
    model().host.course = LOCKSTEP_SOURCE_DIR "/courses/locks";
    session().keep_state_in(artefact("work/state"));
    file.empty() ? act("start.open") : open(file);
  }
  ~Author() { focus(); }

  void focus() { ImGui::SetCurrentContext(context_); }
  void act(const std::string& action, const std::string& argument = "") {
    focus();
    REQUIRE(perform(action, argument));
    settle();
  }
  void tap(const std::string& control) {
    CAPTURE(control);
    focus();
    REQUIRE(click(control));
    settle();
  }
  void key(const std::string& chord) {
    REQUIRE(press(chord));
    settle();
  }
  void set_ttl(const std::string& ttl) { act("lab.set", "/algorithm/ttl=" + ttl); }
  bool shows(const std::string& control) { return app().marks().find(control) != nullptr; }
  bool is_asked() { return shows("confirm/yes"); }
  const Scenario& scenario() { return model().recording->scenario; }

 private:
  ImGuiContext* context_ = ImGui::GetCurrentContext();
};

}  // namespace lockstep::viz
