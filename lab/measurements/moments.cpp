#include "lab/measurements/moments.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <utility>

#include "lab/input/scanning.hpp"
#include "lab/measurements/cells.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

/// Takes from `least` to `most` digits; nothing: there are fewer, or more.
std::optional<std::int64_t> take_number(std::string_view& text, std::size_t least, std::size_t most) {
  const std::string_view number = take_while(text, digits);
  std::int64_t value = 0;
  const bool is_read = std::from_chars(number.data(), number.data() + number.size(), value).ec == std::errc();
  return is_read && number.size() >= least && number.size() <= most ? std::optional(value) : std::nullopt;
}

Duration take_fraction(std::string_view& text, Duration unit) {
  Duration sum{0};
  if (skip(text, ".") || skip(text, ","))
    for (const char digit : take_while(text, digits)) sum += (unit /= 10) * (digit - '0');
  return sum;
}

/// From 2001 to 2096, so that the number of digits gives the unit.
std::optional<Duration> parse_unix_time(std::string_view text) {
  const std::optional<std::int64_t> number = take_number(text, 10, 19);
  for (const Duration unit : std::to_array<Duration>({1s, 1ms, 1us, 1ns})) {
    if (!number || *number / (1s / unit) < 1'000'000'000 || *number / (1s / unit) >= 4'000'000'000) continue;
    const Duration time = *number * unit + take_fraction(text, unit);
    return text.empty() ? std::optional(time) : std::nullopt;
  }
  return std::nullopt;
}

/// "Z", " UTC", "+02:00", "-0700", or nothing.
std::optional<Duration> offset_of(std::string_view text) {
  text = stripped(text, " ");
  if (text.ends_with(" UTC")) text.remove_suffix(4);
  if (text.empty() || text == "Z" || text == "UTC") return 0s;
  const int sign = skip(text, "-") ? -1 : skip(text, "+") ? 1 : 0;
  const std::size_t length = text.size();
  std::int64_t hours = take_number(text, 2, 4).value_or(99), minutes = 0;
  if (length - text.size() == 4) minutes = std::exchange(hours, hours / 100) % 100;
  if (skip(text, ":")) minutes = take_number(text, 2, 2).value_or(99);
  if (sign == 0 || !text.empty() || hours > 14 || minutes > 59) return std::nullopt;
  return sign * (hours * 1h + minutes * 1min);
}

bool has_word(std::string_view header, std::initializer_list<std::string_view> wanted) {
  const std::vector<std::string> words = words_of_header(header);
  return std::any_of(words.begin(), words.end(), [wanted](const std::string& word) { return is_among(word, wanted); });
}

}  // namespace

std::optional<Duration> parse_moment(std::string_view cell, bool is_day_first) {
  if (const std::optional<Duration> time = parse_unix_time(cell)) return time;
  const bool ends_in_year = cell.find_first_not_of(digits) <= 2;
  is_day_first = is_day_first || cell.find('.') <= 2;
  constexpr std::array<std::string_view, 5> marks = {"-/.", "-/.", " T", ":", ":"};
  std::array<int, 6> fields{};  // from the year to the second
  for (std::size_t i = 0; i < fields.size(); ++i) {
    if (i > 0 && take_while(cell, marks.at(i - 1)).size() != 1) {
      if (i == fields.size() - 1) break;
      return std::nullopt;
    }
    const std::optional<std::int64_t> number = take_number(cell, 1, i == (ends_in_year ? 2 : 0) ? 4 : 2);
    if (!number) return std::nullopt;
    fields.at(i) = static_cast<int>(*number);
  }
  if (ends_in_year) std::swap(fields[0], fields[2]);
  if (ends_in_year && !is_day_first) std::swap(fields[1], fields[2]);
  auto [year, month, day, hour, minute, second] = fields;
  const std::chrono::year_month_day date = std::chrono::year(year) / month / day;
  const Duration fraction = take_fraction(cell, 1s);
  if (const bool is_late = skip(cell, " PM"); is_late || skip(cell, " AM")) hour = hour % 12 + (is_late ? 12 : 0);
  const std::optional<Duration> offset = offset_of(cell);
  if (!date.ok() || year < 1970 || year > 2200 || hour > 23 || minute > 59 || second > 60 || !offset)
    return std::nullopt;
  return std::chrono::sys_days(date).time_since_epoch() + hour * 1h + minute * 1min + second * 1s + fraction - *offset;
}

bool names_start(std::string_view header) {
  return has_word(header, {"start", "started", "starttime", "begin", "began", "begun"});
}

bool names_end(std::string_view header) {
  return has_word(header, {"end", "ended", "endtime", "finish", "finished", "stop", "stopped", "completed", "done"});
}

}  // namespace lockstep::measuring
