// The stories of a catalogue in an order to learn by, as its file lessons.txt says.
#pragma once

#include <string>
#include <vector>

namespace lockstep {

struct Topic {
  std::string title;
  std::string folder;              ///< of its stories; empty: it takes them out of several
  std::vector<std::string> files;  ///< in order
};

/// Every story below `folder` once. What lessons.txt does not name comes at the end of its folder's topic, and stories of
/// a folder without a topic in one of their own; so without the file there is a topic for each folder.
std::vector<Topic> topics_of(const std::string& folder);

}  // namespace lockstep
