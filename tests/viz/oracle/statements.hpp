// Reads the stage's finished sentences and notes as a lecturer would, and knows nothing of how they were made.
#pragma once

#include "tests/viz/oracle/truth.hpp"

namespace lockstep::oracle {

struct Statement {
  std::string kind;
  bool holds = false;
};

/// `truth`: at the instant of the picture that goes with the sentence.
std::vector<Statement> statements_in(const std::string& sentence, const Trace& trace, const Truth& truth);
std::vector<Statement> statements_in_note(const std::string& note, ProcessId box, const Trace& trace,
                                          const Instant& instant, const Truth& truth);
/// Of the Narration tab and the exported page. `fact`: to which the sentence leads.
std::vector<Statement> statements_in_narration(const std::string& sentence, std::size_t fact, const Trace& trace,
                                               const Truth& truth);

}  // namespace lockstep::oracle
