// The advice as a self-contained HTML page.
#include <fmt/format.h>

#include "sim/study/chart_text.hpp"
#include "sim/study/choose/advice_page.hpp"
#include "sim/study/choose/advice_tables.hpp"
#include "sim/study/choose/tradeoff_plot.hpp"

namespace lockstep::choose {
namespace {

constexpr const char* report_head = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Which lock?</title>
<style>
:root { --ink: #1c2128; --quiet: #5b6470; --line: #d8dee4; }
body { font: 16px/1.5 system-ui, sans-serif; color: var(--ink); background: #fff; max-width: 56rem;
  margin: 2.5rem auto; padding: 0 1rem; }
h1 { font-size: 1.45rem; line-height: 1.4; font-weight: 600; }
h2 { font-size: 1.05rem; margin: 2rem 0 .5rem; }
.wide, pre { overflow-x: auto; }
table { border-collapse: collapse; width: 100%; font-size: .92rem; }
td, th { padding: .3rem .6rem; text-align: right; border-bottom: 1px solid var(--line); white-space: nowrap; }
td:first-child { width: 1rem; }
td:nth-child(2), th:nth-child(2) { text-align: left; }
th, dt, small { font-weight: 400; color: var(--quiet); }
li { margin: .3rem 0; }
svg { width: 100%; min-width: 40rem; font-size: 12px; fill: var(--ink); }
pre { background: #f5f7f9; padding: .7rem; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .2rem 1rem; }
dd { margin: 0; overflow-wrap: anywhere; }
</style>
)";

std::string table_html(const AdviceTable& table) {
  std::string out = "<h2>" + escaped(table.title) + "</h2>\n<div class=\"wide\"><table>\n";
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
  std::string out = fmt::format("{}<h1>{}</h1>\n<p>{}</p>\n", report_head, escaped(advice.answer.substr(0, cut)),
                                escaped(advice.answer.substr(cut)));
  out += fmt::format("<h2>{} against recovery time</h2>\n<div class=\"wide\">{}</div>\n", duplicates_name(page.system),
                     tradeoff_plot(page.system, advice));
  out +=
      "<p><small>Lower left is better; both axes are logarithmic. Lines join the TTLs tried with the lock in use; dots "
      "below a line renew more often; diamonds "
      "are other locks. Bars are 95 % intervals of the sampling error. Locks that never recover are not "
      "drawn.</small></p>\n"
      "<h2>Your options, cheapest first</h2>\n<ol>\n";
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
  return out + "</pre>\n</html>\n";
}

}  // namespace lockstep::choose
