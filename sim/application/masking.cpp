#include "sim/application/masking.hpp"

#include <fmt/format.h>

#include <cctype>
#include <sstream>

#include "sim/application/narration.hpp"

namespace lockstep::application {
namespace {

/// Fewer bytes may be part of another word by chance.
constexpr std::size_t distinctive_bytes = 10;

bool has_letter_at(std::string_view text, std::size_t at) {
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
