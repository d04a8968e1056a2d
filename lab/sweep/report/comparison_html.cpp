// The page of a comparison for a browser.
#include <fmt/format.h>

#include "lab/report/local_paths.hpp"
#include "lab/sweep/engine/chart_text.hpp"
#include "lab/sweep/report/chart.hpp"
#include "lab/sweep/report/comparison.hpp"
#include "lab/sweep/report/html_page.hpp"
#include "lab/sweep/report/warnings.hpp"

namespace lockstep {

std::string comparison_html(const Comparison& comparison) {
  std::string html =
      html_opening(comparison.report.points[0].scenario.title, answer_of(comparison), warnings_about(comparison.report));
  std::vector<ShareBars> bars;
  for (const std::size_t check : seen_checks(comparison)) {
    const PairedHits& hits = comparison.pairing.hits[check];
    ShareBars& bar = bars.emplace_back(ShareBars{hit_title(check), {}});
    for (const std::uint64_t count : {hits.a(), hits.b()})
      bar.shares.push_back({static_cast<double>(count) / static_cast<double>(comparison.pairing.pairs),
                            clopper_pearson(count, comparison.pairing.pairs, comparison.report.plan.confidence)});
  }
  if (!bars.empty()) html += scrolling(share_bars("Share of runs with a violation: A above, B below", bars));

  html += "<dl>\n";
  for (std::size_t side = 0; side < comparison.plans.size(); ++side)
    html += fmt::format("<dt>{}</dt><dd>{}</dd>\n", comparison.report.points[side].variant, escaped(words_of(comparison, side)));
  html += "</dl>\n";
  std::vector<std::vector<std::string>> rows;
  for (const ComparedRow& row : rows_of(comparison)) rows.push_back({row.what, row.a, row.b, row.difference, row.verdict()});
  html += html_table("Brackets show confidence intervals. Chance: could the difference be sampling noise?",
                     {"", "A", "B", "B - A", "chance?"}, rows, 1);

  html += html_assumptions(assumptions_of(comparison),
                           fmt::format("{} on each side. {}",
                                       words_of_runs(comparison, 0),
                                       words_of_pairing(comparison)));
  html += html_command(command_of(comparison));
  std::string examples;
  for (const std::string& example : examples_of(comparison)) examples += escaped(example) + "\n";
  if (!examples.empty())
    html += fmt::format("<section>\n<h2>Runs with a violation on one side only</h2>\n<pre>{}</pre>\n</section>\n", examples);
  return without_local_paths(html + html_closing(), {comparison.plans[0].file, comparison.plans[1].file});
}

}  // namespace lockstep
