// The viewer shows the pictures of lab/report/picture, and uses their names as its own.
#pragma once

namespace lockstep::picture {}

namespace lockstep::viz {
using namespace picture;
}  // namespace lockstep::viz
