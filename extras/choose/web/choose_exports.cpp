// What the page "Which TTL do I need?" calls in its worker: web/site/program.d.ts declares the functions and their
// JSON.
#include "extras/choose/form/form_answer.hpp"
#include "extras/choose/tradeoff_plot.hpp"
#include "viz/web/browser.hpp"

namespace lockstep::choose {
namespace {

/// Valid until the next call.
const char* json_text(const Json& json) {
  static std::string kept;
  kept = compact_text(json);
  return kept.c_str();
}

Form form_in(const char* text) { return read_form(Json::parse(text)).form.value(); }

}  // namespace

extern "C" {

const char* choose_fields() {
  Json fields = Json::array();
  for (const Field& field : form_fields())
    fields.push_back({{"key", field.key},
                      {"label", field.label},
                      {"help", field.help},
                      {"placeholder", field.placeholder},
                      {"choices", field.choices},
                      {"isMain", field.is_main},
                      {"takesLines", field.takes_lines},
                      {"takesFile", field.takes_file}});
  return json_text({{"fields", fields}, {"example", json_of(example_form())}});
}

const char* choose_open_link(const char* link) {
  const ReadForm read = open_form_link(link);
  return json_text({{"form", read.form ? json_of(*read.form) : Json()}, {"problem", read.problem}});
}

const char* choose_take_files(const char* form_text, const char* paths, const char* key) {
  Form form = form_in(form_text);
  const TakenFiles taken = take_files(form, Json::parse(paths).get<std::vector<std::string>>(), key);
  return json_text({{"form", json_of(form)}, {"notice", taken.notice}, {"hasProblem", taken.has_problem}});
}

const char* choose_answer(const char* form_text) {
  TrialOptions options;
  options.progress = [](std::size_t done, std::size_t /*total*/) { browser_report_runs(static_cast<double>(done)); };
  const FormAnswer answer = answer_form(form_in(form_text), options).value();
  Json json = {{"problems", Json::array()}, {"causes", Json::array()}};
  for (const FieldProblem& problem : answer.problems)
    json["problems"].push_back({{"key", problem.key}, {"text", problem.text}});
  if (!answer.problems.empty()) return json_text(json);
  for (const CauseExample& cause : answer.causes)
    json["causes"].push_back({{"group", cause.group}, {"text", cause.text}, {"link", cause.link}});
  json["report"] = advice_html(answer.page());
  json["narrowPlot"] = answer.system.symptom != Symptom::none ? "" : tradeoff_svg(answer.system, answer.advice, 380);
  json["pointLinks"] = answer.point_links;
  json["link"] = answer.link.fragment;
  json["linkNote"] = answer.link.note;
  return json_text(json);
}
}

}  // namespace lockstep::choose
