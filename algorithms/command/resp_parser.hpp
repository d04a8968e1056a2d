// Splits the bytes that a client writes into commands: RESP arrays of bulk strings.
// Source: redis.io, Redis serialization protocol specification.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

class RespParser {
 public:
  static constexpr std::size_t command_bytes_max = std::size_t{1} << 20;

  void add(std::string_view bytes);
  /// Nothing: the next command is not complete, or there is a problem.
  std::optional<std::vector<std::string>> next();
  /// Empty unless the bytes are no commands. Then it stays.
  const std::string& problem() const { return problem_; }

 private:
  /// Consumes a line such as "$3\r\n".
  std::optional<std::size_t> read_length(char type);

  std::string buffer_;
  std::size_t at_ = 0;
  std::optional<std::size_t> arguments_, bulk_length_;  // of the command and the argument that have begun
  std::vector<std::string> argv_;
  std::size_t command_bytes_ = 0;
  std::string problem_;
};

}  // namespace lockstep
