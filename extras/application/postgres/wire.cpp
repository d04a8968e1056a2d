#include "extras/application/postgres/wire.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/hex.hpp>
#include <boost/algorithm/string/replace.hpp>

namespace lockstep::application::postgres {

std::string_view WireMessage::bytes(std::size_t count) {
  const std::string_view taken = body.substr(0, count);
  body.remove_prefix(taken.size());
  return taken;
}

std::int64_t WireMessage::integer(std::size_t size) {
  const std::string_view digits = bytes(size);
  std::uint64_t value = !digits.empty() && (digits[0] & 0x80) != 0 ? UINT64_MAX : 0;
  for (const char digit : digits) value = value << 8 | static_cast<unsigned char>(digit);
  return static_cast<std::int64_t>(value);
}

std::string_view WireMessage::text() {
  const std::string_view taken = bytes(body.find('\0'));
  bytes(1);
  return taken;
}

std::vector<std::int64_t> WireMessage::integers(std::size_t size) {
  std::vector<std::int64_t> all(static_cast<std::uint16_t>(integer(2)));
  for (std::int64_t& one : all) one = integer(size);
  return all;
}

std::vector<std::optional<std::string_view>> WireMessage::values() {
  std::vector<std::optional<std::string_view>> all(static_cast<std::uint16_t>(integer(2)));
  for (auto& one : all)
    if (const std::int64_t size = integer(4); size >= 0) one = bytes(static_cast<std::size_t>(size));
  return all;
}

std::string_view WireMessage::error_field(char code) const {
  for (WireMessage rest = *this; !rest.body.empty();)
    if (const std::string_view field = rest.text(); field.starts_with(code)) return field.substr(1);
  return {};
}

/// A message without a type is short, so its first byte is zero.
std::optional<WireMessage> next_message(std::string_view& bytes) {
  if (bytes.size() < 5) return std::nullopt;
  const std::size_t start = bytes[0] == 0 ? 0 : 1;
  const auto length = std::max(static_cast<std::uint32_t>(WireMessage{.body = bytes.substr(start)}.integer(4)), 4U);
  if (bytes.size() < start + length) return std::nullopt;
  const WireMessage message{bytes[0], bytes.substr(start + 4, length - 4), bytes.substr(0, start + length)};
  bytes.remove_prefix(message.whole.size());
  return message;
}

std::string wire_integer(std::int64_t value) {
  return {static_cast<char>(value >> 24), static_cast<char>(value >> 16), static_cast<char>(value >> 8),
          static_cast<char>(value)};
}

std::string wire_message(char type, std::string_view body) {
  return std::string(type == 0 ? 0 : 1, type) + wire_integer(std::ssize(body) + 4).append(body);
}

std::string query_message(std::string_view sql) { return wire_message('Q', std::string(sql) + '\0'); }

std::optional<std::string> next_request(std::string& written) {
  constexpr std::string_view more_follows = "PBDECd";
  for (std::string_view rest = written; const std::optional<WireMessage> message = next_message(rest);) {
    if (more_follows.find(message->type) != std::string_view::npos) continue;
    if (message->type != 'S' && message->type != 'Q' && rest.starts_with('S')) continue;
    std::string request = written.substr(0, written.size() - rest.size());
    written.erase(0, request.size());
    return request;
  }
  return std::nullopt;
}

std::optional<std::string> value_text(std::optional<std::string_view> value, std::int64_t type, bool is_binary) {
  constexpr std::int64_t boolean = 16, int8 = 20, int2 = 21, int4 = 23, text = 25, json = 114, float8 = 701,
                         varchar = 1043, interval = 1186, uuid = 2950, jsonb = 3802;
  const auto literal = [](std::string_view bytes) {
    return "'" + boost::replace_all_copy(std::string(bytes), "'", "''") + "'";
  };
  if (!value) return "NULL";
  if (type == boolean) return value->find_first_of("tT1\1") == 0 ? "true" : "false";
  if (value->empty() || type == text || type == varchar || type == json) return literal(*value);
  if (!is_binary)
    return type != 0 &&
                   value->find_first_not_of("0123456789.", value->starts_with('-') ? 1 : 0) == std::string_view::npos
               ? std::string(*value)
               : literal(*value);
  const std::int64_t bits = WireMessage{.body = *value}.integer(8);
  if (type == int2 || type == int4 || type == int8) return std::to_string(bits);
  if (type == float8) return fmt::format("{}", __builtin_bit_cast(double, bits));
  if (type == interval && value->find_first_not_of('\0', 8) == std::string_view::npos)
    return fmt::format("'{} seconds'", static_cast<double>(bits) / 1e6);
  if (is_timestamp(type) && bits >= 0 && bits < INT64_MAX)  // in microseconds since 2000
    return fmt::format("'{:%F %T}.{:06}'", fmt::gmtime(946'684'800 + bits / 1'000'000), bits % 1'000'000);
  if (type == uuid) return literal(boost::algorithm::hex_lower(std::string(*value)));
  if (type == jsonb) return literal(value->substr(1));
  return std::nullopt;
}

}  // namespace lockstep::application::postgres
