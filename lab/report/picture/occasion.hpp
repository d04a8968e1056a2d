// What a picture that stands still is drawn for.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace lockstep::picture {

enum class Occasion : std::uint8_t {
  page,    ///< read on a screen: as high as it takes
  slide,   ///< seen from the back of a room: 16:9, large letters, only what the story turns on
  handout  ///< printed: A4 across, black on white
};

inline constexpr std::array<std::string_view, 3> occasion_names = {"page", "slide", "handout"};
constexpr std::string_view name_of(Occasion occasion) { return occasion_names[static_cast<std::size_t>(occasion)]; }
constexpr std::optional<Occasion> occasion_named(std::string_view name) {
  for (std::size_t i = 0; i < occasion_names.size(); ++i)
    if (occasion_names[i] == name) return static_cast<Occasion>(i);
  return std::nullopt;
}

}  // namespace lockstep::picture
