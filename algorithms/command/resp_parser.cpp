#include "algorithms/command/resp_parser.hpp"

#include <utility>

#include "sim/trace/abbreviated.hpp"

namespace lockstep {

void RespParser::add(std::string_view bytes) {
  buffer_.erase(0, std::exchange(at_, 0));
  if (problem_.empty()) buffer_ += bytes;
}

std::optional<std::size_t> RespParser::read_length(char type) {
  constexpr std::size_t digits_max = 9;
  const std::string_view rest = std::string_view(buffer_).substr(at_);
  if (rest.empty()) return std::nullopt;
  std::size_t length = 0, end = 1;
  for (; end < rest.size() && end <= digits_max && rest[end] >= '0' && rest[end] <= '9'; ++end)
    length = length * 10 + static_cast<std::size_t>(rest[end] - '0');
  const std::string_view line_end = rest.substr(end, 2);
  if (rest[0] != type || !std::string_view("\r\n").starts_with(line_end) || (end == 1 && !line_end.empty())) {
    problem_ = std::string("expected '") + type + "' and a length, found \"" + abbreviated(rest, 40) + '"';
    return std::nullopt;
  }
  if (line_end.size() < 2) return std::nullopt;
  command_bytes_ += length + end;
  if (command_bytes_ > command_bytes_max) {
    problem_ = "the command has over 1 MB";
    return std::nullopt;
  }
  at_ += end + 2;
  return length;
}

std::optional<std::vector<std::string>> RespParser::next() {
  while (problem_.empty()) {
    if (!arguments_) arguments_ = read_length('*');
    if (!arguments_) break;
    if (argv_.size() == *arguments_) {
      arguments_.reset();
      command_bytes_ = 0;
      if (!argv_.empty()) return std::exchange(argv_, {});
      continue;  // Redis skips an empty array
    }
    if (!bulk_length_) bulk_length_ = read_length('$');
    if (!bulk_length_ || buffer_.size() - at_ < *bulk_length_ + 2) break;
    if (buffer_.compare(at_ + *bulk_length_, 2, "\r\n") != 0) problem_ = "an argument is longer than its length says";
    argv_.push_back(buffer_.substr(at_, *bulk_length_));
    at_ += *bulk_length_ + 2;
    bulk_length_.reset();
  }
  return std::nullopt;
}

}  // namespace lockstep
