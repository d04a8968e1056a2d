// The files that a command has read, so that none of its outputs replaces one of them.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>

namespace lockstep {

/// Records while it exists. A log that begins later takes the notes until it ends, and so keeps them from this one.
/// Without any log nothing is recorded, as in the viewer and in a user's own program.
class InputLog {
 public:
  InputLog();
  ~InputLog();
  InputLog(const InputLog&) = delete;
  InputLog& operator=(const InputLog&) = delete;

 private:
  friend void note_input(const std::string& path);
  friend bool is_input(const std::string& path);

  InputLog* outer_;
  std::set<std::pair<std::uintmax_t, std::string>> files_;  // by size, which all names of one file share
};

/// Every reader of a user's file calls this, from any thread.
void note_input(const std::string& path);

/// Under any name: also through a symbolic or a hard link.
bool is_input(const std::string& path);

}  // namespace lockstep
