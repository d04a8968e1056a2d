// Reads the numbers of a tally into their members. What is wrong is left in the cursor's problems.
#pragma once

#include <cstdint>
#include <vector>

#include "lab/scenario/cost/wide.hpp"
#include "lab/scenario/format/json_cursor.hpp"

namespace lockstep {

inline void read_stored(const JsonCursor& at, std::uint64_t& value) { value = at.natural(0, UINT64_MAX).value_or(0); }

inline void read_stored(const JsonCursor& at, std::int64_t& value) {
  value = at.integer(INT64_MIN, INT64_MAX).value_or(0);
}

/// A number, or digits in quotes where JSON's numbers do not suffice.
inline void read_stored(const JsonCursor& at, Wide& value) {
  const std::optional<Wide> found = at.is_text() ? wide_from(at.value().get_ref<const std::string&>())
                                                 : std::optional<Wide>(at.natural(0, UINT64_MAX));
  if (!found) at.expected("decimal digits");
  value = found.value_or(0);
}

inline void read_stored(const JsonCursor& at, std::vector<std::uint64_t>& values) {
  for (const JsonCursor& element : at.each_element()) read_stored(element, values.emplace_back());
}

/// An array with one element for each of `members`.
template <class... Member>
void read_stored_array(const JsonCursor& at, Member&... members) {
  std::size_t next = 0;
  if (at.has_elements(sizeof...(members))) (read_stored(at[next++], members), ...);
}

}  // namespace lockstep
