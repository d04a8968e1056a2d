#include "lab/report/programs.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "lab/input/units.hpp"
#include "lab/scenario/format/vocabulary.hpp"

namespace lockstep {
namespace {

std::string length_text(const Distribution& length) {
  return length.is_constant() ? words_of(length) : "(" + words_of(length) + ")";
}

std::string step_options(const Step& step) {
  std::vector<std::string> options;
  if (step.shared) options.emplace_back("shared");
  if (step.within) options.push_back("within " + format_duration(*step.within));
  if ((step.kind == StepKind::acquire && step.if_refused != IfRefused::stop) ||
      (step.kind == StepKind::take && step.if_refused != IfRefused::go_on))
    options.push_back(fmt::format("if_refused {}", if_refused_words()[static_cast<std::size_t>(step.if_refused)].name));
  if (step.value) options.push_back(fmt::format("value {}", *step.value));
  if (step.if_version) options.emplace_back("if_version");
  if (step.atomic) options.emplace_back("atomic");
  if (step.overwrite) options.emplace_back("overwrite");
  if (step.always) options.emplace_back("always");
  return options.empty() ? "" : fmt::format(" ({})", fmt::join(options, ", "));
}

std::string program_text(const std::vector<Step>& steps) {
  std::string text;
  for (const Step& step : steps) {
    const auto words = step_words();
    const auto word =
        std::find_if(words.begin(), words.end(), [&step](const StepWord& one) { return one.kind == step.kind; });
    text += fmt::format("{}{} ", text.empty() ? "" : ", ", word->name);
    if (step.kind == StepKind::loop)
      text += fmt::format("{}[{}]", step.times ? fmt::format("{}x ", *step.times) : "", program_text(step.body));
    else
      text += step.name.empty() ? length_text(step.duration) : step.name + step_options(step);
  }
  return text;
}

}  // namespace

std::vector<SettingLine> programs_of(const Scenario& scenario) {
  constexpr std::size_t lines_max = 12;
  const std::vector<ClientSpec>& clients = scenario.clients;
  const std::size_t count = scenario.jobs ? scenario.jobs->first_worker : clients.size();
  const auto names = [&clients](std::size_t first, std::size_t end) {
    return end == first + 1 ? clients[first].name
                            : clients[first].name + (end == first + 2 ? ", " : " to ") + clients[end - 1].name;
  };
  std::vector<SettingLine> lines;
  for (std::size_t first = 0, end = 0; first < count; first = end) {
    if (lines.size() == lines_max) {
      lines.push_back({"...", fmt::format("and {} more", count - first)});
      break;
    }
    const ClientSpec& client = clients[first];
    while (end < count && clients[end].does == client.does && clients[end].starts == client.starts) ++end;
    std::string starts = client.starts == Distribution() ? "" : "from " + length_text(client.starts) + ": ";
    for (const ArrivalsSpec& arrivals : scenario.arrivals)
      if (arrivals.first == first) starts = "one every " + length_text(arrivals.between) + ": ";
    lines.push_back({names(first, end), starts + program_text(client.does)});
  }
  if (scenario.jobs && count < clients.size())
    lines.push_back({names(count, clients.size()),
                     "for each job: acquire, work " + length_text(scenario.jobs->takes) + ", release"});
  return lines;
}

}  // namespace lockstep
