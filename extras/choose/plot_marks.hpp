// The plot of duplicates against recovery time as a list of marks, which the viewer draws and the report writes as SVG.
#pragma once

#include <array>
#include <cstdint>

#include "extras/choose/advice.hpp"

namespace lockstep::choose {

/// As 0xRRGGBB; they can be read on a light and on a dark ground.
inline constexpr std::array<std::uint32_t, 10> series_colours = {0x2b8fd0, 0xd55e00, 0x009e73, 0xcc79a7, 0xe69f00,
                                                                 0x56b4e9, 0x7d8794, 0x9b59c0, 0xa8702d, 0x8a9a00};
inline constexpr std::size_t text_ink = series_colours.size();
inline constexpr std::size_t grid_ink = text_ink + 1;

inline constexpr std::string_view tradeoff_legend =
    "Lower left is better; both axes are logarithmic. Lines join the TTLs tried with the lock in use; dots below a "
    "line "
    "renew more often; diamonds are other locks. Bars are 95 % intervals of the sampling error. A point that would "
    "hide another stands "
    "beside its place, on a thin line. Locks that never recover are not drawn.";

/// In pixels, for letters of 12.
struct PlotMark {
  enum class Shape : std::uint8_t { line, dashed, disc, diamond, ring, text };
  Shape shape{};
  double x = 0;
  double y = 0;  ///< of a text: its middle
  double to_x = 0;
  double to_y = 0;
  std::size_t ink = text_ink;       ///< or an index into series_colours
  std::string text;                 ///< of a disc or diamond: what it stands for
  double anchor = 0;                ///< the share of a text that is left of `x`: 0, 0.5 or 1
  const Findings* found = nullptr;  ///< of a disc or diamond in the plot
};

struct PlotMarks {
  std::vector<PlotMark> marks;  ///< empty: no lock recovers
  double height = 0;
};

PlotMarks tradeoff_marks(const JobSystem& system, const Advice& advice, double width);
std::string tradeoff_svg(const JobSystem& system, const Advice& advice, double width);

}  // namespace lockstep::choose
