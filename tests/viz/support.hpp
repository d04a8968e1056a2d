// A viewer without a window for tests, with the catalogue at hand.
#pragma once

#include <catch2/interfaces/catch_interfaces_capture.hpp>
#include <cctype>
#include <filesystem>
#include <set>
#include <string>

#include "lab/scenario/format/catalogue.hpp"
#include "viz/headless/robot.hpp"
#include "viz/headless/script.hpp"

namespace lockstep::viz {

inline std::string catalogue(const std::string& name) {
  return story_named(name, std::string(LOCKSTEP_SOURCE_DIR) + "/scenarios").value();
}

/// Pictures for people to look at, and saved files. Tests run in parallel, so each has its own folder.
inline std::string artefact(const std::string& name) {
  std::string folder = LOCKSTEP_ARTEFACTS "/";
  for (const unsigned char letter : Catch::getResultCapture().getCurrentTestName())
    folder += std::isalnum(letter) != 0 ? static_cast<char>(letter) : '-';
  // The viewer would ask before it replaces the files of an earlier run.
  if (static std::set<std::string> emptied; emptied.insert(folder).second) std::filesystem::remove_all(folder);
  std::filesystem::create_directories(folder);
  return folder + "/" + name;
}

struct Viewer : Robot {
  explicit Viewer(const std::string& story = "redlock-pause-after-check", int width = 1400, int height = 900,
                  float scale = 1)
      : Robot(width, height, scale, find_fonts()) {
    session().shipped_folders = {LOCKSTEP_SOURCE_DIR "/scenarios", LOCKSTEP_SOURCE_DIR "/experiments", LOCKSTEP_SOURCE_DIR "/courses"};
    if (!story.empty()) open(catalogue(story));
  }
};

}  // namespace lockstep::viz
