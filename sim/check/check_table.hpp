// A value for each check. As an array it covers the built-in ones; operator[] also reaches the registered ones.
#pragma once

#include <array>
#include <cstddef>

#include "sim/check/verdict.hpp"

namespace lockstep {

template <class Value, std::size_t built_in>
struct CheckTable : std::array<Value, built_in> {
  using BuiltIn = std::array<Value, built_in>;

  /// Needs: number < check_slots.
  Value& operator[](std::size_t number) {
    return number < built_in ? BuiltIn::operator[](number) : further[number - built_in];
  }
  const Value& operator[](std::size_t number) const {
    return number < built_in ? BuiltIn::operator[](number) : further[number - built_in];
  }

  friend bool operator==(const CheckTable& a, const CheckTable& b) {
    return static_cast<const BuiltIn&>(a) == static_cast<const BuiltIn&>(b) && a.further == b.further;
  }

  std::array<Value, check_slots - built_in> further{};
};

}  // namespace lockstep
