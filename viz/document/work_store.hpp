// Drafts and the list of recent files, in a folder that all of a user's windows share. lab/teach/README.md defines it.
//
// A draft is a file that is never changed: a newer state gets a new name before the old one is removed. So windows need
// no lock, and none can overwrite another's draft.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

namespace lockstep::viz {

class WorkStore {
 public:
  /// Takes over the drafts of Lockstep 0.7 and before.
  explicit WorkStore(std::string folder);

  /// Stores this window's draft and new earlier ones, and removes those that the window has given up.
  /// Returns the reason for a failure, after which nothing is removed; empty: none.
  std::string store(const std::string& own, const std::deque<std::string>& earlier);
  /// Brings `earlier` up to date with other windows. If one has removed this window's draft, store() writes it again.
  void refresh(std::deque<std::string>& earlier);

  /// When each earlier draft was stored, in local time, by its line.
  std::map<std::string, std::string> draft_times() const;

  /// Those that still exist, the newest first.
  std::vector<std::string> recent_files() const;
  void note_recent(const std::string& path) const;

 private:
  /// Returns the reason for a failure.
  std::string add(const std::string& line, std::string& file) const;

  std::string folder_;
  std::string own_file_, own_line_;
  std::map<std::string, std::string> listed_;  // the other drafts, by file
};

}  // namespace lockstep::viz
