// Smaller inputs for ./lockstep test, which sets LOCKSTEP_QUICK=1. With --all, and under plain ctest, they are whole.
#pragma once

#include <cstdlib>
#include <stdexcept>
#include <string_view>
#include <vector>

namespace lockstep::quick {

inline bool is_on() {
  const char* const value = std::getenv("LOCKSTEP_QUICK");
  return value != nullptr && std::string_view(value) == "1";
}

template <class T>
T or_full(T small, T full) {
  return is_on() ? small : full;
}

/// In a quick run the first and every `step`th after it; otherwise all.
/// Errors: throws std::invalid_argument if there is none, since a loop over it would test nothing.
template <class T>
std::vector<T> sample(std::vector<T> all, std::size_t step) {
  if (all.empty()) throw std::invalid_argument("nothing to take a sample of");
  if (!is_on()) return all;
  std::vector<T> some;
  for (std::size_t i = 0; i < all.size(); i += step) some.push_back(std::move(all[i]));
  return some;
}

}  // namespace lockstep::quick
