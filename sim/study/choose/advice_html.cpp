// The advice as a self-contained HTML page.
#include <fmt/format.h>

#include "sim/report/exports/markup.hpp"
#include "sim/study/chart_text.hpp"
#include "sim/study/choose/advice_page.hpp"
#include "sim/study/choose/advice_tables.hpp"
#include "sim/study/choose/plot_marks.hpp"
#include "sim/study/choose/tradeoff_plot.hpp"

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
svg { width: 100%; min-width: 40rem; font-size: 12px; fill: var(--ink); }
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

}  // namespace

std::string advice_html(const AdvicePage& page) {
  const Advice& advice = page.advice;
  const std::size_t stop = advice.answer.find(". ");
  const std::size_t cut = stop == std::string::npos ? advice.answer.size() : stop + 1;
  std::string out = markup::html_head("Which lock?", advice_style);
  out += fmt::format("<h1>{}</h1>\n<p>{}</p>\n", escaped(advice.answer.substr(0, cut)),
                     escaped(advice.answer.substr(cut)));
  out += fmt::format("<h2>{} against recovery time</h2>\n<div class=\"scroll\">{}</div>\n",
                     duplicates_name(page.system), tradeoff_plot(page.system, advice));
  out += fmt::format("<p><small>{}</small></p>\n<h2>Your options, cheapest first</h2>\n<ol>\n", tradeoff_legend);
  for (const AdviceStep& step : advice.steps)
    out += fmt::format("<li>{}{}\n", step.is_advised ? "<strong>Advised.</strong> " : "", escaped(step.text));
  out += "</ol>\n";
  for (const AdviceTable& table : tables_of(page.system, advice, true)) out += table_html(table);
  out += "<h2>What to monitor</h2>\n<ul>\n";
  for (const std::string& line : advice.watch) out += "<li>" + escaped(line) + "\n";
  out += "</ul>\n<h2>Assumed</h2>\n<dl>\n";
  for (const Assumption& assumption : page.assumptions)
    out += fmt::format("<dt>{}<dd>{}{}\n", assumption.key, escaped(assumption.text),
                       assumption.is_given ? "" : " <small>(not given: a guess)</small>");
  out += fmt::format("</dl>\n<p>{} {} To repeat it:</p>\n<pre>{}</pre>\n<h2>Settings for {}</h2>\n",
                     escaped(advice.sensitive), escaped(method_words(advice)), escaped(page.command),
                     escaped(advice.findings.front().option.lock));
  for (const std::string& note : advice.notes) out += "<p>" + escaped(note) + "</p>\n";
  out += "<pre>";
  for (const std::string& line : advice.settings) out += escaped(line) + "\n";
  return out + "</pre>\n" + markup::html_foot;
}

}  // namespace lockstep::choose
