#include "lab/measurements/cells.hpp"

#include <algorithm>

#include "lab/input/scanning.hpp"
#include "lab/input/typed_values.hpp"
#include "lab/input/units.hpp"
#include "sim/kernel/ascii.hpp"

namespace lockstep::measuring {

using namespace scanning;

namespace {

bool names_duration(std::string_view word) {
  return is_among(word, {"duration", "durations", "elapsed", "latency", "took", "taken", "runtime", "pause", "delay"});
}

}  // namespace

std::optional<CellValue> parse_cell(std::string_view cell, char decimal_mark, Duration unit) {
  if (decimal_mark == '.') {
    if (const auto value = parse_measured(cell, unit)) return CellValue{*value};
  }
  take_while(cell, "'=\"+");  // spreadsheets mark a number kept as text with ' or ="
  const std::string_view group_mark = decimal_mark == '.' ? "," : ".";
  const int sign = skip(cell, "-") ? -1 : 1;
  std::string text(take_while(cell, digits));
  if (!text.empty() && text.size() <= 3 && text[0] != '0') {
    for (auto rest = cell; skip(rest, group_mark) || skip(rest, " ") || skip(rest, "'") || skip(rest, "\xE2\x80\x99");
         cell = rest) {
      const std::string_view group = take_while(rest, digits);
      if (group.size() != 3) break;
      text += group;
    }
  }
  if (decimal_mark == ',' && contains(cell, ".")) return std::nullopt;
  if (cell != ".") text += cell;
  if (decimal_mark == ',' && !contains(text, ", ")) std::replace(text.begin(), text.end(), ',', '.');
  if (text.starts_with('.')) text.insert(0, "0");
  if (const auto value = parse_measured(text, unit)) return CellValue{sign * *value};
  if (const auto value = parse_typed_duration(text).value) return CellValue{sign * *value, true};
  return std::nullopt;
}

bool is_numeric(std::string_view cell) { return parse_cell(cell, '.', 1ns) || parse_cell(cell, ',', 1ns); }

bool is_missing(std::string_view cell) {
  return is_among(lower(cell), {"", "-", "--", "\xE2\x80\x93", "\xE2\x80\x94", "na", "n/a", "#n/a", "nan", "null",
                                "(null)", "none", "nil", "\\n"});
}

std::vector<std::string> words_of_header(std::string_view header) {
  std::vector<std::string> words;
  char previous = ' ';
  const auto separates = [](char c) { return contains(" \t\n_-.,:/()[]*", {&c, 1}); };
  for (const char c : header) {
    if (!separates(c)) {
      if (separates(previous) || (lower(c) != c && previous >= 'a' && previous <= 'z')) words.emplace_back();
      words.back() += lower(c);
    }
    previous = c;
  }
  return words;
}

bool names_rate(std::string_view header) {
  const std::size_t slash = header.rfind('/');
  if (slash == std::string_view::npos || slash == 0 || header[slash - 1] == ' ')
    return false;  // "time / s" is in seconds
  const std::vector<std::string> above = words_of_header(header.substr(0, slash)),
                                 below = words_of_header(header.substr(slash));
  return !above.empty() && below.size() == 1 && parse_typed_unit(below[0]) && !names_duration(above.back()) &&
         !is_among(above.back(), {"t", "time", "length"});
}

std::optional<Duration> unit_of_header(std::string_view header) {
  if (names_rate(header)) return std::nullopt;
  const std::vector<std::string> words = words_of_header(header);
  for (std::size_t i = words.size(); i-- > 0;) {
    if (i > 0 && words[i - 1] == "per") return std::nullopt;
    // A minimum or a field of a date, unless it stands in brackets or ends the name of a duration.
    const bool is_vague = is_among(words[i], {"min", "m", "d", "w", "minute", "hour", "day", "week"});
    const bool follows_duration =
        i > 0 && (is_among(words[i - 1], {"duration", "durations", "elapsed", "took", "taken", "runtime", "in"}) ||
                  (words[i] == "min" && is_among(words[i - 1], {"time", "length"})));
    const bool is_suffix = follows_duration || header.ends_with(')') || header.ends_with(']');
    if (is_vague && !(i + 1 == words.size() && is_suffix)) continue;
    if (words[i].size() <= 2 && words[i] != "ms" && i + 1 < words.size()) continue;  // "us-east"
    if (const auto unit = parse_typed_unit(words[i])) return unit;
  }
  return std::nullopt;
}

bool names_frequency(std::string_view header) {
  std::vector<std::string> words = words_of_header(header);
  std::erase_if(words, [](const std::string& word) { return is_among(word, {"job", "pause", "num", "number", "of"}); });
  return words.size() == 1 && is_among(words[0], {"count", "counts", "cnt", "n", "frequency", "freq", "occurrences",
                                                  "observations", "samples", "jobs", "runs"});
}

bool may_name_duration(std::string_view header) {
  const std::vector<std::string> words = words_of_header(header);
  const int score = duration_score(header);
  return score > 0 || (score == 0 && std::any_of(words.begin(), words.end(), [](const std::string& word) {
                         return is_among(word, {"time", "length", "wait", "waited"});
                       }));
}

bool names_wait(std::string_view header) {
  const std::vector<std::string> words = words_of_header(header);
  return std::any_of(words.begin(), words.end(), [](const std::string& word) {
    return is_among(word, {"wait", "waited", "waiting", "queue", "queued", "lag", "delay", "timeout", "limit", "ttl",
                           "interval", "backoff"});
  });
}

bool names_whole_duration(std::string_view header, Measured wanted) {
  const std::vector<std::string> words = words_of_header(header);
  return std::all_of(words.begin(), words.end(), [wanted](const std::string& word) {
    return parse_typed_unit(word) || is_among(word, {"duration", "durations", "time", "length", "total", "in"}) ||
           (wanted == Measured::pauses
                ? is_among(word, {"pause", "gc", "stw"})
                : is_among(word, {"elapsed", "took", "taken", "runtime", "job", "task", "run", "running", "exec",
                                  "execution", "processing", "wall", "work"}));
  });
}

int duration_score(std::string_view header) {
  if (names_frequency(header) || names_rate(header)) return -1;
  int score = unit_of_header(header) ? 1 : 0;
  for (const std::string& word : words_of_header(header)) {
    if (names_duration(word)) return 2;
    if (is_among(word, {"id", "pid", "index", "timestamp", "ts", "epoch", "date", "start", "started", "end", "at"})) {
      score = -1;
    }
  }
  return score;
}

}  // namespace lockstep::measuring
