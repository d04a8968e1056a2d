#include "extras/application/idle_time.hpp"

#include "sim/kernel/random.hpp"

namespace lockstep::application {

std::uint64_t kind_of_write(const Step& step) {
  if (!step.is_request() && (step.kind != Step::Kind::continuation || step.request == none)) return 0;
  std::uint64_t changes = step.kind == Step::Kind::effect ? 1 : 0;
  for (const Access& access : step.accesses)
    if (access.changes_value && !access.key.starts_with(row_locks_key("")))
      changes += access.key.starts_with(sql_key("")) ? random::hash(access.key) : random::mix(access.exists ? 1U : 2U);
  if (changes == 0) return 0;
  std::string without_values;
  bool is_quoted = false;
  for (const char c : step.sql) {
    is_quoted ^= c == '\'';
    if (!is_quoted && c >= 'A') without_values += c;
  }
  return changes + random::hash_of_parts({step.place, step.name, without_values});
}

Duration IdleTime::skippable(const RunRecord& run, Duration now, Duration limit, bool is_quiet) {
  constexpr Duration after_work = 10s, after_skip = 100ms, before_limit = 3s;
  constexpr std::size_t idle_visits_min = 60;  // fewer are cheaper than a confirmation
  for (; steps_read_ < run.order.size(); ++steps_read_) {
    using enum Step::Kind;
    const Step& step = run.steps[run.order[steps_read_]];
    if (step.kind == start || step.kind == fault || step.kind == resume) {
      writes_.clear();
      changed_ = step.at;
      visits_before_idle_ = run.visits.size();
    } else if (const std::uint64_t kind = kind_of_write(step); kind == 0 || ++writes_[kind] > 2) {
      continue;
    }
    busy_until_ = std::max(busy_until_, step.at + after_work);
  }
  if (!is_quiet || now < busy_until_ || run.visits.size() < visits_before_idle_ + idle_visits_min) return 0ns;
  const Duration skip = std::min(now - changed_, limit - before_limit - now);
  if (skip < before_limit) return 0ns;
  busy_until_ = now + skip + after_skip;
  return skip;
}

}  // namespace lockstep::application
