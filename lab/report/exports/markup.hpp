// Escaping for XML, HTML and CSV, and the shell of every HTML page.
// Inline, because the pictures and `choose` have no report library in common.
#pragma once

#include <string>
#include <string_view>

#include "sim/kernel/utf8.hpp"

namespace lockstep::markup {

/// With the five reserved characters as entities, a line break as `newline`, and other control characters as spaces.
/// What else XML cannot hold becomes U+FFFD: bytes that are not UTF-8, U+FFFE and U+FFFF.
inline std::string xml_escaped(std::string_view text, char newline = '\n') {
  constexpr std::string_view reserved = "&<>\"'";
  constexpr std::string_view entities[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&#39;"};
  std::string out;
  while (!text.empty()) {
    const char c = text.front();
    const auto [code, is_valid] = utf8::take(text);
    if (const std::size_t index = reserved.find(c); index != std::string_view::npos)
      out += entities[index];
    else if (code < 0x20)
      out += c == '\n' ? newline : ' ';
    else
      utf8::append(out, is_valid && code != 0xFFFE && code != 0xFFFF ? code : utf8::replacement);
  }
  return out;
}

/// Quoted where RFC 4180 requires it.
inline std::string csv_field(std::string_view text) {
  if (text.find_first_of(",\"\r\n") == std::string_view::npos) return std::string(text);
  std::string quoted = "\"";
  for (const char c : text) quoted.append(c == '"' ? 2 : 1, c);
  return quoted + '"';
}

/// A name that a spreadsheet would compute gets the apostrophe that marks text.
inline std::string csv_name(std::string_view name) {
  const std::size_t first = name.find_first_not_of(" \t\r\n");
  const bool is_formula = first != std::string_view::npos && name.find_first_of("=+-@") == first;
  return csv_field((is_formula ? "'" : "") + std::string(name));
}

/// A self-contained page up to its content. The rules in `style` follow the common ones, and so override them.
inline std::string html_head(std::string_view title, std::string_view style) {
  return R"(<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>)" +
         xml_escaped(title) + R"(</title>
<style>
:root { --ink: #222; --quiet: #5d5d5d; --paper: #fff; --line: #d8d8d8; --soft: #f4f4f2; }
body { font: 16px/1.5 system-ui, sans-serif; color: var(--ink); background: var(--paper); margin: 0 auto;
  max-width: 76rem; padding: 1.5rem; }
.scroll { overflow-x: auto; } summary { cursor: pointer; } table { border-collapse: collapse; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .2rem 1rem; max-width: 56rem; }
dt { color: var(--quiet); } dd { margin: 0; overflow-wrap: anywhere; }
pre { background: var(--soft); padding: .7rem; overflow-x: auto; })" +
         std::string(style) + "</style>\n</head>\n<body>\n<main>\n";
}

inline constexpr const char* html_foot = "</main>\n</body>\n</html>\n";

}  // namespace lockstep::markup
