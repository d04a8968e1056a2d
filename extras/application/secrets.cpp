#include "extras/application/secrets.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <charconv>

#include "sim/kernel/ascii.hpp"

namespace lockstep::application {
namespace {

/// How the name of a secret ends, in lower case and without separators.
constexpr std::string_view secret_endings[] = {
    "password",   "passwd",     "passphrase", "secret",        "token",           "apikey",        "accesskey",
    "secretkey",  "privatekey", "signingkey", "encryptionkey", "subscriptionkey", "authorization", "cookie",
    "credential", "signature",  "jwt"};
/// The same, but only after another word and a separator: "DB_PASS", and neither "bypass" nor "PWD".
constexpr std::string_view short_endings[] = {"pass", "pwd", "pw", "auth"};
constexpr std::string_view member_commands[] = {"lpush", "rpush", "sadd", "srem", "sismember", "append"};
constexpr std::string_view lock_words[] = {"lock", "fenc", "lease", "mutex", "owner", "holder", "idempoten"};
constexpr std::string_view secret_parameters[] = {"key", "sig", "auth", "pass", "pwd"};
/// Stripe, GitHub, GitLab, Slack, OpenAI, AWS, Google, and a JSON Web Token.
constexpr std::string_view secret_prefixes[] = {"sk_live_", "sk_test_", "rk_live_",    "whsec_", "ghp_",
                                                "gho_",     "ghs_",     "github_pat_", "glpat-", "xoxb-",
                                                "xoxp-",    "sk-",      "AKIA",        "AIza",   "eyJ"};
constexpr std::string_view no_values[] = {"null", "none", "true", "false", "undefined", "default", "bearer", "basic"};
constexpr std::string_view quotation_marks = "'\"`";
constexpr std::size_t secret_bytes_max = 8192;

constexpr bool is_small_letter(char c) { return c >= 'a' && c <= 'z'; }
constexpr bool is_of_name(char c) {
  return is_small_letter(lower(c)) || (c >= '0' && c <= '9') || c == '_' || c == '-';
}
bool is_among(std::string_view word, std::span<const std::string_view> list) {
  return std::find(list.begin(), list.end(), lower(word)) != list.end();
}
bool is_number(std::string_view text) { return text.find_first_not_of("0123456789.-n") == std::string_view::npos; }
bool begins_with_any(std::string_view text, std::string_view characters) {
  return !text.empty() && characters.find(text[0]) != std::string_view::npos;
}

/// Removes these characters from the front, and returns them.
std::string_view take_any(std::string_view& text, std::string_view characters) {
  const std::string_view taken = text.substr(0, text.find_first_not_of(characters));
  text.remove_prefix(taken.size());
  return taken;
}

/// At the start of a word, so not in "RELEASE_TOKEN".
bool names_lock(std::string_view name) {
  for (std::size_t i = 0; i < name.size(); ++i) {
    const bool is_start =
        i == 0 || !is_small_letter(lower(name[i - 1])) || (is_small_letter(name[i - 1]) && !is_small_letter(name[i]));
    for (const std::string_view word : lock_words)
      if (is_start && equal_ignoring_case(name.substr(i, word.size()), word)) return true;
  }
  return false;
}

std::string form_decoded(std::string_view text) {
  std::string decoded;
  for (std::size_t i = 0; i < text.size(); ++i) {
    unsigned char byte = text[i] == '+' ? ' ' : static_cast<unsigned char>(text[i]);
    if (byte == '%' && i + 2 < text.size() &&
        std::from_chars(&text[i + 1], &text[i + 2] + 1, byte, 16).ec == std::errc())
      i += 2;
    decoded += static_cast<char>(byte);
  }
  return decoded;
}

/// As in a URL. A secret in another script has no ASCII letters by which to know it.
std::string with_escaped_utf8(std::string_view text) {
  std::string escaped;
  for (const char c : text)
    escaped += (c & 0x80) != 0 ? fmt::format("%{:02X}", static_cast<unsigned char>(c)) : std::string(1, c);
  return escaped;
}

std::string_view bare_value(std::string_view text) {
  return text.substr(0, text.find_first_of(" \n&,;'\"`\\(){}[]<>"));
}

/// The content of the string literal at the start, if any. Within another literal, its quotes have backslashes.
std::string_view quoted_value(std::string_view text) {
  if (begins_with_any(text, "brE")) text.remove_prefix(1);
  const std::size_t escapes = take_any(text, "\\").size();
  if (!begins_with_any(text, quotation_marks)) return {};
  const char mark = text[0];
  text = text.substr(1, text.find('\n') - 1);
  for (std::size_t i = 0, backslashes = 0; i < text.size(); ++i) {
    if (text[i] == mark && backslashes % (2 * escapes + 2) == escapes) {
      if (mark != '\'' || !text.substr(i + 1).starts_with(mark)) return text.substr(0, i - escapes);
      ++i;  // SQL doubles a quote
    }
    backslashes = text[i] == '\\' ? backslashes + 1 : 0;
  }
  return text;
}

/// In `name=value`, `"name": "value"`, `["name"] == "value"`, `("name", "value")`, `NAME 'value'` and the like.
std::string_view value_after(std::string_view name, std::string_view rest, bool may_be_bare) {
  const std::string_view closing = take_any(rest, "\\'\"`]");
  const bool is_spaced = !take_any(rest, " ").empty();
  const std::string_view sign = take_any(rest, closing.empty() ? "=:>" : "=:>,");
  take_any(rest, " [");
  if (sign.empty() && (!is_spaced || !closing.empty())) return {};
  if (const std::string_view quoted = quoted_value(rest); !quoted.empty())
    return begins_with_any(quoted, " ,)]}") ? "" : quoted;  // then the quote has ended a literal around the name
  if (!may_be_bare || is_spaced || (sign != "=" && sign != ":")) return {};
  if (sign == ":" && (lower(name).ends_with("authorization") || lower(name).ends_with("cookie")))
    return rest.substr(0, rest.find_first_of("\n'\"\\"));
  const std::string_view value = bare_value(rest);
  return begins_with_any(rest.substr(value.size()), "([") ? "" : value;
}

}  // namespace

bool Secrets::is_name(std::string_view name) {
  if (name.size() > 200) return false;
  if (const std::size_t last = name.find_last_of("_-");
      last != std::string_view::npos && is_among(name.substr(last + 1), short_endings))
    return true;
  std::string letters;
  for (std::size_t i = 0; i <= name.size(); ++i) {
    if (i < name.size() && name[i] != ':') {
      if (is_small_letter(lower(name[i]))) letters += lower(name[i]);
      continue;
    }
    std::string_view stem = letters;
    for (const std::string_view suffix : {"s", "hash", "digest"})
      if (stem.ends_with(suffix)) stem.remove_suffix(suffix.size());
    for (const std::string_view ending : secret_endings)
      if (stem.ends_with(ending) && (ending != "token" || !names_lock(name))) return true;
  }
  return false;
}

void Secrets::add(std::string_view value) {
  for (std::size_t gap = 0; gap != std::string_view::npos; value.remove_prefix(std::min(gap + 3, value.size()))) {
    gap = value.find("...");
    const std::string piece(trimmed(value.substr(0, gap)));
    for (const std::string& form :
         {piece, form_decoded(piece), with_escaped_utf8(piece), boost::replace_all_copy(piece, "''", "'")})
      if (form.size() >= shortest && !is_among(form, no_values)) values_.insert(form.substr(0, secret_bytes_max));
  }
}

void Secrets::add_named(std::string_view name, std::string_view value) {
  if (!is_name(name)) return;
  const std::string lowered = lower(name);
  if (lowered.find("token") != std::string::npos && is_number(value)) return;
  if (lowered == "token" && value.size() < 8) return;                                // "invalid token: expired"
  if (lowered.ends_with("authorization")) value.remove_prefix(value.find(' ') + 1);  // the scheme stays
  if (lowered.ends_with("cookie")) add(bare_value(value.substr(value.find('=') + 1)));
  // A request has several cookies, where a response has one and its attributes.
  for (std::size_t at = 0; lowered == "cookie" && (at = value.find('=', at) + 1) != 0;)
    if (const std::string_view one = bare_value(value.substr(at)); one.size() >= 8) add(one);
  add(value);
}

void Secrets::add_known_form(std::string_view word, std::string_view from_word) {
  const std::string_view rest = from_word.substr(word.size());
  if (word == "Bearer" && rest.starts_with(' ') && bare_value(rest.substr(1)).size() >= 8)
    add(bare_value(rest.substr(1)));
  if (word.starts_with("KEY-----")) add(rest.substr(0, rest.find_first_of("-'\"")));  // PEM
  for (const std::string_view prefix : secret_prefixes)
    if (word.starts_with(prefix) && word.size() >= (rest.starts_with("...") ? 12 : 16))
      add(prefix == "eyJ" ? bare_value(from_word) : word);
  if (!rest.starts_with("://")) return;
  const std::string_view authority = rest.substr(3, rest.find_first_of("/ \n'\"", 3) - 3);
  const std::size_t colon = authority.find(':');
  const std::size_t end = authority.find('@') != std::string_view::npos ? authority.rfind('@') : authority.find("...");
  if (colon < end && end != std::string_view::npos) add(authority.substr(colon + 1, end - colon - 1));
}

void Secrets::scan(std::string_view text, bool is_code) {
  char open_quote = 0;
  for (std::size_t i = 0; i < text.size();) {
    const std::string_view rest = text.substr(i, secret_bytes_max);
    const std::string_view word(rest.begin(), std::find_if_not(rest.begin(), rest.end(), is_of_name));
    if (rest[0] == open_quote)
      open_quote = 0;
    else if (open_quote == 0 && begins_with_any(rest, quotation_marks))
      open_quote = rest[0];
    const auto value = [&] { return value_after(word, rest.substr(word.size()), !is_code || open_quote != 0); };
    // In a key such as "token:user-42", what follows is no value.
    const bool is_of_key =
        rest.size() > word.size() + 1 && rest[word.size()] == ':' && is_of_name(rest[word.size() + 1]);
    if (is_name(word) && !is_of_key) add_named(word, value());
    if (i > 0 && begins_with_any(text.substr(i - 1), "?&") && is_among(word, secret_parameters)) add(value());
    add_known_form(word, rest);
    i += std::max<std::size_t>(word.size(), 1);
  }
}

void Secrets::add_from_command(std::span<const std::string_view> command) {
  if (command.size() < 2) return;
  const std::string name = lower(command[0]);
  const std::span<const std::string_view> arguments = command.subspan(1);
  if (name == "auth") add(arguments.back());
  if (name.ends_with("setex")) return add_named(arguments[0], arguments.back());
  if ((name.starts_with("eval") || name.starts_with("fcall")) && arguments.size() > 2) {
    std::size_t keys = 0;
    std::from_chars(arguments[1].data(), arguments[1].data() + arguments[1].size(), keys);
    keys = std::min(keys, arguments.size() - 2);
    for (const std::string_view key : arguments.subspan(2, keys))
      if (is_name(key))
        for (const std::string_view value : arguments.subspan(2 + keys))
          if (!is_number(value)) add_named(key, value);
  }
  if (is_among(name, member_commands) && is_name(arguments[0]))
    for (const std::string_view member : arguments.subspan(1)) add_named(arguments[0], member);
  if (name.find("set") == std::string::npos && name != "xadd") return;
  for (std::size_t i = begins_with_any(name, "hx") ? 2 : 1; i < arguments.size(); i += name == "xadd" ? 1 : 2) {
    add_named(arguments[i - 1], arguments[i]);
    if (name[0] == 'h' && !is_number(arguments[i])) add_named(arguments[0], arguments[i]);
  }
}

void Secrets::add_from_environment() {
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view line = *entry, value = line.substr(line.find('=') + 1);
    // A word such as "postgres" would be masked wherever it stands.
    if (value.size() >= 12 || !std::all_of(value.begin(), value.end(), is_small_letter))
      add_named(line.substr(0, line.find('=')), value);
  }
}

}  // namespace lockstep::application
