#include "lab/report/telling/page_html.hpp"

#include <fmt/format.h>

#include "sim/check/words.hpp"
#include "lab/report/exports/markup.hpp"
#include "lab/report/picture/sheet_svg.hpp"
#include "lab/report/picture/still.hpp"
#include "lab/scenario/format/outside_files.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/report/telling/narration.hpp"
#include "lab/report/telling/told.hpp"

namespace lockstep::picture {
namespace {

constexpr std::string_view style = R"(
:root { --danger: #b84300; --good: #00704f; }
body { font-family: Inter, "Segoe UI", Roboto, "Noto Sans", sans-serif; max-width: 1240px; }
h1 { font-size: 28px; margin: 0 0 4px; } h2 { font-size: 19px; margin: 32px 0 8px; }
p.question, p.how { font-size: 18px; margin: 0 0 16px; } p.how { margin: 16px 0 0; } p.source, footer { color: var(--quiet); font-size: 14px; }
figure { margin: 0; border: 1px solid var(--line); border-radius: 6px; overflow-x: auto; }
figure svg { display: block; width: 100%; height: auto; min-width: 900px; }
ol.story { list-style: none; margin: 0; padding: 0; }
ol.story li { display: grid; grid-template-columns: 6.5em 1fr; gap: 12px; padding: 5px 8px;
              border-left: 4px solid #ccc; }
ol.story time { color: var(--quiet); text-align: right; font-variant-numeric: tabular-nums; }
li.danger { border-color: #d55e00 !important; color: var(--danger); font-weight: 600; background: #fdf1ea; }
li.world { border-color: #999 !important; } li.turn { border-color: #e69f00 !important; }
li.good { border-color: #009e73 !important; color: var(--good); }
.verdict { padding: 8px 12px; border-radius: 6px; margin: 8px 0; background: #e7f5f0; color: var(--good); }
.verdict.broken { background: #fdf1ea; color: var(--danger); }
table { font-size: 14px; } td { padding: 2px 16px 2px 0; vertical-align: top; }
code { font-family: "JetBrains Mono", "DejaVu Sans Mono", monospace; font-size: 14px; }
details { margin-top: 16px; }
@media print { figure { border: 0; } details { display: none; } }
)";

/// For a slide or a handout: the picture fills the sheet.
constexpr std::string_view sheet_style = R"(
@page { size: A4 landscape; margin: 0; } body { max-width: none; padding: 0; }
svg { display: block; width: 100vw; height: 100vh; }
)";

std::string_view class_of(Tone tone) {
  switch (tone) {
    case Tone::plain:
      return "plain";
    case Tone::world:
      return "world";
    case Tone::turn:
      return "turn";
    case Tone::danger:
      return "danger";
    case Tone::good:
      return "good";
  }
  return "plain";
}

std::string_view sign_of(Tone tone) { return tone == Tone::danger ? "\u25B2 " : tone == Tone::good ? "\u2713 " : ""; }

}  // namespace

std::string page_html(const Recording& recording, Occasion occasion, const Json& outside_files) {
  const Told story = told(recording);
  const Scenario& scenario = recording.scenario;
  if (occasion != Occasion::page)
    return markup::html_head(scenario.title, sheet_style) + still_svg(recording, {.occasion = occasion}) +
           markup::html_foot;
  std::string out = markup::html_head(scenario.title, style);
  out += fmt::format("<h1>{}</h1>\n", xml_text(scenario.title));
  const std::optional<ReportedFailure>& failure = recording.run.reported_failure;
  if (failure) {
    out += fmt::format("<p class=\"verdict broken\">\u25B2 {}</p>\n", xml_text(failure->headline));
    for (const std::string& sentence : failure->schedule) out += fmt::format("<p>{}</p>\n", xml_text(sentence));
  }
  if (!scenario.question.empty()) out += fmt::format("<p class=\"question\">{}</p>\n", xml_text(scenario.question));
  out += fmt::format("<figure>\n{}\n</figure>\n", still_svg(recording, {.has_heading = false}));

  if (const std::string reason = describe(recording.cause); !reason.empty())
    out += fmt::format("<p class=\"how\">How: {}.</p>\n", xml_text(reason));

  if (!failure) out += "<h2>Verdicts</h2>\n";
  if (recording.verdict.passed())
    out += fmt::format("<p class=\"verdict\">{}{}</p>\n", recording.is_clean() ? "\u2713 " : "", xml_text(recording.conclusion));
  for (const std::string& warning : recording.warnings()) out += fmt::format("<p class=\"source\">{}</p>\n", xml_text(warning));
  if (const std::string idle = recording.verdict.not_exercised_text(); !idle.empty())
    out += fmt::format("<p class=\"source\">Not exercised: {}.</p>\n", xml_text(idle));
  constexpr std::size_t verdicts_max = 50;
  for (std::size_t i = 0; i < story.violations.size() && i < verdicts_max; ++i) {
    std::string check(name_of(story.violations[i].check));
    for (char& c : check) c = c == '_' ? ' ' : c;
    out +=
        fmt::format("<p class=\"verdict broken\">\u25B2 <b>{}</b>: {}</p>\n", check, xml_text(story.violations[i].text));
  }
  if (story.violations.size() > verdicts_max)
    out += fmt::format("<p>and {} more.</p>\n", story.violations.size() - verdicts_max);

  const Narration narration = narrate(story, {.sentences = failure ? SIZE_MAX : 200});
  out += "<h2>What happened</h2>\n<ol class=\"story\">\n";
  for (const Sentence& sentence : narration.sentences)
    out += fmt::format("<li class=\"{}\"><time>{}</time><span>{}{}</span></li>\n", class_of(sentence.tone),
                       words_of(sentence.at), sign_of(sentence.tone), xml_text(sentence.text));
  out += "</ol>\n";
  if (narration.left_out > 0)
    out += fmt::format("<p class=\"source\">Events omitted: {}.</p>\n", narration.left_out);

  if (failure) return out + "<pre>" + markup::xml_escaped(failure->traceback) + "</pre>\n" + markup::html_foot;
  if (!scenario.lesson.empty()) out += fmt::format("<h2>Lesson</h2>\n<p>{}</p>\n", xml_text(scenario.lesson));
  if (!scenario.exercise.empty()) out += fmt::format("<h2>Exercise</h2>\n<p>{}</p>\n", xml_text(scenario.exercise));
  if (!scenario.source.empty()) out += fmt::format("<p class=\"source\">Source: {}</p>\n", xml_text(scenario.source));
  const bool repeats = recording.trace().is_repeatable();
  out += fmt::format("<details><summary>Settings of {}</summary>\n<table>\n", repeats ? "this run" : "the simulation");
  for (const SettingLine& setting : settings_of(scenario))
    out += fmt::format("<tr><td>{}</td><td>{}</td></tr>\n", xml_text(setting.name), xml_text(setting.text));
  Json for_students = to_json(scenario);
  for_students.erase("answer");
  name_outside_files(for_students, scenario.file);
  name_listed_files(for_students, outside_files);
  out += fmt::format(
      "</table>\n</details>\n<details><summary>The scenario file</summary>\n<pre><code>{}</code></pre>\n</details>\n",
      markup::xml_escaped(file_text(for_students)));
  if (!repeats)
    return out + "<footer>Lockstep, with a real library and real servers. Each real run differs.</footer>\n" +
           markup::html_foot;
  out += fmt::format(
      "<footer>Lockstep, seed {}, digest <code>{}</code>. The same file and seed give the same run.</footer>\n",
      recording.run.seed, to_hex(story.trace.digest()));
  return out + markup::html_foot;
}

}  // namespace lockstep::picture
