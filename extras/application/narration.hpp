// A failed run in words, for the report and the timeline.
#pragma once

#include "extras/application/record.hpp"

namespace lockstep::application {

struct Sentence {
  std::string text, place{};
};

struct ToldStep {
  const Step* step = nullptr;
  std::string time, who, what;
  std::size_t repeats = 0;          ///< of this request by its process, which are left out
  bool is_remark = false;           ///< on a connection, or the beginning of a request: nothing takes effect
  std::string reply{};              ///< with its arrow
  std::string place = step->place;  ///< a fault has that of its point
};

/// "3.1 s", with all the digits that it has.
std::string length_text(Duration length);
/// Of a request. A statement keeps its end, which has its condition and its lock.
std::string request_text(const Step& step, const std::string& text, std::size_t columns);
/// Short texts of requests that are shown together. Different requests get different ones.
using RequestTexts = std::map<const Step*, std::string>;
RequestTexts distinct_texts(const std::vector<const Step*>& steps, std::size_t columns);
/// With \xff for each byte that is not printable ASCII.
std::string escaped_bytes(std::string_view bytes);
/// The line of a place's file, without indentation; empty if it cannot be read.
std::string source_line(const std::string& place, std::size_t columns = 100);
/// Without what a terminal would obey: escape sequences, and control characters other than the newline.
std::string printable(std::string_view text);

std::string headline_of(const Test& test, const RunRecord& run);
std::vector<Sentence> schedule_sentences(const Test& test, const RunRecord& run, const RequestTexts& texts = {});
/// `what` is empty for a fault that shows only in a reply.
ToldStep told_step(const Test& test, const RunRecord& run, const Step& step);
/// Without handshakes, repeats and the requests of the final check.
std::vector<ToldStep> told_steps(const Test& test, const RunRecord& run);

}  // namespace lockstep::application
