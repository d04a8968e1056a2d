// The lines that a child process writes: adapters/lock-protocol.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace/fact.hpp"
#include "sim/trace/terms.hpp"

namespace lockstep::protocol {

/// Times beyond this, in microseconds, are never reached.
inline constexpr std::int64_t forever = std::int64_t{1} << 52;

struct Action {
  enum class Kind : std::uint8_t { connect, write, close, end_call, renewed, lost, crash };

  Kind kind{};
  std::int64_t number = 0;  ///< of its socket, call or lease
  std::string text;         ///< the host, the bytes, or the reason of a crash
  Outcome outcome = Outcome::none;
  std::optional<std::int64_t> valid_until_us;
  std::int64_t fencing_token = 0;
  ClockKind validity_clock = ClockKind::wall;
  std::vector<std::string> stack{};  ///< of a write
};

struct Answer {
  std::vector<Action> actions;
  std::optional<std::int64_t> wake_us;
  std::string key_prefix;
  /// If not empty, the rest is void. It continues the sentence "the lock command ...".
  std::string problem;
  Terms terms{};
};

Answer parse_answer(std::string_view line);
/// As Answer::problem, of the child's first line.
std::string problem_of_greeting(std::string_view line);
/// Whether it promises that a client's answers depend on that client's events alone.
bool greets_as_isolated(std::string_view line);

/// As JSON strings, in quotes.
std::string json_of_text(std::string_view text);
std::string json_of_bytes(std::string_view bytes);
/// The bytes that a parsed JSON string stands for. Nothing: it has a character beyond U+00FF.
std::optional<std::string> bytes_of_text(std::string_view text);

}  // namespace lockstep::protocol
