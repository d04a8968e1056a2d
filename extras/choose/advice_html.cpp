// The advice as a self-contained HTML page.
#include <fmt/format.h>

#include "extras/choose/advice_page.hpp"
#include "extras/choose/advice_tables.hpp"
#include "extras/choose/tradeoff_plot.hpp"
#include "lab/report/exports/markup.hpp"
#include "lab/sweep/engine/chart_text.hpp"

namespace lockstep::choose {
namespace {

constexpr std::string_view advice_style = R"(
body { max-width: 56rem; }
h1 { font-size: 1.45rem; line-height: 1.4; font-weight: 600; }
h2 { font-size: 1.05rem; margin: 2rem 0 .5rem; }
table { width: 100%; font-size: .92rem; }
td, th { padding: .3rem .6rem; text-align: right; border-bottom: 1px solid var(--line); white-space: nowrap; }
td:first-child { width: 1rem; }
td:nth-child(2), th:nth-child(2) { text-align: left; }
th, small { font-weight: 400; color: var(--quiet); }
li { margin: .3rem 0; }
svg { width: 100%; min-width: 40rem; height: auto; }
)";

std::string table_html(const AdviceTable& table) {
  std::string out = "<h2>" + escaped(table.title) + "</h2>\n<div class=\"scroll\"><table>\n";
  for (const auto& row : table.rows) {
    out += "<tr>";
    for (const std::string& cell : row) out += (&row == &table.rows.front() ? "<th>" : "<td>") + escaped(cell);
    out += "</tr>\n";
  }
  return out + "</table></div>\n<p><small>" + escaped(table.legend) + "</small></p>\n";
}

std::string assumed_html(const AdvicePage& page) {
  std::string out = "<h2>Assumed</h2>\n<dl>\n";
  for (const Assumption& assumption : page.assumptions)
    out += fmt::format("<dt>{}<dd>{}{}\n", assumption.key, escaped(assumption.text),
                       assumption.is_given ? "" : " <small>(not given: a guess)</small>");
  return out + "</dl>\n";
}

}  // namespace

std::string advice_html(const AdvicePage& page) {
  const Advice& advice = page.advice;
  std::string out = markup::html_head("Which lock?", advice_style);
  for (const std::string& warning : advice.warnings) out += "<p>" + escaped(warning) + "</p>\n";
  for (const AnswerLine& line : advice.simulated)
    out += fmt::format("<p><strong>{}.</strong> {}</p>\n", line.label, escaped(line.text));
  for (const AnswerLine& line : advice.opening)
    out += &line == &advice.opening.front()
               ? "<h1>" + escaped(line.text) + "</h1>\n"
               : fmt::format("<p><strong>{}.</strong> {}</p>\n", line.label, escaped(line.text));
  const bool has_symptom = page.system.symptom != Symptom::none;
  if (!advice.causes.empty()) out += fmt::format("<h2>{}</h2>\n<ol>\n", causes_title(page.system));
  for (const PossibleCause& cause : advice.causes)
    out += has_symptom ? fmt::format("<li><strong>{}</strong><br>Look for: {}<br>Fix: {}\n",
                                     escaped(cause_sentence(cause)), escaped(cause.look_for), escaped(cause.fix))
                       : "<li>" + escaped(cause_sentence(cause)) + "\n";
  if (!advice.causes.empty()) out += "</ol>\n";
  out += "<p>";
  for (const std::string& caveat : advice.caveats) out += escaped(caveat) + "\n";
  out += "</p>\n";
  if (has_symptom) return out + assumed_html(page) + "<pre>" + escaped(page.command) + "</pre>\n" + markup::html_foot;
  out += fmt::format("<h2>{} against recovery time</h2>\n<div class=\"scroll\">{}</div>\n",
                     duplicates_name(page.system), tradeoff_svg(page.system, advice, 960));
  out += fmt::format("<p><small>{}</small></p>\n<h2>Your options, cheapest first</h2>\n<ol>\n", tradeoff_legend);
  for (const AdviceStep& step : advice.steps)
    out += fmt::format("<li>{}{}\n", step.is_advised ? "<strong>Advised.</strong> " : "", escaped(step.text));
  out += "</ol>\n";
  for (const AdviceTable& table : tables_of(page.system, advice, true)) out += table_html(table);
  out += "<h2>What to monitor</h2>\n<ul>\n";
  for (const std::string& line : advice.watch) out += "<li>" + escaped(line) + "\n";
  out += "</ul>\n" + assumed_html(page);
  out += fmt::format("<p>{} {} To repeat it:</p>\n<pre>{}</pre>\n", escaped(advice.sensitive),
                     escaped(method_words(advice)), escaped(page.command));
  if (!advice.doubt.empty()) return out + markup::html_foot;
  out += fmt::format("<h2>Settings for {}</h2>\n", escaped(title_of(advice.findings.front().option)));
  for (const std::string& note : advice.notes) out += "<p>" + escaped(note) + "</p>\n";
  out += "<pre>";
  for (const std::string& line : advice.settings) out += escaped(line) + "\n";
  return out + "</pre>\n" + markup::html_foot;
}

}  // namespace lockstep::choose
