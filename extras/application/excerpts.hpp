// Shortens texts that are shown together, so that different ones stay different.
#pragma once

#include <string>
#include <vector>

namespace lockstep::application {

struct Excerpt {
  std::string text;
  std::size_t head = 0, tail = 0;  ///< about so many bytes are kept at each end
};

/// Those that would be equal also keep the part in which they first differ.
std::vector<std::string> distinct_excerpts(const std::vector<Excerpt>& excerpts);
/// Of "path:line". A long path loses its first folders, but neither its last nor one that tells it from another.
std::vector<std::string> distinct_places(const std::vector<std::string>& places);

}  // namespace lockstep::application
