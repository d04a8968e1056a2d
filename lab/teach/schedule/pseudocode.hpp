// The steps of the SETNX family and of Redlock as a student reads them, and the words for their values.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/scenario/format/scenario.hpp"
#include "sim/trace/lock_note.hpp"

namespace lockstep::schedule {

struct PseudocodeLine {
  enum class Shows : std::uint8_t { result, elapsed, retry };

  std::string text;
  std::optional<LockLine> noted{};
  Shows shows = Shows::result;
  std::string_view yes = "1", no = "0";  ///< its command's replies
};

/// With those steps that the options add, and without those that they leave out.
std::vector<PseudocodeLine> pseudocode_of(LockProcedure call, const LockOptions& options);

/// "3 of 5 votes". Needs: `result` is a note of that line.
std::string value_of_line(const PseudocodeLine& line, const Detail& result, const LockOptions& options);

}  // namespace lockstep::schedule
