#include "extras/choose/cron.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <bitset>
#include <boost/algorithm/string.hpp>
#include <functional>
#include <map>

#include "extras/choose/quantities.hpp"
#include "extras/choose/time_zone.hpp"
#include "lab/input/problem.hpp"

namespace lockstep::choose {
namespace {

using std::chrono::local_days;
using std::chrono::local_seconds;
using Fields = std::vector<std::string>;

enum class Dialect : std::uint8_t { spring, quartz, aws, vixie, robfig, celery };
constexpr std::array<std::string_view, 6> dialect_names = {"spring", "quartz", "aws", "unix", "kubernetes", "celery"};
constexpr std::string_view month_names = "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC";
constexpr std::string_view weekday_names = "SUN MON TUE WED THU FRI SAT";
constexpr local_days first_day(std::chrono::year(2027) / 1 / 1);
constexpr int expanded_days = 1461;
constexpr std::size_t ticks_max = 20'000;

Fields fields_in(const std::string& text, const char* separators = " \t\r\n") {
  Fields fields;
  boost::split(fields, boost::trim_copy(text), boost::is_any_of(separators), boost::token_compress_on);
  return fields;
}

std::string macro_of(const std::string& word) {
  static const std::map<std::string, std::string> macros = {
      {"@hourly", "0 * * * *"},  {"@daily", "0 0 * * *"},  {"@midnight", "0 0 * * *"}, {"@weekly", "0 0 * * 0"},
      {"@monthly", "0 0 1 * *"}, {"@yearly", "0 0 1 1 *"}, {"@annually", "0 0 1 1 *"}};
  return macros.contains(word) ? macros.at(word) : "";
}

bool is_field(std::string word) {
  boost::to_upper(word);
  for (const std::string_view names : {month_names, weekday_names})
    for (std::size_t i = 0; i < names.size(); i += 4) boost::replace_all(word, names.substr(i, 3), "1");
  return !word.empty() && word[0] != '-' && word.find_first_not_of("0123456789*?/,-#LW") == std::string::npos;
}

bool is_any(const std::string& field) { return field == "*" || field == "?"; }

/// The values of one field. Errors: std::invalid_argument.
struct FieldRange {
  const char* name;
  int least, most;
  std::string_view names = {};

  [[noreturn]] void reject(const std::string& text) const {
    throw std::invalid_argument(fmt::format("expected {} from {} to {}, found {}", name, least, most, quote(text)));
  }

  int number(const std::string& text) const {
    if (const std::size_t at = names.find(text); text.size() == 3 && at != std::string_view::npos)
      return least + static_cast<int>(at / 4);
    if (text.empty() || text.size() > 4 || !boost::all(text, boost::is_digit())) reject(text);
    const int value = std::stoi(text);
    if (value < least || value > most) reject(text);
    return value;
  }

  /// `star`: the value with which `*` begins.
  std::bitset<60> values(const std::string& field, std::optional<int> star = {}) const {
    std::bitset<60> found;
    for (const std::string& item : fields_in(field, ",")) {
      const Fields stepped = fields_in(item, "/"), ends = fields_in(stepped[0], "-");
      if (stepped.size() > 2 || ends.size() > 2) reject(item);
      const bool is_all = stepped[0] == "*" || (stepped[0].empty() && stepped.size() == 2);
      const int from = is_all ? star.value_or(least) : number(ends[0]);
      const int last = names == weekday_names && star == 0 ? std::max(from, 6) : most;  // Unix's week ends on Saturday
      const int to = ends.size() == 2 ? number(ends[1]) : is_all || stepped.size() == 2 ? last : from;
      const int step = stepped.size() == 2 ? FieldRange{"a step", 1, 9999}.number(stepped[1]) : 1;
      const int count = names == weekday_names ? 7 : most - least + 1;
      for (int value = from; value <= (to < from ? to + count : to); value += step)
        found.set(static_cast<std::size_t>((value - least) % count));
    }
    return found;
  }
};

struct CronDay {
  int of_month, month_length, weekday;  // Sunday is 0

  /// Within the month.
  bool is_working_day_nearest(int day) const {
    const int its_weekday = (weekday + day - of_month + 35) % 7;
    const int moved = its_weekday == 6 ? (day == 1 ? 2 : -1) : its_weekday == 0 ? (day == month_length ? -2 : 1) : 0;
    return day <= month_length && of_month == day + moved;
  }
};
using DayTest = std::function<bool(const CronDay&)>;

DayTest day_of_month_test(std::string item) {
  constexpr FieldRange range{"a day of the month", 1, 31};
  const bool is_nearest = item.ends_with('W'), is_last = item.starts_with('L');
  if (is_nearest) item.pop_back();
  if (!is_nearest && !is_last)
    return [days = range.values(item)](const CronDay& day) { return days[static_cast<std::size_t>(day.of_month - 1)]; };
  const int number = item == "L" ? 0 : range.number(item.substr(item.starts_with("L-") ? 2 : 0));
  return [=](const CronDay& day) {
    const int wanted = is_last ? day.month_length - number : number;
    return is_nearest ? day.is_working_day_nearest(wanted) : day.of_month == wanted;
  };
}

DayTest weekday_test(std::string item, Dialect dialect) {
  const FieldRange range{"a weekday", dialect == Dialect::quartz || dialect == Dialect::aws ? 1 : 0, 7, weekday_names};
  if (item == "L") item = "SAT";
  const bool is_last = item.ends_with('L');
  if (is_last) item.pop_back();
  const std::size_t hash = item.find('#');
  const int week = hash == std::string::npos ? 0 : FieldRange{"a week", 1, 5}.number(item.substr(hash + 1));
  const std::bitset<60> days = range.values(item.substr(0, hash), dialect == Dialect::spring ? 1 : range.least);
  return [=](const CronDay& day) {
    return days[static_cast<std::size_t>(day.weekday)] && (!is_last || day.of_month + 7 > day.month_length) &&
           (week == 0 || week == (day.of_month + 6) / 7);
  };
}

/// `fields` begin with the second.
std::vector<local_days> days_of(const Fields& fields, Dialect dialect) {
  const std::bitset<60> months = FieldRange{"a month", 1, 12, month_names}.values(fields[4]);
  std::vector<DayTest> by_date, by_weekday;
  for (const std::string& item : fields_in(is_any(fields[3]) ? "*" : fields[3], ","))
    by_date.push_back(day_of_month_test(item));
  for (const std::string& item : fields_in(is_any(fields[5]) ? "*" : fields[5], ","))
    by_weekday.push_back(weekday_test(item, dialect));
  // Unix cron looks only at a field's first character. For robfig/cron, a star with a step restricts the days.
  const auto restricts = [dialect](const std::string& field) {
    return dialect == Dialect::vixie ? !is_any(field.substr(0, 1))
                                     : dialect == Dialect::robfig && !is_any(field) && field != "*/1";
  };
  const bool either_will_do = restricts(fields[3]) && restricts(fields[5]);
  std::vector<local_days> days;
  for (int i = 0; i < expanded_days; ++i) {
    const local_days at = first_day + std::chrono::days(i);
    const std::chrono::year_month_day date(at);
    const CronDay day{static_cast<int>(unsigned{date.day()}),
                      static_cast<int>(unsigned{(date.year() / date.month() / std::chrono::last).day()}),
                      static_cast<int>(std::chrono::weekday(at).c_encoding())};
    const auto passes = [&day](const DayTest& test) { return test(day); };
    const bool has_date = std::any_of(by_date.begin(), by_date.end(), passes);
    const bool has_weekday = std::any_of(by_weekday.begin(), by_weekday.end(), passes);
    if (months[unsigned{date.month()} - 1] && (either_will_do ? has_date || has_weekday : has_date && has_weekday))
      days.push_back(at);
  }
  return days;
}

std::vector<std::chrono::seconds> times_of_day(const Fields& fields) {
  const std::bitset<60> seconds = FieldRange{"a second", 0, 59}.values(fields[0]),
                        minutes = FieldRange{"a minute", 0, 59}.values(fields[1]),
                        hours = FieldRange{"an hour", 0, 23}.values(fields[2]);
  std::vector<std::chrono::seconds> times;
  for (std::size_t minute = 0; minute < 1440; ++minute)
    for (std::size_t second = 0; second < 60 && hours[minute / 60] && minutes[minute % 60]; ++second)
      if (seconds[second]) times.emplace_back(minute * 60 + second);
  return times;
}

/// A change of the clocks skips some times, and repeats others. Unix cron runs a job with a fixed time once even then.
CronSchedule expanded(const Fields& fields, Dialect dialect, const TimeZone& zone) {
  const std::vector<std::chrono::seconds> times = times_of_day(fields);
  const std::vector<local_days> days = days_of(fields, dialect);
  if (days.empty()) throw std::invalid_argument("it has no day on which to fire");
  const bool is_fixed = dialect == Dialect::vixie && !fields[1].starts_with('*') && !fields[2].starts_with('*');
  CronSchedule schedule{.mean_gap = Duration(expanded_days * 24h) / (std::ssize(days) * std::ssize(times))};
  std::vector<Duration>& ticks = schedule.ticks;
  for (auto day = days.begin(); day != days.end() && ticks.size() < ticks_max; ++day) {
    const std::chrono::year year = std::chrono::year_month_day(*day).year();
    const local_seconds forward = zone.forward.in(year), back = zone.back.in(year);
    for (const std::chrono::seconds time : times) {
      const local_seconds at = *day + time;
      if (forward <= at && at < forward + zone.saving) {
        if (is_fixed) ticks.emplace_back(forward - first_day);
      } else if (back - zone.saving <= at && at < back) {
        if (times.size() == 1) schedule.is_in_repeated_hour = true;
        if (dialect != Dialect::quartz) ticks.emplace_back(at - zone.saving - first_day);
        if (dialect != Dialect::aws && !is_fixed) ticks.emplace_back(at - first_day);
      } else {
        const bool is_summer = forward < back ? forward <= at && at < back : forward <= at || at < back;
        ticks.emplace_back(at - (is_summer ? zone.saving : 0s) - first_day);
      }
    }
  }
  std::sort(ticks.begin(), ticks.end());
  ticks.erase(std::unique(ticks.begin(), ticks.end()), ticks.end());
  ticks.resize(std::min(ticks.size(), ticks_max));
  return schedule;
}

/// With the second in front; empty: the dialect has no such form.
Fields in_dialect(Fields fields, Dialect dialect) {
  const std::size_t count = fields.size();
  if (count != 6 && !(count == 5 && dialect >= Dialect::vixie) && !(count == 7 && dialect == Dialect::quartz))
    return {};
  if (count == 5 || dialect == Dialect::aws) fields.insert(fields.begin(), "0");
  const bool needs_mark = dialect == Dialect::aws || (dialect == Dialect::quartz && count == 6);
  if (fields[2] == "?" || fields[4] == "?" || (needs_mark && (fields[3] == "?") == (fields[5] == "?"))) return {};
  return fields;
}

struct CronText {
  std::string dialect, zone;
  Fields fields;
};

CronText parts_of_cron(std::string text) {
  if (boost::trim(text); text.starts_with("cron(")) text = boost::erase_first_copy(text.substr(5), ")");
  CronText parts;
  for (const std::string& word : fields_in(text)) {
    if (parts.fields.empty() && std::count(dialect_names.begin(), dialect_names.end(), boost::to_lower_copy(word)) > 0)
      parts.dialect = boost::to_lower_copy(word);
    else if (word.starts_with("TZ=") || word.starts_with("CRON_TZ=") ||
             (parts.fields.size() >= 5 && parts.zone.empty() && !is_field(word)))
      parts.zone = word.substr(word.find('=') + 1);
    else if (!macro_of(word).empty())
      parts.fields = fields_in((parts.dialect == "spring" ? "0 " : "") + macro_of(word));
    else
      parts.fields.push_back(boost::to_upper_copy(word));
  }
  return parts;
}

/// Which weekday it is changes no result.
bool is_as_frequent(const CronSchedule& a, const CronSchedule& b) {
  return std::abs(ratio(a.mean_gap, b.mean_gap) - 1) < 0.1;
}

}  // namespace

std::vector<Duration> CronSchedule::gaps() const {
  std::vector<Duration> found;
  for (std::size_t i = 1; i < ticks.size(); ++i) found.push_back(ticks[i] - ticks[i - 1]);
  return found.empty() ? std::vector{mean_gap} : found;
}

std::string CronSchedule::words() const {
  const std::vector<Duration> all = gaps();
  const auto [shortest, longest] = std::minmax_element(all.begin(), all.end());
  return rate_words(mean_gap) +
         (*shortest == *longest ? ""
                                : fmt::format(", {} to {} apart", setting_words(*shortest), setting_words(*longest))) +
         remark +
         (is_in_repeated_hour ? "; some schedulers run it twice when the clocks go back, which is not counted" : "");
}

std::string cron_at_start(const std::string& text) {
  Fields fields = fields_in(text.substr(0, std::min<std::size_t>(text.find('\n'), 1000)));
  if (!macro_of(fields[0]).empty()) return fields[0];
  fields.erase(std::find_if_not(fields.begin(), fields.end(), is_field), fields.end());
  // "5 * 60 * 1000" is a product.
  bool is_product = fields.size() % 2 == 1;
  for (std::size_t i = 0; i < fields.size(); ++i)
    is_product =
        is_product && (i % 2 == 1 ? fields[i] == "*" : fields[i] != "0" && boost::all(fields[i], boost::is_digit()));
  return fields.size() < 5 || fields.size() > 7 || is_product ? "" : boost::join(fields, " ");
}

bool looks_like_cron(const std::string& text) {
  const Fields fields = parts_of_cron(text.substr(0, 1000)).fields;
  return text.find_first_of("*?") != std::string::npos || std::count_if(fields.begin(), fields.end(), is_field) >= 5;
}

Typed<CronSchedule> read_cron(const std::string& text, std::string_view likely) {
  if (text.size() > 1000) return {std::nullopt, "expected a cron expression of at most 1000 characters"};
  const CronText parts = parts_of_cron(text);
  const std::optional<TimeZone> zone = parts.zone.empty() ? TimeZone() : find_time_zone(parts.zone);
  if (!zone && has_time_zone_database())
    return {std::nullopt,
            "after the cron expression, expected a time zone such as Europe/Berlin, found " + quote(parts.zone)};
  std::vector<std::pair<std::string_view, CronSchedule>> readings;
  std::string error;
  for (std::size_t i = 0; i < dialect_names.size(); ++i) try {
      const auto dialect = static_cast<Dialect>(i);
      const Fields fields = in_dialect(parts.fields, dialect);
      if (fields.empty() || (parts.dialect.empty() ? dialect > Dialect::vixie : parts.dialect != dialect_names.at(i)))
        continue;
      CronSchedule schedule = expanded(fields, dialect, zone.value_or(TimeZone()));
      if (!zone) schedule.remark = ", without daylight saving time";
      if (fields.size() == 7 && fields[6] != "*") schedule.remark += ", in any year";
      if (likely == dialect_names.at(i)) return {schedule, ""};
      readings.emplace_back(dialect_names.at(i), std::move(schedule));
    } catch (const std::invalid_argument& wrong) {
      if (error.empty()) error = wrong.what();
    }
  if (readings.empty())
    return {std::nullopt,
            fmt::format("the cron expression {}: {}", quote(text),
                        error.empty() ? "expected five fields, or those of Spring, Quartz or AWS" : error)};
  for (const auto& [name, schedule] : readings)
    if (!is_as_frequent(schedule, readings[0].second))
      return {
          std::nullopt,
          fmt::format(R"(the cron expression is ambiguous: say "{1} {0}" for {2}, or "{3} {0}" for {4})", text,
                      readings[0].first, rate_words(readings[0].second.mean_gap), name, rate_words(schedule.mean_gap))};
  return {std::move(readings[0].second), ""};
}

}  // namespace lockstep::choose
