// How a chart spreads values along an axis.
#pragma once

#include <cstdint>

namespace lockstep {

enum class AxisScale : std::uint8_t {
  automatic,
  linear,
  log,
  nines  ///< of a share: 90 %, 99 % and 99.9 % are equally far apart
};

}  // namespace lockstep
