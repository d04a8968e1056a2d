#include "extras/choose/caveats.hpp"

#include <fmt/format.h>

#include <array>

#include "extras/choose/quantities.hpp"
#include "extras/choose/trial_scenario.hpp"
#include "lab/input/units.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::choose {
namespace {

/// The last percentile that describes a distribution without a maximum.
std::optional<Percentile> last_given(const Distribution& distribution) {
  if (distribution.kind() == Distribution::Family::lognormal) return Percentile{99, distribution.quantile(0.99)};
  if (distribution.kind() != Distribution::Family::percentiles || distribution.given().back().percent == 100)
    return std::nullopt;
  return distribution.given().back();
}

const char* guess_mark(const JobSystem& system, std::string_view key) { return system.is_given(key) ? "" : " (guess)"; }

std::string simulated_lock(const JobSystem& system, const Option& option) {
  const std::string lock = fmt::format("{}{} on {}{}", title_of(option), guess_mark(system, "lock"), option.setup->text,
                                       guess_mark(system, "servers"));
  if (option.may_overlap) return lock + ", with no lock during a run";
  const bool is_set = system.is_given("ttl") || system.is_given(terms_of(option).grace > 0s ? "renew" : "idle_timeout");
  const char* mark = system.has_guessed_ttl ? " (guess)" : is_set ? "" : " (default)";
  if (!has_ttl(option)) return lock + ", no TTL" + mark;
  return lock + ", TTL " + setting_words(option.ttl) + mark + (is_renewed(option) ? ", renewed" : ", not renewed");
}

std::string simulated_use(const JobSystem& system, const Option& option) {
  std::string hosts =
      fmt::format("{} host{}{}", system.hosts, system.hosts > 1 ? "s" : "", guess_mark(system, "hosts"));
  if (system.shape == Workload::leader) return fmt::format("One leader among {} holds it all month", hosts);
  const std::string rate = rate_words(system.jobs) + guess_mark(system, "jobs");
  std::string release = option.may_overlap ? "" : "; released after the work";
  if (!terms_of(option).manages_lock) release += guess_mark(system, "hold_at_least");
  if (option.hold_at_least > 0s) release = "; held for at least " + setting_words(option.hold_at_least);
  if (system.shape == Workload::hot_key) return fmt::format("{} wait for one lock, {}{}", hosts, rate, release);
  if (system.shape == Workload::jobs)
    return fmt::format("A lock per job{}, {}; a second worker tries each job{}", guess_mark(system, "shape"), rate,
                       release);
  if (system.is_out_of_phase()) hosts += " in its own phase";
  if (!system.is_given("phase") && !records_ticks(option)) hosts += " at once (guess)";
  std::string waiting = option.waits == 0s ? "is skipped" : "waits";
  if (option.waits > 0s && option.waits != endless_wait) waiting += " up to " + about(option.waits);
  if (can_wait(system, option)) waiting += guess_mark(system, "waits");
  return fmt::format("Scheduled, {}, on {} of {}; a refused run {}{}", rate, records_ticks(option) ? "one" : "each",
                     hosts, waiting, release);
}

std::string first_names(std::vector<std::string> names) {
  if (const std::size_t count = names.size(); count > 6) {
    names.resize(5);
    names.push_back(fmt::format("{} more", count - 5));
  }
  return in_a_row(names);
}

}  // namespace

std::vector<AnswerLine> simulated_lines(const JobSystem& system, const Option& option) {
  const AnswerLine first{"System", simulated_lock(system, option) + ". " + simulated_use(system, option) + '.'};
  if (!system.unread_code) return {first};
  std::string code = "Not checked: all hosts must hold the same lock until the work commits";
  if (can_wait(system, option) && option.waits != endless_wait) code += ", and not retry when refused";
  if (!system.unread_code->empty()) code += ". Not read: " + first_names(*system.unread_code);
  return {first, {"Code", code + '.'}};
}

std::string unread_doubt(const std::vector<std::string>& names) {
  return fmt::format(
      "{} may change the result. If all hosts still hold the same lock during the work, remove {} from the text, "
      "and give any effect on the lock as options (see --help).",
      first_names(names), names.size() > 1 ? "them" : "it");
}

std::string input_warnings(const JobSystem& system) {
  std::string text;
  for (const Problem& problem : system.unused)
    text += fmt::format("Your \"{}\" {}. ", problem.pointer.substr(1), problem.found);
  for (const char* key : {"settings_warning", "ttl_warning", "takes_warning", "pause_warning"})
    if (const auto remark = system.remarks.find(key); remark != system.remarks.end()) text += remark->second + ' ';
  if (!text.empty()) text.pop_back();
  return text;
}

std::string tail_words(const JobSystem& system, const Findings& found) {
  const Cause cause = main_cause(found);
  const bool is_job = cause == Cause::overrun && can_overrun(found.option);
  if (found.doubled.value <= 0 || (!is_job && cause != Cause::pause)) return "";
  const std::optional<Percentile> last = last_given(is_job ? system.takes : system.pause);
  const Duration needed = is_job ? found.option.ttl : found.shortest_pause;
  if (!system.is_given(is_job ? "takes" : "pause") || !last || needed <= last->value) return "";
  return fmt::format(
      "That is extrapolated: you described no {} longer than {} ({}). If there is a limit, add \"max\" to --{}.",
      is_job ? "job" : "pause", about(last->value), name_of_percentile(last->percent), is_job ? "takes" : "pause");
}

std::string pooler_words(const JobSystem& system, const Changes& changes) {
  if (system.pooled)
    return terms_of(changes.present->option).belongs_to_session
               ? "A direct connection also removes the pooler's duplicates, which count as overruns."
               : "";
  for (const Findings* found : {changes.advised, changes.present})
    if (terms_of(found->option).belongs_to_session && !is_on_sql_server(found->option))
      return fmt::format(
          "{} needs a session of its own: behind a transaction pooler such as PgBouncer it excludes nobody (--pooled).",
          title_of(found->option));
  return "";
}

std::string pause_count_words(const JobSystem& system, const Option& option) {
  const auto count = [&](Duration length) { return ratio(a_month, system.pauses) * share_over(system.pause, length); };
  // A length that a month's monitoring can confirm.
  Duration length = rounded_down(lease_scale(option) / 2);
  for (const Duration shorter : std::to_array<Duration>({1min, 30s, 15s, 5s, 1s}))
    if (shorter < length && count(length) < 1) length = shorter;
  return fmt::format("{} over {} a month per process", count_words(count(length)), about(length));
}

}  // namespace lockstep::choose
