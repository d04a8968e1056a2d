#include "viz/shell/font_files.hpp"

#include <catch2/catch_test_macros.hpp>
#include <filesystem>

#include "tests/viz/support.hpp"

namespace lockstep::viz {

TEST_CASE("fonts are found in any system's folders, and damaged ones are passed over", "[viz]") {
  const std::string font = find_fonts().text;
  REQUIRE_FALSE(font.empty());
  const std::filesystem::path root = artefact("fonts");
  std::filesystem::remove_all(root);
  const auto install = [&](const char* name) {
    std::filesystem::create_directories((root / name).parent_path());
    std::filesystem::copy_file(font, root / name);
    return (root / name).string();
  };
  const auto found = [&] { return find_fonts("", {root / "missing", root}); };
  CHECK(found().text.empty());

  const std::string arch = install("TTF/DejaVuSans.ttf");
  std::filesystem::create_directory_symlink(root, root / "cycle");
  CHECK(found().text == arch);
  CHECK(found().strong == arch);
  std::filesystem::remove(root / "cycle");
  const std::string conda = install("Roboto-Regular.ttf");
  CHECK(found().text == conda);
  const std::string fedora = install("rsms-inter-fonts/Inter-Regular.ttf");
  CHECK(found().text == fedora);
  CHECK(found().signs == arch);

  for (std::uintmax_t size = std::filesystem::file_size(fedora); size > 0;) {
    std::filesystem::resize_file(fedora, size /= 2);
    CHECK(found().text == conda);
  }
}

TEST_CASE("without any font file, the timeline and the stage are drawn", "[viz]") {
  Robot robot(900, 600, 1, find_fonts("", {}));
  robot.open(catalogue("redlock-pause-after-check"));
  REQUIRE(robot.find("headline") != nullptr);
  const Image timeline = robot.picture();
  robot.model().show_only_stage();
  robot.settle();
  CHECK(difference(timeline, robot.picture(), 8) > 0.02);
}

}  // namespace lockstep::viz
