#include "sim/application/leases.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <ctime>

#include "sim/kernel/ascii.hpp"

namespace lockstep::application {
namespace {

Duration as_lease(double seconds) {
  return std::abs(seconds) <= std::chrono::duration<double>(lease_max + 1s).count()
             ? std::chrono::seconds(std::llround(std::abs(seconds)))
             : 0s;
}

/// Of the text after a quote, as in '5 minutes', '0:05:00' or '2023-11-14 22:18:20.5'.
double seconds_in_literal(const std::string& text, Duration wall) {
  std::tm parts{};
  for (const char* format : {"%F %T", "%Ft%T"})
    if (const char* rest = strptime(text.c_str(), format, &parts))
      return static_cast<double>(timegm(&parts)) + (*rest == '.' ? std::strtod(rest, nullptr) : 0) -
             std::chrono::duration<double>(wall).count();
  if (strptime(text.c_str(), "0:%M:%S'", &parts) != nullptr || strptime(text.c_str(), "00:%M:%S'", &parts) != nullptr)
    return parts.tm_min * 60 + parts.tm_sec;
  char* end = nullptr;
  const double number = std::strtod(text.c_str() + (text.starts_with("0 days ") ? 7 : 0), &end);
  std::string_view unit = trimmed(end);
  unit = unit.substr(0, unit.find('\''));
  return postgres::is_listed(unit, "m min mins minute minutes")   ? number * 60
         : postgres::is_listed(unit, "s sec secs second seconds") ? number
                                                                  : 0;
}

}  // namespace

Duration lease_in(const Command& command) {
  const std::string name = lower(command[0]);
  const bool has_idle_time = command.size() > 4 && (name == "xclaim" || name == "xautoclaim" ||
                                                    (name == "xpending" && lower(command[3]) == "idle"));
  return has_idle_time ? as_lease(std::strtod(command[4].c_str(), nullptr) / 1000) : 0s;
}

Duration lease_in(const std::string& sql, Duration wall) {
  Duration longest{0};
  for (std::size_t at = 0; (at = sql.find('\'', at)) != std::string::npos;)
    longest = std::max(longest, as_lease(seconds_in_literal(lower(sql.substr(++at, 40)), wall)));
  return longest;
}

Duration lease_of(const Test& test, const RunRecord& plain) {
  if (!plain.reads_timestamp || test.has_daemon()) return plain.lease;
  std::map<std::size_t, std::size_t> sleeps;
  std::map<std::pair<std::size_t, std::string>, std::size_t> sleeps_at_first;
  for (const Visit& visit : plain.visits) {
    const std::size_t process = visit.point.process;
    if (visit.step == none)
      ++sleeps[process];
    else if (visit.point.side == Point::Side::before && plain.steps[visit.step].kind == Step::Kind::statement &&
             postgres::is_listed(visit.point.step, "SELECT INSERT UPDATE WITH") &&
             sleeps_at_first.try_emplace({process, visit.place + visit.point.step}, sleeps[process]).first->second <
                 sleeps[process])
      return plain.lease;
  }
  return lease_max;
}

}  // namespace lockstep::application
