#include "extras/choose/form/form_answer.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "extras/choose/advice_tables.hpp"
#include "extras/choose/diagnosis/diagnosis.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/search.hpp"
#include "extras/choose/sensitivity.hpp"
#include "extras/choose/tradeoff_plot.hpp"
#include "extras/choose/trial.hpp"
#include "extras/choose/unused_options.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/link/link.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/run.hpp"
#include "lab/scenario/variation.hpp"
#include "lab/search/explore/race.hpp"

namespace lockstep::choose {
namespace {

constexpr std::array<std::string_view, cause_names.size()> cause_titles = {
    "The job outlasts the TTL",  "A worker pauses",          "A lock server crashes",
    "The holder is partitioned", "A host's clock is behind", "A refused host waits"};

std::vector<FieldProblem> problems_of(ReadSystem read) {
  for (const Problem& unused : read.system.unused)
    if (must_refuse(read.system, unused)) read.problems.push_back(unused);
  std::vector<FieldProblem> problems;
  for (const Problem& problem : read.problems) {
    const std::string& at = problem.pointer;
    problems.push_back({at.starts_with('/') ? at.substr(1, at.find('/', 1) - 1) : "", message_of(problem)});
  }
  return problems;
}

std::string command_of(const Form& form) {
  std::string command = program_name() + " choose";
  for (const auto& [key, text] : form.values) {
    std::string flag = key;
    std::replace(flag.begin(), flag.end(), '_', '-');
    command += fmt::format(" --{} {}", flag, shell_word(text));
  }
  return command;
}

/// The view of a duplicate: from the first grant to the end of the first two critical sections.
Json view_of(Scenario scenario) {
  const Run whole = run(scenario);
  // The viewer would name a fault that never fires.
  Scenario shorter = scenario;
  for (std::size_t i = whole.fault_begins.size(); i-- > 0 && i < shorter.faults.size();)
    if (whole.fault_begins[i] == TrueTime::max())
      shorter.faults.erase(shorter.faults.begin() + static_cast<std::ptrdiff_t>(i));
  if (run(shorter).trace.digest() == whole.trace.digest()) scenario = std::move(shorter);
  Json view = {{"lockstep_view", 1}, {"scenario", to_json(scenario)}};
  const std::span<const Holding> holds = whole.history.beliefs();
  if (holds.size() < 2) return view;
  const TrueTime begin = holds[0].begin;
  const TrueTime end = std::max(holds[0].end, holds[1].end);
  const auto margin = static_cast<double>((end - begin).count()) / 8;
  view["place"] = {{"cursor", holds[1].begin.ns()},
                   {"begin", std::max(static_cast<double>(begin.ns()) - margin, -margin / 4)},
                   {"end", static_cast<double>(end.ns()) + margin}};
  return view;
}

void add_examples(FormAnswer& answer, const Findings& found) {
  const Option& option = found.option;
  std::string lock = lock_label(option);
  if (has_ttl(option)) lock += ", TTL " + setting_words(option.ttl);
  if (option.renew) lock += ", renewed every " + setting_words(*option.renew);
  for (std::size_t i = 0; i < cause_names.size(); ++i) {
    const std::optional<Example>& example = found.example_by_cause.at(i);
    if (!example) continue;
    Scenario scenario = story_of_job(answer.system, option, *example, false);
    const bool is_pooled = answer.system.pooled && terms_of(option).belongs_to_session;
    const std::string_view cause = is_pooled ? "The pooler gives two workers one session" : cause_titles.at(i);
    const bool repeats_tick = repeats_a_tick(example->incident);
    scenario.title =
        repeats_tick ? fmt::format("{}, and runs the tick again after the release: no check sees this duplicate", cause)
                     : fmt::format("{}: one job of your system. The editor varies this job alone", cause);
    answer.causes.push_back(
        {fmt::format("{}: {}", option.is_present && !answer.system.has_guessed_ttl ? "Today" : "As advised", lock),
         fmt::format("{}: {} a month", cause, count_words(found.by_cause.at(i))),
         encode_link(view_of(std::move(scenario))).fragment.value_or("")});
  }
}

/// A job that runs twice; where none did, the recovery from a crash, which the plot shows too.
void add_point_links(FormAnswer& answer) {
  const TradeoffPlot plot = tradeoff_plot(answer.system, answer.advice);
  for (std::size_t i = 0; i < plot.points.size(); ++i) {
    const Findings& found = *plot.points[i];
    const std::string& tooltip = plot.figure.charts.front().cells[i].tooltip;
    Scenario scenario =
        story_of_job(answer.system, found.option, found.example.value_or(Example{Incident::worker_crash}), false);
    scenario.title =
        fmt::format("{}: {}", tooltip.substr(0, tooltip.rfind(':')),
                    found.example ? "a job runs twice" : "no job ran twice in the trials. Here the holder crashes");
    try {
      answer.point_links[tooltip] = encode_link(view_of(std::move(scenario))).fragment.value_or("");
    } catch (const TooMuchWork&) {
      answer.point_links[tooltip] = "";
    }
  }
}

}  // namespace

std::optional<FormAnswer> answer_form(Form form, TrialOptions options) {
  for (const auto& [key, file] : form.measured)
    for (const char* detail : {"_column", "_unit", "_decimal"})
      if (form.values.contains(key + detail))
        return FormAnswer{.problems = {{key + detail, "has no effect: the link has the durations, not their file"}}};
  const Json values = form.values;
  const ReadSystem read = read_system_with(values, "", form.measured);
  FormAnswer answer{.problems = problems_of(read), .system = read.system};
  if (!answer.problems.empty()) return answer;
  options.find_race = explore::first_race;
  try {
    Tried tried = search(answer.system, options);
    if (tried.is_interrupted) return std::nullopt;
    answer.advice = advise_on(answer.system, std::move(tried));
    add_causes(answer.system, options, answer.advice);
    add_sensitivity(answer.system, options, answer.advice);
    if (options.is_interrupted()) return std::nullopt;
  } catch (const UnsupportedOption& refused) {
    return FormAnswer{.problems = {{"lock", refused.what()}}};
  } catch (const TooMuchWork&) {
    return FormAnswer{
        .problems = {{"",
                      "One job of this system needs more than 5 million simulated events: shorten the job "
                      "or the TTL, or make renewals, retries or pauses less frequent."}}};
  }
  answer.assumptions = assumptions_of(values, answer.system);
  answer.command = command_of(form);
  const std::vector<Findings>& findings = answer.advice.findings;
  if (answer.system.symptom == Symptom::none) {
    for (const Findings& found : findings)
      if (found.option.is_present && (!answer.system.has_guessed_ttl || &found == &findings.front()))
        add_examples(answer, found);
    if (!findings.front().option.is_present) add_examples(answer, findings.front());
    add_point_links(answer);
  } else {
    for (const PossibleCause& cause : answer.advice.causes)
      answer.causes.push_back({std::string(causes_title(answer.system)), cause_sentence(cause),
                               cause.scenario && cause.stand_in.empty()
                                   ? encode_link(view_of(*cause.scenario)).fragment.value_or("")
                                   : ""});
  }
  answer.link = link_of_form(std::move(form));
  return answer;
}

}  // namespace lockstep::choose
