#include "lab/sweep/engine/assumptions.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "algorithms/registry.hpp"
#include "sim/check/words.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/step_search.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/workload.hpp"
#include "lab/report/plain_numbers.hpp"

namespace lockstep {
namespace {

std::string words_of_lock(const Scenario& scenario) {
  const LockOptions& options = scenario.algorithm;
  const Algorithm* algorithm = find_algorithm(options.name);
  if (algorithm == nullptr) return options.name;
  std::string text = fmt::format("{} ({})", options.name, algorithm->summary);
  if (algorithm->uses("ttl")) text += "; TTL " + words_of(options.ttl);
  if (options.extension) {
    text += ", renewed every " + words_of(options.extension->every);
  } else if (algorithm->uses("extension")) {
    text += ", never renewed";
  }
  if (algorithm->has_tokens || options.fencing) text += "; fencing tokens";
  return text;
}

std::string words_of_servers(const Scenario& scenario) {
  const Algorithm* algorithm = find_algorithm(scenario.algorithm.name);
  std::string text = fmt::format("{}{} server{}; one-way latency ", scenario.nodes.size(),
                                 algorithm == nullptr ? "" : " " + std::string(algorithm->service),
                                 scenario.nodes.size() == 1 ? "" : "s");
  text += usual_words(scenario.network.one_way_delay);
  if (scenario.network.loss > 0) text += fmt::format(", packet loss {}", percent(scenario.network.loss));
  for (const StoreSpec& store : scenario.stores)
    text += scenario.is_node(store) ? "; the data is on " + store.name + " itself"
                                    : fmt::format("; the store {} {} fencing tokens", store.name,
                                                  store.checks_fencing_token ? "checks" : "does not check");
  return text;
}

std::string words_of_steps(const std::vector<Step>& steps) {
  std::string text;
  for (const Step& step : steps) {
    std::string_view kind;
    for (const StepWord& word : step_words())
      if (word.kind == step.kind && kind.empty()) kind = word.name;
    if (!text.empty()) text += ", ";
    if (step.kind == StepKind::loop) {
      text += (step.times ? fmt::format("loop x{}", *step.times) : "loop") + " (" + words_of_steps(step.body) + ")";
      continue;
    }
    text += kind;
    if (step.one_of.count > 0) text += ' ' + words_of_choice(step.one_of) + ':';
    if (!step.name.empty()) text += " " + step.name;
    if (step.kind == StepKind::work || step.kind == StepKind::sleep) text += " " + usual_words(step.duration);
  }
  return text;
}

/// "worker (3): again and again ..; alice: ..".
std::string words_of_clients(const Scenario& scenario) {
  constexpr std::size_t groups_max = 4;
  std::string text;
  std::size_t groups = 0;
  const std::size_t count = scenario.jobs ? scenario.jobs->first_worker : scenario.clients.size();
  for (std::size_t i = 0, next = 0; i < count; i = next) {
    const ClientSpec& first = scenario.clients[i];
    const auto is_alike = [&first](const ClientSpec& other) {
      return population_of(other.name) == population_of(first.name) && other.does == first.does;
    };
    for (next = i + 1; next < count && is_alike(scenario.clients[next]);) ++next;
    if (++groups > groups_max) return text + fmt::format("; and {} more", count - i);
    std::string who = next - i > 1 ? fmt::format("{} {}s", next - i, population_of(first.name)) : first.name;
    if (const ArrivalsSpec* arrivals = arrivals_of(scenario, i))
      who = fmt::format("{}{} ({})", arrivals->is_endless ? "up to " : "", who, words_of_arrivals(*arrivals));
    text += (text.empty() ? "" : "; ") + who + ": " + words_of_steps(first.does);
  }
  return text;
}

/// "20 a minute, on average; each takes 2 s to 40 s; a lock for each".
std::string words_of_jobs(const JobsSpec& jobs) {
  std::string text = fmt::format("one every {}{}; duration {}; ", words_of(jobs.interval()),
                                 jobs.between ? " on average" : ", by each worker's own clock", usual_words(jobs.takes));
  text += jobs.lock == JobLock::all ? "one shared lock" : "one lock per job";
  text += jobs.if_refused == JobRefused::skip ? "; a worker skips a locked job" : "; a worker waits for the lock";
  if (jobs.polls) text += fmt::format("; another worker retries unfinished jobs every {}", words_of(*jobs.polls));
  return text;
}

}  // namespace

std::string usual_words(const Distribution& d) {
  if (d.is_constant()) return words_of(d.base());
  if (d.kind() == Distribution::Family::uniform)
    return words_of(d.smallest()) + " to " + words_of(d.base() + Duration(static_cast<std::int64_t>(d.width()) - 1));
  if (d.kind() == Distribution::Family::exponential) return words_of(d.expected()) + " on average";
  return fmt::format("p50 {} / p99 {}", words_of(d.quantile(0.5)), words_of(d.quantile(0.99)));
}

std::string words_of_arrivals(const ArrivalsSpec& arrivals) {
  const Distribution& between = arrivals.between;
  if (between == Distribution::exponential(between.expected()))
    return "Poisson arrivals at " + short_number(1e9 / static_cast<double>(between.expected().count())) + "/s";
  return "an arrival every " + usual_words(between);
}

std::string words_of_choice(const LockChoice& choice) {
  return fmt::format("one of {} locks ({})", grouped(choice.count), choice.zipf == 0 ? "uniform" : fmt::format("Zipf {}", choice.zipf));
}

std::vector<SettingLine> assumptions_of(const Scenario& scenario) {
  std::vector<SettingLine> lines = {{"lock", words_of_lock(scenario)},
                                    {"servers", words_of_servers(scenario)}};
  if (scenario.jobs) lines.push_back({"jobs", words_of_jobs(*scenario.jobs)});
  if (const std::string clients = words_of_clients(scenario); !clients.empty()) lines.push_back({"clients", clients});
  lines.push_back({"on loss", describe_lock_loss(scenario)});
  for (const SettingLine& setting : settings_of(scenario))
    if (setting.name == "fault" || setting.name == "faults") lines.push_back({"fault", setting.text});
  return lines;
}

Duration length_of_run(const Scenario& scenario, std::optional<Duration> until) {
  return std::min(scenario.duration, until.value_or(scenario.duration));
}

bool is_steady(const Scenario& scenario) {
  // The workers of jobs go on as long as there are jobs.
  const auto others = static_cast<std::ptrdiff_t>(scenario.jobs ? scenario.jobs->first_worker : scenario.clients.size());
  const auto goes_on = [&scenario](const ClientSpec& client) {
    const ArrivalsSpec* arrivals = arrivals_of(scenario, static_cast<std::size_t>(&client - scenario.clients.data()));
    return is_endless(client.does) || (arrivals != nullptr && arrivals->is_endless);
  };
  return std::all_of(scenario.clients.begin(), scenario.clients.begin() + others, goes_on) &&
         std::none_of(scenario.faults.begin(), scenario.faults.end(),
                      [](const FaultSpec& fault) { return fault.at || fault.when; });
}

}  // namespace lockstep
