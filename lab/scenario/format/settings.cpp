#include "lab/scenario/format/settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "algorithms/registry.hpp"
#include "sim/services/list/services.hpp"
#include "sim/services/list/words.hpp"
#include "lab/scenario/format/client_defaults.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "lab/scenario/format/write.hpp"

namespace lockstep {
namespace {

/// Processes of which `words` are the same share one line: "n1, n2, n3: exact clocks, service time 5us".
template <class Process, class Words>
std::string grouped(const std::vector<Process>& processes, Words words) {
  std::vector<std::pair<std::string, std::vector<std::string>>> groups;
  std::map<std::string, std::size_t> places;
  for (const Process& process : processes) {
    const std::string said = words(process);
    if (said.empty()) continue;
    const auto [place, is_new] = places.try_emplace(said, groups.size());
    if (is_new) groups.push_back({said, {}});
    groups[place->second].second.push_back(process.name);
  }
  std::string text;
  for (const auto& group : groups) text += (text.empty() ? "" : "; ") + listed(group.second) + ": " + group.first;
  return text;
}

template <class Process>
std::string grouped(const std::vector<Process>& processes, const ObjectSettings& settings) {
  return grouped(processes, [&settings](const Process& process) { return told(settings, &process); });
}

std::string words_of_algorithm(const Scenario& scenario) {
  const LockOptions& options = scenario.algorithm;
  const Algorithm* algorithm = find_algorithm(options.name);
  std::string text = options.name;
  if (algorithm != nullptr) text += ": " + told(algorithm->settings, &options);
  if (!(scenario.access == Values())) text += ", place " + told(*scenario.access.settings(), scenario.access.object());
  return text;
}

/// "set-blind-del, ttl 5s": only what differs from the scenario's.
std::string words_of_difference(const LockOptions& common, const LockOptions& own) {
  std::vector<std::string> differences;
  if (own.name != common.name) differences.push_back(own.name);
  const ObjectSettings& settings = find_algorithm(own.name)->settings;
  for (const Setting& row : settings.rows) {
    const void* value = value_in(row, &own);
    if (same(row, value, value_in(row, &common))) continue;
    differences.push_back(row.type == ValueType::own ? told(*own.own.settings(), own.own.object())
                                                     : std::string(row.name) + ' ' + value_text(row, value));
  }
  return differences.empty() ? "no difference" : listed(differences, differences.size());
}

std::string words_of(const SiteSpec& site) {
  return fmt::format("{} ({}): one_way_delay {}", site.name, listed(site.hosts), words_of(site.one_way_delay));
}

std::string words_of(const LinkSpec& link) {
  std::string text = link.a + (link.one_way ? " -> " : " - ") + link.b + ":";
  if (link.one_way_delay) text += " one_way_delay " + words_of(*link.one_way_delay);
  if (link.loss) text += fmt::format(" loss {}", *link.loss);
  if (link.duplication) text += fmt::format(" duplication {}", *link.duplication);
  return text;
}

std::string words_of(const TriggerSpec& trigger) {
  std::string text = "when";
  if (!trigger.process.empty()) text.append(" ").append(trigger.process);
  std::string_view event = trigger.fact == FactKind::write_started ? "is about to write" : name_of(trigger.fact);
  for (const TriggerWord& word : trigger_words())
    if (word.fact == trigger.fact && !trigger.process.empty()) event = word.name;
  text.append(" ").append(event);
  if (trigger.operation != no_operation) text += " " + std::string(name_of(trigger.operation));
  if (!trigger.command.empty()) text += " " + trigger.command;
  if (!trigger.peer.empty()) text += " with " + trigger.peer;
  if (!trigger.resource.empty()) text += " " + trigger.resource;
  return trigger.nth == 1 ? text : fmt::format("{} (occurrence {})", text, trigger.nth);
}

std::string words_of_targets(const FaultSpec& fault) {
  if (!fault.lock.empty()) return fault.lock + (own_fault(fault.kind)->on.empty() ? " to " : " on ") + listed(fault.processes);
  if (fault.aim != FaultAim::none) {
    const std::string role = (fault.aim == FaultAim::follower ? "a " : "the ") + std::string(fault_aim_names[static_cast<std::size_t>(fault.aim)]);
    return fault.groups.size() < 2 ? role : role + (fault.one_way ? " -> " : " | ") + listed(fault.groups[1]);
  }
  if (fault.groups.empty()) return listed(fault.processes);
  std::string text;
  for (const std::vector<std::string>& group : fault.groups)
    text += (text.empty() ? "" : fault.one_way ? " -> " : " | ") + listed(group);
  return text;
}

/// "at 3s: pause alice, for 15s".
std::string words_of_time(const FaultSpec& fault) {
  std::string text;
  if (fault.at) text = "at " + words_of(*fault.at);
  if (fault.when) text = words_of(*fault.when);
  const bool at_once = fault.after.is_constant() && fault.after.base() == Duration(0);
  if (fault.when && !at_once) text += ", " + words_of(fault.after) + " later";
  if (fault.every) text = "every " + words_of(*fault.every);
  if (fault.rate) text = format_rate(*fault.rate) + (fault.has_rate_per_process() && fault.processes.size() > 1 ? " each" : "");
  if (fault.probability < 1) text += fmt::format(" (with probability {})", fault.probability);
  return text;
}

std::string words_of_action(const FaultSpec& fault) {
  std::string_view kind;
  for (const FaultWord& word : fault_words())
    if (word.kind == fault.kind && (kind.empty() || word.name == "pause")) kind = word.name;
  std::string text = fmt::format("{} {}", kind, words_of_targets(fault));

  switch (fault.kind) {
    case FaultKind::slow:
    case FaultKind::slow_link:
    case FaultKind::slow_server:
      text += fmt::format(", factor {}", fault.factor);
      break;
    case FaultKind::loss:
      text += fmt::format(", probability {}", fault.loss);
      break;
    case FaultKind::step_clock:
      text += " by " + format_duration(fault.by);
      break;
    case FaultKind::slew_clock:
      text += fmt::format(" by {}, {} ppm", format_duration(fault.by), fault.ppm);
      break;
    case FaultKind::drift:
      text += fmt::format(" to {} ppm", fault.ppm);
      break;
    case FaultKind::crash:
    case FaultKind::restart:
      if (fault.data_kept) text += *fault.data_kept ? ", data kept" : ", data lost";
      break;
    case FaultKind::stop:
    case FaultKind::suspend:
    case FaultKind::partition:
    case FaultKind::stall:
    case FaultKind::power_loss:
    case FaultKind::shutdown:
    case FaultKind::slow_command:
    case FaultKind::cancel:
      break;
  }
  if (fault.own.object() != nullptr) text += ", " + told(*fault.own.settings(), fault.own.object());
  if (fault.kind == FaultKind::drift && fault.wall != fault.monotonic)
    text += fault.wall ? ", wall clock" : ", monotonic clock";
  if (fault.halts_wall_clock) text += ", both clocks";
  if (fault.lasts) text += ", for " + words_of(*fault.lasts);
  return text;
}

std::string words_of(const FaultSpec& fault) { return words_of_time(fault) + ": " + words_of_action(fault); }

std::string words_of_data_on_node(const StoreSpec& store) {
  std::string text = "on node " + store.name + ": ";
  const std::size_t head = text.size();
  for (const auto& [name, value] : store.registers)
    text += fmt::format("{}{} = {}", text.size() == head ? "" : ", ", name, value);
  return text;
}

/// "median 50ms, p99.9 5s", as it would be written in a file.
std::string members_of(const Json& object) {
  std::string text;
  for (const auto& [key, value] : object.get_ref<const Json::object_t&>())
    text += (text.empty() ? "" : ", ") + key + ' ' + (value.is_string() ? value.get<std::string>() : value.dump());
  return text;
}

}  // namespace

std::string words_of(const Distribution& d) {
  const auto at = [&](double u) {
    // A percentile that was given comes back from the formula with an error in the last digits.
    const std::int64_t ns = d.quantile(u).count();
    std::int64_t unit = 1;
    while (ns / unit >= 1'000'000) unit *= 10;
    return format_duration(Duration((ns + unit / 2) / unit * unit));
  };
  const std::string least = d.smallest() > Duration(0) ? ", at least " + format_duration(d.smallest()) : "";
  switch (d.kind()) {
    case Distribution::Family::constant:
      return format_duration(d.base());
    case Distribution::Family::uniform:
      return "uniform " + format_duration(d.base()) + " to " +
             format_duration(d.base() + Duration(static_cast<std::int64_t>(d.width()) - 1));
    case Distribution::Family::normal:
      return fmt::format("normal, mean {}, standard deviation {}{}", format_duration(d.base()),
                         format_duration(Duration(static_cast<std::int64_t>(d.scale_ns()))), least);
    case Distribution::Family::lognormal:
      return members_of(to_json(d).at("lognormal"));
    case Distribution::Family::percentiles:
      return members_of(to_json(d));
    case Distribution::Family::exponential:
      return "exponential, mean " + format_duration(d.expected()) + least;
    case Distribution::Family::pareto:
      return fmt::format("pareto, at least {}, alpha {}", format_duration(d.base()), d.scale_ns());
    case Distribution::Family::empirical:
      return "measured, median " + at(0.5) + ", p99 " + at(0.99);
  }
  return "";
}

std::string describe_lock_loss(const Scenario& scenario) {
  const auto reaction = [&scenario](const ClientSpec& client) { return describe_loss_reaction(scenario, client); };
  if (scenario.clients.empty()) return "no clients";
  const std::string first = reaction(scenario.clients.front());
  const bool all_alike = std::all_of(scenario.clients.begin(), scenario.clients.end(),
                                     [&](const ClientSpec& client) { return reaction(client) == first; });
  return all_alike ? "the holder " + first : grouped(scenario.clients, reaction);
}

std::vector<SettingLine> settings_of(const Scenario& scenario) {
  std::vector<SettingLine> settings;
  settings.push_back({"seed", fmt::format("{}", scenario.seed)});
  settings.push_back({"duration", format_duration(scenario.duration)});
  settings.push_back({"ties", scenario.shuffle_ties ? "shuffled" : "in order of creation"});
  settings.push_back({"algorithm", words_of_algorithm(scenario)});
  const std::string different = grouped(scenario.clients, [&scenario](const ClientSpec& client) {
    return client.algorithm ? words_of_difference(scenario.algorithm, *client.algorithm) : "";
  });
  if (!different.empty()) settings.push_back({"but", different});
  for (const ReplacedOption& option : replaced_options(scenario))
    settings.push_back({"in force", fmt::format("{} {} instead of {}", option.name, format_duration(option.in_force),
                                                format_duration(option.asked))});
  settings.push_back({"nodes", grouped(scenario.nodes, node_settings)});
  if (const Values& whole = scenario.whole; whole.object() != nullptr)
    for (const Setting& row : whole.settings()->rows)
      if (const void* value = value_in(row, whole.object()))
        settings.push_back({std::string(row.name), value_text(row, value)});
  settings.push_back({"network", told(network_settings, &scenario.network)});
  for (const SiteSpec& site : scenario.network.sites) settings.push_back({"site", words_of(site)});
  for (const BetweenSitesSpec& sites : scenario.network.between_sites)
    settings.push_back({"sites", sites.a + " - " + sites.b + ": one_way_delay " + words_of(sites.one_way_delay)});
  for (const LinkSpec& link : scenario.network.links) settings.push_back({"link", words_of(link)});

  for (const StoreSpec& store : scenario.stores)
    settings.push_back({"store", scenario.is_node(store) ? words_of_data_on_node(store) : told(store_settings, &store)});
  const auto workers = scenario.jobs ? scenario.clients.begin() + static_cast<std::ptrdiff_t>(scenario.jobs->first_worker)
                                     : scenario.clients.end();
  if (workers != scenario.clients.begin())
    settings.push_back({"clients", grouped(std::vector<ClientSpec>(scenario.clients.begin(), workers), client_settings)});
  if (scenario.jobs) settings.push_back({"jobs", told(jobs_settings, &*scenario.jobs)});
  settings.push_back({"lock loss", describe_lock_loss(scenario)});
  if (scenario.faults.empty()) settings.push_back({"faults", "none"});
  for (const FaultSpec& fault : scenario.faults) settings.push_back({"fault", words_of(fault)});
  settings.push_back({"bounds", told(bounds_settings, &scenario.bounds)});
  if (!scenario.choices.empty()) settings.push_back({"choices", fmt::format("{} recorded", scenario.choices.size())});
  return settings;
}

std::string fault_action_text(const FaultSpec& fault) { return words_of_action(fault); }

std::vector<std::string> fault_texts(const Scenario& scenario) {
  std::vector<std::string> texts;
  for (const FaultSpec& fault : scenario.faults) texts.push_back(words_of(fault));
  return texts;
}

}  // namespace lockstep
