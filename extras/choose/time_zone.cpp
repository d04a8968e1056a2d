#include "extras/choose/time_zone.hpp"

#include <filesystem>
#include <fstream>
#include <sstream>

namespace lockstep::choose {
namespace {

using namespace std::chrono_literals;

constexpr const char* zone_folder = "/usr/share/zoneinfo/";

/// "-10:30".
std::chrono::seconds read_hours(std::istream& text) {
  int hours = 0, minutes = 0;
  if (text >> hours; text.peek() == ':') text.ignore() >> minutes;
  return hours * 1h + (hours < 0 ? -minutes : minutes) * 1min;
}

void skip_abbreviation(std::istream& text) {
  if (text.peek() == '<') return void(text.ignore(16, '>'));
  while (std::isalpha(text.peek()) != 0) text.ignore();
}

/// ",M10.5.0/3".
TimeZone::Change read_change(std::istream& text) {
  TimeZone::Change change;
  text.ignore(2) >> change.month;
  text.ignore() >> change.week;
  text.ignore() >> change.weekday;
  change.time = text.peek() == '/' ? read_hours(text.ignore()) : 2h;
  return change;
}

}  // namespace

std::chrono::local_seconds TimeZone::Change::in(std::chrono::year year) const {
  using std::chrono::local_days;
  const std::chrono::year_month within = year / std::chrono::month(month);
  const std::chrono::weekday day(weekday);
  return (week == 5 ? local_days(within / day[std::chrono::last]) : local_days(within / day[week])) + time;
}

bool has_time_zone_database() {
  std::error_code error;
  return std::filesystem::is_directory(zone_folder, error);
}

std::optional<TimeZone> find_time_zone(const std::string& name) {
  if (name == "Z" || name.starts_with("UTC") || name.starts_with("GMT") || name.find_first_of("+-") == 0)
    return TimeZone();
  std::ifstream file(zone_folder + name, std::ios::binary);
  std::string line, last;
  if (name.find('.') != std::string::npos || !std::getline(file, line) || !line.starts_with("TZif"))
    return std::nullopt;
  while (std::getline(file, line)) last = line;
  // RFC 8536: the file ends with a rule such as "CET-1CEST,M3.5.0,M10.5.0/3".
  if (last.find(",M") == std::string::npos) return TimeZone();
  std::istringstream rule(last);
  skip_abbreviation(rule);
  const std::chrono::seconds standard = read_hours(rule);
  skip_abbreviation(rule);
  const TimeZone zone{rule.peek() == ',' ? 1h : standard - read_hours(rule), read_change(rule), read_change(rule)};
  return zone.saving > 0s ? zone : TimeZone{-zone.saving, zone.back, zone.forward};  // Ireland saves in winter
}

}  // namespace lockstep::choose
