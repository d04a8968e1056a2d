#include "lab/sweep/report/html_page.hpp"

#include <fmt/format.h>

#include "lab/report/exports/markup.hpp"
#include "lab/sweep/engine/chart_text.hpp"

namespace lockstep {
namespace {

constexpr std::string_view page_style = R"(
:root { color-scheme: light dark; --main: #0067a3; --bad: #b03a00; }
@media (prefers-color-scheme: dark) { :root { --ink: #e6e6e6; --quiet: #a8a8a8; --paper: #16181a; --line: #3c4043;
  --soft: #212427; --main: #6fb9ea; --bad: #ff8f5c; } }
h1 { font-size: 1.5rem; line-height: 1.35; margin: .2rem 0 .8rem; max-width: 46rem; } h2 { font-size: 1.15rem; margin: 2.2rem 0 .4rem; }
p { max-width: 46rem; margin: .4rem 0; } .quiet { color: var(--quiet); } .bad { color: var(--bad); font-weight: 600; }
.scroll > svg { min-width: 34rem; } table { font-size: .88rem; margin: .6rem 0; }
caption { text-align: left; color: var(--quiet); padding-bottom: .3rem; }
th, td { padding: .25rem .6rem; border-bottom: 1px solid var(--line); text-align: right; white-space: nowrap; }
th.word, td.word { text-align: left; } thead th { border-bottom: 2px solid var(--line); }
td { font-variant-numeric: tabular-nums; } td span { color: var(--quiet); } a { color: var(--main); }
.run { display: none; } .run:target { display: block; } .list { columns: 22rem; padding-left: 1.2rem; }
code, pre { font: .85rem/1.45 ui-monospace, monospace; }
img { max-width: 100%; background: #fff; }
.chart { width: 100%; max-width: 60rem; height: auto; } .chart .tick { fill: var(--quiet); font: 12px system-ui, sans-serif; }
.chart a:hover rect { stroke: #1b1f24; }
)";

}  // namespace

std::string html_opening(const std::string& title, const std::string& answer, const std::vector<std::string>& warnings) {
  std::string html = markup::html_head(title, page_style);
  html += fmt::format("<p class=\"quiet\">{}</p>\n<h1>{}</h1>\n", escaped(title), escaped(answer));
  for (const std::string& warning : warnings) html += fmt::format("<p><b class=\"bad\">Warning:</b> {}</p>\n", escaped(warning));
  return html;
}

std::string html_closing() { return markup::html_foot; }

std::string html_table(std::string_view caption, const std::vector<std::string>& titles,
                       const std::vector<std::vector<std::string>>& rows, std::size_t words) {
  std::string html = "<div class=\"scroll\"><table>";
  if (!caption.empty()) html += fmt::format("<caption>{}</caption>", escaped(caption));
  html += "\n<thead><tr>";
  for (std::size_t i = 0; i < titles.size(); ++i)
    html += fmt::format("<th scope=\"col\"{}>{}</th>", i < words ? " class=\"word\"" : "", escaped(titles[i]));
  html += "</tr></thead>\n<tbody>\n";
  for (const std::vector<std::string>& row : rows) {
    html += "<tr>";
    for (std::size_t i = 0; i < row.size(); ++i)
      html += fmt::format("<td{}>{}</td>", i < words ? " class=\"word\"" : "", row[i]);
    html += "</tr>\n";
  }
  return html + "</tbody></table></div>\n";
}

std::string html_assumptions(const std::vector<SettingLine>& lines, const std::string& runs) {
  std::string html = "<section>\n<h2>Assumptions</h2>\n<dl>\n";
  for (const SettingLine& line : lines) html += fmt::format("<dt>{}</dt><dd>{}</dd>\n", escaped(line.name), escaped(line.text));
  return html + fmt::format("<dt>runs</dt><dd>{}</dd>\n</dl>\n</section>\n", escaped(runs));
}

std::string html_command(const std::string& command) {
  return fmt::format("<section>\n<h2>How to reproduce it</h2>\n<pre>{}</pre>\n</section>\n", escaped(command));
}

std::string html_details(std::string_view summary, const std::string& content) {
  return fmt::format("<details><summary>{}</summary>\n{}</details>\n", escaped(summary), content);
}

std::string scrolling(const std::string& svg) { return "<div class=\"scroll\">" + svg + "</div>\n"; }

}  // namespace lockstep
