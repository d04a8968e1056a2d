// The messages of PostgreSQL's wire protocol, version 3.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::application::postgres {

/// Past the end of its body, each field reads as zero or empty.
struct WireMessage {
  char type = 0;  ///< zero: the first of a connection, which has none
  std::string_view body, whole;

  std::string_view bytes(std::size_t count);
  std::int64_t integer(std::size_t size);
  /// Up to a zero byte.
  std::string_view text();
  /// After their number.
  std::vector<std::int64_t> integers(std::size_t size);
  /// The same, each with its length. Nothing: NULL.
  std::vector<std::optional<std::string_view>> values();
  /// Of an ErrorResponse.
  std::string_view error_field(char code) const;
};

inline constexpr std::int64_t protocol_3 = 3 << 16, cancel_code = 80877102, tls_code = 80877103, gss_code = 80877104;

/// Takes it from the front of `bytes`, if it is whole.
std::optional<WireMessage> next_message(std::string_view& bytes);
std::string wire_message(char type, std::string_view body);
std::string wire_integer(std::int64_t value);
std::string query_message(std::string_view sql);

/// Takes a client's messages up to the first after which it may wait for the server.
std::optional<std::string> next_request(std::string& written);

inline bool is_timestamp(std::int64_t type) { return type == 1114 || type == 1184; }
/// As in SQL. Nothing: it is in a binary format that is not known here.
std::optional<std::string> value_text(std::optional<std::string_view> value, std::int64_t type, bool is_binary);

}  // namespace lockstep::application::postgres
