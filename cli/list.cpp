// `lockstep list`: what there is, with one line each.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <memory>
#include <ostream>

#include "algorithms/registry.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/scenario_files.hpp"
#include "lab/report/table.hpp"
#include "lab/scenario/format/client_defaults.hpp"
#include "lab/input/json_text.hpp"
#include "lab/scenario/format/lessons.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/scenario/format/vocabulary.hpp"

namespace lockstep {
namespace {

constexpr const char* list_examples =
    "Examples:\n"
    "  lockstep list                     everything\n"
    "  lockstep list algorithms          the locks, with versions and loss signals\n"
    "  lockstep list algorithms --json   also the options of each lock\n"
    "  lockstep list scenarios           the scenarios by topic, in learning order\n"
    "  lockstep list scenarios --json    the same for scripts";

/// One thing there is. `more` are further fields for --json.
struct Entry {
  std::string name;
  std::string text;
  std::string topic;  ///< a heading for it and those that follow with the same; empty: none
  Json more = Json::object();
  std::string detail;  ///< a second line
};

std::vector<Entry> list_algorithms(const CommandContext&) {
  std::vector<Entry> entries;
  for (const Algorithm& algorithm : algorithms()) {
    Entry entry{.name = std::string(algorithm.name), .text = std::string(algorithm.summary)};
    entry.more["source"] = algorithm.source;
    entry.more["options"] = Json::array();
    for (const std::string_view option : algorithm.options) entry.more["options"].push_back(option);
    constexpr const char* deaths[] = {"unnoticed", "fails", "resends", "by_lock", "fails"};
    entry.more["version"] = algorithm.version.empty() ? Json() : Json(algorithm.version);
    entry.more["confirmed_with"] = algorithm.confirmed_with.empty() ? Json() : Json(algorithm.confirmed_with);
    entry.more["loss_signal"] = name_of(algorithm.loss_signal);
    entry.more["reentrant"] = algorithm.is_reentrant;
    entry.more["if_server_dies"] = deaths[static_cast<std::size_t>(algorithm.if_server_dies)];
    entry.more["after_timeout"] = algorithm.keeps_connection_for > Duration(0) ? "keep_connection" : "reconnect";
    entry.detail = (algorithm.version.empty() ? "a recipe" : "models " + std::string(algorithm.version)) +
                   (algorithm.confirmed_with.empty() ? "" : "; confirmed with " + std::string(algorithm.confirmed_with)) +
                   "; loss signal: " + describe_loss_signal(algorithm);
    entries.push_back(std::move(entry));
  }
  return entries;
}

std::vector<Entry> list_faults(const CommandContext&) {
  std::vector<Entry> entries;
  for (const FaultWord& word : fault_words()) entries.push_back({std::string(word.name), std::string(word.text)});
  return entries;
}

std::vector<Entry> list_distributions(const CommandContext&) {
  std::vector<Entry> entries = {{std::string(percentiles_word().name), std::string(percentiles_word().text)}};
  for (const Word& word : distribution_words()) entries.push_back({std::string(word.name), std::string(word.text)});
  return entries;
}

/// In the order in which one learns.
std::vector<Entry> list_scenarios(const CommandContext& context) {
  std::vector<Entry> entries;
  const std::string catalogue = catalogue_folder(context.program_folder);
  const std::vector<Topic> topics = topics_of(catalogue);
  if (topics.empty()) context.console.err << "lockstep list: there are no scenario files in " << quote_path(catalogue) << "\n";
  for (const Topic& topic : topics) {
    for (const std::string& file : topic.files) {
      const ReadResult result = read_scenario_file(file);
      Entry entry;
      entry.topic = topic.title;
      entry.more["topic"] = topic.title;
      entry.more["file"] = file;
      if (result.scenario) {
        entry.name = result.scenario->name;
        entry.text = result.scenario->title;
        entry.more["question"] = result.scenario->question;
      } else {
        entry.name = file;
        entry.text = "(has problems; see: lockstep check)";
      }
      entries.push_back(std::move(entry));
    }
  }
  return entries;
}

std::vector<Entry> list_checks(const CommandContext&) {
  std::vector<Entry> entries;
  for (const std::size_t i : check_numbers()) {
    const Check check = static_cast<Check>(i);
    entries.push_back({std::string(name_of(check)), std::string(explain(check))});
    std::string spelled = entries.back().name;
    std::replace(spelled.begin(), spelled.end(), '_', ' ');
    if (spelled != title_of(check)) entries.back() = {entries.back().name, fmt::format("{}; printed as \"{}\"", explain(check), title_of(check))};
  }
  return entries;
}

std::vector<Entry> list_metrics(const CommandContext&) {
  std::vector<Entry> entries;
  for (const MetricWord& word : metric_words()) entries.push_back({std::string(word.pattern), std::string(word.text)});
  return entries;
}

struct List {
  std::string_view name;  ///< as the user types it
  std::string_view one;   ///< one of them, for --json
  std::vector<Entry> (*list)(const CommandContext&);
};

constexpr std::array<List, 6> lists = {{{"algorithms", "algorithm", list_algorithms},
                                          {"faults", "fault", list_faults},
                                          {"distributions", "distribution", list_distributions},
                                          {"scenarios", "scenario", list_scenarios},
                                          {"checks", "check", list_checks},
                                          {"metrics", "metric", list_metrics}}};

std::vector<std::string> list_names() {
  std::vector<std::string> names;
  for (const List& list : lists) names.emplace_back(list.name);
  return names;
}

void print_json(const List& list, const std::vector<Entry>& entries, std::ostream& out) {
  for (const Entry& entry : entries) {
    Json line = {{"kind", list.one}, {"name", entry.name}, {"text", entry.text}};
    line.update(entry.more);
    out << compact_text(line) << "\n";
  }
}

void print_text(const std::vector<Entry>& entries, const Console& console, std::size_t indent) {
  std::size_t width = 0;
  const std::string* topic = nullptr;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (topic == nullptr || entries[i].topic != *topic) {
      topic = &entries[i].topic;
      width = 0;
      for (std::size_t j = i; j < entries.size() && entries[j].topic == *topic; ++j)
        width = std::max(width, columns_of(plain(entries[j].name)));
      if (!topic->empty())
        console.out << (i == 0 ? "" : "\n") << std::string(indent, ' ') << styled(console, Style::strong, plain(*topic))
                    << "\n";
    }
    const std::size_t margin = indent + (topic->empty() ? 0 : 2);
    const std::size_t taken = margin + width + 2;
    std::string text = plain(entries[i].text);
    if (console.width && *console.width > taken + 10) text = shortened(text, *console.width - taken);
    console.out << std::string(margin, ' ') << joined({padded(plain(entries[i].name), width), text}) << "\n";
    if (entries[i].detail.empty()) continue;
    const bool is_narrow = console.width && *console.width > taken + 10;
    console.out << std::string(taken, ' ')
                << (is_narrow ? shortened(entries[i].detail, *console.width - taken) : entries[i].detail) << "\n";
  }
}

int list_command(const std::string& wanted, bool json, const CommandContext& context) {
  const Console& console = context.console;
  bool known = wanted.empty();
  bool first = true;
  for (const List& list : lists) {
    if (!wanted.empty() && list.name != wanted) continue;
    known = true;
    const std::vector<Entry> entries = list.list(context);
    if (json) {
      print_json(list, entries, console.out);
    } else if (wanted.empty()) {
      console.out << (first ? "" : "\n") << styled(console, Style::strong, list.name) << "\n";
      print_text(entries, console, 2);
    } else {
      print_text(entries, console, 0);
    }
    first = false;
  }
  if (known) return as_expected;
  console.err << "lockstep list: " << quote(wanted) << " is not a list";
  const std::optional<std::string> meant = suggest(wanted, list_names());
  console.err << (meant ? "; did you mean \"" + *meant + "\"?" : "; expected one of: " + list_of(list_names())) << "\n";
  return bad_input;
}

}  // namespace

Action add_list(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("list", "List algorithms, faults, distributions, scenarios, checks and metrics");
  command->footer(list_examples);
  struct Options {
    std::string topic;
    bool json = false;
  };
  auto options = std::make_shared<Options>();
  command->add_option("WHAT", options->topic, "What to list (default: all)")
      ->type_name("algorithms|faults|distributions|scenarios|checks|metrics");
  command->add_flag("--json", options->json, "One JSON object per line");
  return [options, context] { return list_command(options->topic, options->json, context); };
}

}  // namespace lockstep
