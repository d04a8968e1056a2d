// Redis commands for people. In the place of a script stands its opening comment, or else the commands that it names.
#pragma once

#include "extras/application/record.hpp"

namespace lockstep::application {

class CommandTexts {
 public:
  explicit CommandTexts(const InitialData& initial) : initial_(initial) {}

  /// Appends to the step's `text` and `arguments`.
  void add(const Command& command, Step& step);

 private:
  /// Returns the digest of the script whose source the command has; empty if it has none.
  std::string learn(const Command& command);
  std::string title_of(const std::string& digest);

  const InitialData& initial_;
  std::size_t learnt_of_setup_ = 0;
  std::map<std::string, std::string> titles_;  // by digest
};

}  // namespace lockstep::application
