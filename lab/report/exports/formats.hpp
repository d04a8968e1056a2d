// A trace as something to read or to load elsewhere: one function per format, with the limits that keep a diagram of a
// long run readable.
//
// Every export is computed from the trace and its verdicts alone, and is the same bytes for the same input: no locale,
// no wall clock, no floating point where a number has to be exact.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "sim/check/history.hpp"
#include "sim/check/verdict.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep {

struct ExportInput {
  const Trace& trace;
  const History& history;  ///< of the trace
  std::span<const Violation> violations;
  std::string title;
  std::string question;
  std::string subtitle;  ///< what tells this run from others, such as "seed 7, algorithm redlock"
  std::string conclusion{};  ///< of the run's verdict; empty: what the violations alone say
  std::string cause{};       ///< of the worst violation, as a report gives it; empty: what the trace alone shows
  Bounds bounds{};           ///< those that the violations were found with
};

/// A transcript: one line per fact, for people and for tests that compare whole runs.
std::string export_text(const ExportInput& input);

/// One JSON object per line: first what the run was, then every fact with all its fields.
std::string export_jsonl(const ExportInput& input);

/// The facts as a table with a header row; quoting as in RFC 4180.
std::string export_csv(const ExportInput& input);

/// Chrome trace events for ui.perfetto.dev: a track per process, slices, instants, and flows for messages.
std::string export_perfetto(const ExportInput& input);

struct MermaidLimits {
  std::size_t lines = 40;
};
/// A sequence diagram that GitHub and others render inside Markdown: what matters, and a count of the rest.
std::string export_mermaid(const ExportInput& input, const MermaidLimits& limits = {});

struct DotLimits {
  std::size_t facts = 250;
};
/// The happens-before graph for Graphviz, with the causal past of the first violation marked.
std::string export_dot(const ExportInput& input, const DotLimits& limits = {});

}  // namespace lockstep
