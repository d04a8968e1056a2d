#include <algorithm>

#include "sim/application/narration.hpp"
#include "sim/application/report.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/report/exports/markup.hpp"

namespace lockstep::application {
namespace {

constexpr std::size_t timeline_rows_max = 5000;
constexpr std::string_view timeline_style = R"(
h1 { font-size: 1.3rem; } table { width: 100%; table-layout: fixed; font-size: .85rem; }
th { position: sticky; top: 0; background: var(--paper); text-align: left; } th:first-child { width: 6rem; }
th, td { padding: .15rem .6rem; vertical-align: top; overflow-wrap: anywhere; border-left: 1px solid var(--line); }
small { display: block; color: var(--quiet); } span { padding: 0 .6rem; } .later td { border-top: 1px dashed var(--quiet); }
.holds { box-shadow: inset 5px 0 #0072b2; } .effect { background: #fdf0d0; } .fault { color: #b3261e; font-weight: bold; }
.stopped { background: #e6e6e6; })";

}  // namespace

std::string timeline_page(const Subject& subject, const RunRecord& run) {
  using enum Step::Kind;
  using markup::xml_escaped;
  const Test& test = subject.test;
  std::string page =
      markup::html_head(test.name, timeline_style) +
      fmt::format("<p>{}</p>\n<h1>{}</h1>\n<ul>\n", xml_escaped(test.name), xml_escaped(headline_of(test, run)));
  for (const Sentence& sentence : schedule_sentences(test, run))
    page += "<li>" + xml_escaped(sentence.text) + "</li>\n";
  page += R"(</ul>
<p><span class="holds">its lock key exists</span> <span class="stopped">paused or down</span> <span class="effect">effect</span></p>
<table>
<tr><th>Time</th>)";
  for (const ProcessSpec& process : test.processes) page += "<th>" + xml_escaped(process.name) + "</th>";
  page += "<th>Redis, final check</th></tr>\n";

  const std::vector<ToldStep> told = told_steps(test, run);
  std::map<std::string, std::size_t> holders;
  std::set<std::size_t> stopped;
  Duration previous{0};
  for (const ToldStep& one : std::span(told).first(std::min(told.size(), timeline_rows_max))) {
    const Step& step = *one.step;
    for (const Access& access : std::span(step.accesses).first(one.is_remark ? 0 : step.accesses.size())) {
      if (access.claims && !access.existed && subject.locks.contains(access.key)) holders[access.key] = step.process;
      if (!access.exists) holders.erase(access.key);
    }
    if (step.kind == fault && (step.name == name_of(Fault::Kind::crash) || step.name == name_of(Fault::Kind::pause)))
      stopped.insert(step.process);
    if (step.kind == resume || step.kind == start) stopped.erase(step.process);
    const Duration time = one.is_remark ? step.sent : step.at;
    page += fmt::format("<tr{}><td>{}</td>", time - previous > jitter ? " class=\"later\"" : "", one.time);
    previous = time;
    for (std::size_t column = 0; column <= test.processes.size(); ++column) {
      const bool is_own = column == (one.who == "Redis" ? test.processes.size() : step.process);
      const bool holds =
          std::any_of(holders.begin(), holders.end(), [&](const auto& entry) { return entry.second == column; });
      page += fmt::format("<td class=\"{}{}{}\">", holds ? "holds " : "", stopped.contains(column) ? "stopped " : "",
                          !is_own || one.is_remark                     ? ""
                          : step.kind == effect                        ? "effect"
                          : step.kind == fault || step.kind == failure ? "fault"
                                                                       : "");
      if (is_own)
        page += (step.sql.empty() ? "<code>" : "<code title=\"" + xml_escaped(step.sql) + "\">") +
                xml_escaped(one.what + one.reply) + "</code>" +
                (one.repeats > 0 ? ", and " + counted(one.repeats, "repeat") : "");
      if (is_own && !step.place.empty())
        page += "<small>" + xml_escaped(step.place + ": " + source_line(step.place)) + "</small>";
      page += "</td>";
    }
    page += "</tr>\n";
  }
  page += "</table>\n";
  if (told.size() > timeline_rows_max)
    page += fmt::format("<p>{} further steps are left out.</p>\n", told.size() - timeline_rows_max);
  if (!run.failure->traceback.empty()) page += "<pre>" + xml_escaped(run.failure->traceback) + "</pre>\n";
  return page + markup::html_foot;
}

}  // namespace lockstep::application
