// Lessons of releases up to 0.8 name a step by quoting its sentence, and their progress counts slides. This has those
// sentences, for the loader alone. It is frozen: no reader sees these words, and new kinds of step get none.
#pragma once

#include <string>
#include <vector>

#include "lab/report/stage/steps.hpp"

namespace lockstep::course {

/// What those releases said in place of this step: one sentence for each of their slides, and none if they had none.
/// `is_first_release`: in the words of 0.4, which 0.8 also accepted.
std::vector<std::string> released_sentences(const account::Account& run, const stage::Step& step,
                                            bool is_first_release);

}  // namespace lockstep::course
