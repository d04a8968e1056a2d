#include "extras/application/masking.hpp"

#include <fmt/format.h>

#include <cctype>
#include <sstream>

#include "extras/application/narration.hpp"

namespace lockstep::application {
namespace {

/// Fewer bytes may be part of another word by chance.
constexpr std::size_t distinctive_bytes = 10;

bool has_letter_at(std::string_view text, std::size_t at) {
  if (at < text.size() && at >= 2 && text[at - 2] == '%') return false;  // the end of an escape
  return at < text.size() && (std::isalnum(static_cast<unsigned char>(text[at])) != 0 || text[at] == '_');
}

/// How many bytes at this place are all of `part`, or its start before a cut.
std::size_t matched_bytes(std::string_view text, std::size_t at, std::string_view part) {
  const std::string_view rest = text.substr(at);
  const auto same =
      static_cast<std::size_t>(std::mismatch(rest.begin(), rest.end(), part.begin(), part.end()).first - rest.begin());
  if (same < Secrets::shortest || (same < distinctive_bytes && has_letter_at(text, at - 1))) return 0;
  if (same == part.size()) return same >= distinctive_bytes || !has_letter_at(text, at + same) ? same : 0;
  if (const std::size_t dots = rest.substr(0, same + 3).find("..."); dots != std::string_view::npos) return dots;
  // Python's adapter cuts lines and arguments without a mark.
  return same >= distinctive_bytes && (same == rest.size() || rest[same] == '\n' || rest[same] == ')') ? same : 0;
}

bool is_plain(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

/// What stands for the signs at the end of a secret, as "%3D%3D" for "==".
std::size_t escapes_at(std::string_view text, std::string_view signs) {
  std::size_t length = 0;
  for (const char sign : signs) {
    const std::string_view rest = text.substr(std::min(length, text.size()));
    length += rest.starts_with('%') ? 3U : rest.starts_with(sign) || rest.starts_with('?') ? 1U : 0U;
  }
  return std::min(length, text.size());
}

/// Encodings for URLs, JSON, HTML and terminals all keep letters and digits, and replace each other byte by a few. So
/// a secret is known by its letters and digits alone. Returns how many bytes at the start are such a form of it.
std::size_t encoded_bytes(std::string_view text, std::string_view secret) {
  constexpr std::size_t escape_bytes_max = 8;
  std::set<std::size_t> ends = {0};
  std::size_t letters = 0, before_cut = 0;
  for (auto next = std::find_if(secret.begin(), secret.end(), is_plain); !ends.empty();) {
    const auto begin = std::find_if(next, secret.end(), is_plain),
               end = std::find_if_not(begin, secret.end(), is_plain);
    const std::string_view signs(next, begin), word(begin, end);
    if (word.empty()) return *ends.begin() + escapes_at(text.substr(*ends.begin()), signs);
    std::set<std::size_t> further;
    for (const std::size_t from : ends) {
      if (!signs.empty() && from < text.size() && is_plain(text[from])) continue;  // each escape begins with a sign
      const std::string_view window = text.substr(from, signs.size() * escape_bytes_max + word.size());
      for (std::size_t at = window.find(word); at != std::string_view::npos; at = window.find(word, at + 1))
        further.insert(from + at + word.size());
      const std::size_t dots = text.substr(from, window.size() + 2).find("...");
      if (letters >= Secrets::shortest && dots != std::string_view::npos) before_cut = from + dots;
    }
    letters += word.size();
    ends = std::move(further);
    next = end;
  }
  return before_cut;
}

/// `GET api_key` and `HGET user password` name what they return.
void add_from_reply(const Step& step, Secrets& secrets) {
  if (step.name.find("GET") == std::string::npos) return;
  std::istringstream words(step.text);
  for (std::string word; words >> word;) {
    if (!Secrets::is_name(word)) continue;
    std::istringstream reply(step.reply);
    for (std::string value; std::getline(reply, value, '"') && std::getline(reply, value, '"');)
      secrets.add_named(word, value);
  }
}

}  // namespace

Mask::Mask(Secrets secrets) : secrets_(std::move(secrets)) {
  constexpr std::ptrdiff_t letters_min = 6;
  for (const std::string& secret : secrets_.values())
    if (const auto letters = std::count_if(secret.begin(), secret.end(), is_plain);
        letters >= letters_min && letters < std::ssize(secret))
      encodable_.emplace(*std::find_if(secret.begin(), secret.end(), is_plain), secret);
}

std::string Mask::operator()(std::string_view text) {
  const std::set<std::string>& values = secrets_.values();
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    std::size_t length = 0;
    std::string_view found;
    const auto consider = [&](std::string_view secret, std::size_t from) {
      const std::size_t bytes = matched_bytes(text, at, secret.substr(from));
      if (std::pair(bytes, secret.size()) <= std::pair(length, found.size())) return;
      length = bytes;
      found = secret;
    };
    const std::string start(text.substr(at, Secrets::shortest));
    if (text.substr(0, at).ends_with("...")) {
      for (const std::string& secret : values)
        for (std::size_t from = secret.find(start); from != std::string::npos; from = secret.find(start, from + 1))
          consider(secret, from);
    } else {
      for (auto next = values.lower_bound(start); next != values.end() && next->starts_with(start); ++next)
        consider(*next, 0);
    }
    const auto [first, last] = encodable_.equal_range(text[at]);
    for (auto next = first; next != last; ++next)
      if (const std::size_t bytes = encoded_bytes(text.substr(at), next->second); bytes > length) {
        length = bytes;
        found = next->second;
      }
    if (length == 0) {
      out += text[at++];
    } else {
      out += fmt::format("[secret {}]", numbers_.emplace(found, numbers_.size() + 1).first->second);
      at += length;
    }
  }
  return out;
}

Secrets secrets_of(const RunRecord& run) {
  Secrets secrets = run.secrets;
  secrets.add_from_environment();
  std::set<std::string> places;
  for (const Step& step : run.steps) {
    for (const std::string* text : {&step.text, &step.reply, &step.sql, &step.details}) secrets.add_from_text(*text);
    for (const Access& access : step.accesses) secrets.add_from_text(access.key);
    if (step.kind == Step::Kind::command) add_from_reply(step, secrets);
    if (places.insert(step.place).second) secrets.add_from_code(source_line(step.place, SIZE_MAX));
  }
  std::istringstream traceback(run.failure ? run.failure->traceback : "");
  for (std::string line; std::getline(traceback, line);) {
    const bool is_diff = line.find_first_not_of(' ') == line.find_first_of("+-");
    line.starts_with("  ") && !is_diff ? secrets.add_from_code(line) : secrets.add_from_text(line);
  }
  return secrets;
}

void mask_steps(Json& saved, Mask& mask) {
  if (saved.is_string()) saved = mask(saved.get<std::string>());
  if (!saved.is_structured()) return;
  for (const auto& field : saved.items())
    if (field.key() != "kind" && field.key() != "change") mask_steps(field.value(), mask);
}

}  // namespace lockstep::application
