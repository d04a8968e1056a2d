// A failed assertion as an exception, for a caller that reports it and continues with other runs.
#pragma once

#include <stdexcept>

namespace lockstep {

class Defect : public std::logic_error {
 public:
  using std::logic_error::logic_error;
};

/// While one exists, SIM_ASSERT on this thread throws Defect instead of ending the process. The world that threw can
/// only be destroyed.
class DefectsThrow {
 public:
  DefectsThrow();
  ~DefectsThrow();
  DefectsThrow(const DefectsThrow&) = delete;
  DefectsThrow& operator=(const DefectsThrow&) = delete;
};

}  // namespace lockstep
