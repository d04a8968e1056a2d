#include "sim/kernel/random.hpp"

namespace lockstep::random {

// Not in the header, where the compiler would work the table out again for every source.
constinit const Ziggurat ziggurat{};

}  // namespace lockstep::random
