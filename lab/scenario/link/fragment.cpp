#include "lab/scenario/link/fragment.hpp"

#include <fmt/format.h>
#include <zlib.h>

#include <algorithm>
#include <vector>

#include "lab/input/limits.hpp"
#include "lab/scenario/link/untrusted.hpp"

namespace lockstep {
namespace {

using Bytes = std::vector<unsigned char>;

constexpr std::string_view base64url = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
constexpr const char* link_too_long = "the link is longer than 256 KiB";

std::string prefix_of(FragmentKind kind) { return fmt::format("#{}1.", kind.letter); }
std::string too_large(FragmentKind kind) { return fmt::format("the link's {} is larger than 1 MiB", kind.content); }

std::string to_base64url(const Bytes& bytes) {
  std::string text;
  unsigned bits = 0, count = 0;
  for (const unsigned char byte : bytes) {
    bits = (bits << 8 | byte) & 0xffffU;
    for (count += 8; count >= 6; count -= 6) text += base64url[bits >> (count - 6) & 63U];
  }
  if (count > 0) text += base64url[bits << (6 - count) & 63U];
  return text;
}

/// Skips what is no digit.
Bytes from_base64url(std::string_view text) {
  Bytes bytes;
  unsigned bits = 0, count = 0;
  for (const char digit : text) {
    const std::size_t value = base64url.find(digit);
    if (value == std::string_view::npos) continue;
    bits = (bits << 6 | static_cast<unsigned>(value)) & 0xffffU;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes.push_back(static_cast<unsigned char>(bits >> count));
  }
  return bytes;
}

/// From the first "#" that has the letter, digits and a dot after it; empty: there is none.
std::string_view from_fragment(FragmentKind kind, std::string_view text) {
  const std::string start = {'#', kind.letter};
  for (std::size_t at = text.find(start); at != std::string_view::npos; at = text.find(start, at + 1)) {
    const std::size_t dot = text.find_first_not_of("0123456789", at + 2);
    if (dot != std::string_view::npos && dot > at + 2 && text[dot] == '.') return text.substr(at);
  }
  return {};
}

}  // namespace

EncodedLink encode_fragment(FragmentKind kind, const Json& json) {
  const std::string text = compact_text(json);
  if (text.size() > limits::scenario_bytes) return {std::nullopt, too_large(kind)};
  const Bytes plain(text.begin(), text.end());
  uLongf size = compressBound(static_cast<uLong>(plain.size()));
  Bytes packed(size);
  if (compress2(packed.data(), &size, plain.data(), static_cast<uLong>(plain.size()), Z_BEST_COMPRESSION) != Z_OK)
    return {std::nullopt, "not enough memory"};
  packed.resize(size);
  return {prefix_of(kind) + to_base64url(packed), ""};
}

DecodedLink decode_fragment(FragmentKind kind, std::string_view text) {
  const std::string link_prefix = prefix_of(kind);
  std::string_view link = from_fragment(kind, text);
  if (link.empty()) return {std::nullopt, fmt::format("expected a link, which has \"{}\" in it", link_prefix)};
  if (!link.starts_with(link_prefix))
    return {std::nullopt,
            "a link of version " + quote(link.substr(2, link.find('.') - 2)) + ", and this program reads 1"};
  // Mail programs wrap long lines. The compressed stream knows its end, so words after it do no harm.
  link = link.substr(0, link.find_first_not_of(std::string(base64url) + " \t\r\n", link_prefix.size()));
  if (link.size() > link_bytes_max) return {std::nullopt, link_too_long};
  const Bytes packed = from_base64url(link.substr(link_prefix.size()));
  Bytes plain(limits::scenario_bytes + 1);
  auto size = static_cast<uLongf>(plain.size());
  const int status = uncompress(plain.data(), &size, packed.data(), static_cast<uLong>(packed.size()));
  if (size > limits::scenario_bytes) return {std::nullopt, too_large(kind)};
  if (status != Z_OK) return {std::nullopt, "the link is damaged or cut short"};
  plain.resize(size);
  Problems problems;
  std::optional<Json> json = parse_json(std::string(plain.begin(), plain.end()), problems);
  if (!json || !problems.empty())
    return {std::nullopt, fmt::format("the link's {}: {}", kind.content, first_problem(problems.take()))};
  return {std::move(json), ""};
}

bool has_fragment(FragmentKind kind, std::string_view text) { return !from_fragment(kind, text).empty(); }

}  // namespace lockstep
