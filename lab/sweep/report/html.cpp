// The report of a sweep as one HTML page.
#include <fmt/format.h>

#include <algorithm>

#include "lab/report/local_paths.hpp"
#include "lab/scenario/format/outside_files.hpp"
#include "lab/sweep/engine/chart_text.hpp"
#include "lab/sweep/experiment/doubts.hpp"
#include "lab/sweep/experiment/measures.hpp"
#include "lab/sweep/report/chart.hpp"
#include "lab/sweep/report/experiment_page.hpp"
#include "lab/sweep/report/html_page.hpp"
#include "lab/sweep/report/table.hpp"
#include "lab/sweep/report/warnings.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/engine/place_words.hpp"

namespace lockstep {
namespace {

std::string base64(std::string_view bytes) {
  constexpr std::string_view digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string text;
  text.reserve((bytes.size() + 2) / 3 * 4);
  for (std::size_t i = 0; i < bytes.size(); i += 3) {
    const std::size_t have = std::min<std::size_t>(3, bytes.size() - i);
    unsigned word = 0;
    for (std::size_t j = 0; j < 3; ++j) word = word << 8 | (j < have ? static_cast<unsigned char>(bytes[i + j]) : 0u);
    for (std::size_t j = 0; j < 4; ++j) text += j <= have ? digits[word >> (18 - 6 * j) & 63] : '=';
  }
  return text;
}

using Row = std::vector<std::string>;

std::string or_dash(const std::optional<double>& value) { return value ? short_number(*value) : "-"; }
std::string share_or_dash(const std::optional<double>& share) { return share ? percent(*share) : "-"; }

class SweepHtml {
 public:
  SweepHtml(const SweepReport& report, const std::vector<RunPicture>& pictures)
      : report_(report), pictures_(pictures), checks_(checks_to_show(report)) {}

  std::string write() {
    const Scenario& scenario = report_.points.front().scenario;
    const SweepPlan& plan = report_.plan;
    if (plan.is_experiment()) {
      std::vector<std::string> to_runs(report_.points.size());
      for (std::size_t i = 0; i < pictures_.size(); ++i) to_runs[pictures_[i].point] = fmt::format("#run-{}", i + 1);
      html_ = experiment_html(report_, to_runs) + html_command(command_of(plan));
      runs();
      return close();
    }
    html_ = html_opening(scenario.title, after_verdict(report_, answer_of(report_)), warnings_about(report_));
    if (!report_.incomplete.empty()) html_ += fmt::format("<p class=\"bad\">{}</p>\n", escaped(report_.incomplete));
    if (report_.points.size() == 1) {
      checks_of_the_point();
    } else if (!checks_.empty()) {
      one_check(checks_.front());
    }
    questions();
    const bool several = report_.points.size() > 1;
    html_ += html_assumptions(
        report_.settings_are_known ? assumptions_of(scenario) : std::vector<SettingLine>(),
        fmt::format("{}{}{}. {} confidence intervals, {}. Lockstep {}.", plan.rules.any() ? "at most " : "",
                    words_of_runs(plan.runs, length_of_run(scenario, plan.until)),
                    several ? " at each setting; the lines above describe the first" : "", percent(plan.confidence),
                    plan.rules.any() ? "valid at any number of runs" : "Clopper-Pearson", report_.version));
    html_ += html_command(command_of(plan));
    runs();
    if (several)
      for (std::size_t i = 1; i < checks_.size(); ++i) one_check(checks_[i]);
    work();
    return close();
  }

 private:
  std::string close() {
    const SweepPlan& plan = report_.plan;
    Json shown = plan.scenario;
    if (plan.is_experiment()) shown["experiment"] = plan.experiment;
    if (shown.is_object()) shown.erase("answer");  // the page may be for students
    name_outside_files(shown, plan.file);
    const std::string text = shown.dump(2, ' ', false, Json::error_handler_t::replace);
    html_ += html_details("The scenario, " + plan.file, fmt::format("<pre>{}</pre>", escaped(text)));
    return without_local_paths(std::move(html_) + html_closing(), {plan.file});
  }

  Row values_of(std::size_t point) const {
    Row row;
    for (const Json& value : report_.points[point].values) row.push_back(escaped(axis_label(value)));
    return row;
  }
  /// Where the picture of a violating run of the point is; empty: nowhere.
  std::string link_of(std::size_t point, std::size_t check) const {
    const std::vector<std::uint64_t>& examples = report_.figures[point].checks[check].examples;
    for (std::size_t i = 0; i < pictures_.size(); ++i)
      if (pictures_[i].point == point && !examples.empty() && pictures_[i].replication == examples.front())
        return fmt::format("#run-{}", i + 1);
    return {};
  }
  std::vector<std::string> links(std::size_t check) const {
    std::vector<std::string> result;
    for (std::size_t i = 0; i < report_.points.size(); ++i) result.push_back(link_of(i, check));
    return result;
  }
  /// What opens the picture of a violating run; its number where there is no picture.
  std::string example(std::size_t point, std::size_t check) const {
    const std::vector<std::uint64_t>& examples = report_.figures[point].checks[check].examples;
    if (examples.empty()) return "";
    const std::string href = link_of(point, check);
    if (href.empty()) return fmt::format("run {}", examples.front());
    return fmt::format("<a href=\"{}\">run {}</a>", href, examples.front());
  }

  /// What a link to the point says.
  std::string label_of(const SweepPoint& point) const {
    if (!point.variant.empty()) return experiment::point_name(report_, static_cast<std::size_t>(&point - report_.points.data()));
    return report_.plan.vary.empty() ? "one of the runs" : words_of_values(report_.plan, point);
  }

  Row figures_of(std::size_t point, std::size_t check) const {
    const CheckFigures& figures = report_.figures[point].checks[check];
    const std::optional<Estimate>& rate = figures.per_job ? figures.per_job : figures.per_acquisition;
    const std::string runs = fmt::format("{} of {}", grouped(figures.runs), grouped(report_.figures[point].runs));
    if (!experiment::is_exercised(report_, point, check)) return {runs, "not exercised", "-"};
    return {runs, figures.per_run ? percent(*figures.per_run) : "-",
            rate && check != any_check ? odds(*rate) : "-"};
  }
  Row figure_titles() const {
    return {"runs", "share of runs", report_.figures.front().jobs > 0 ? "per job" : "per grant"};
  }

  void checks_of_the_point() {
    Row names = {"violation"};
    for (std::string& name : figure_titles()) names.push_back(std::move(name));
    names.emplace_back("example");
    std::vector<Row> rows;
    std::vector<ShareBars> bars;
    for (const std::size_t check : checks_) {
      Row row = {hit_title(check)};
      for (std::string& cell : figures_of(0, check)) row.push_back(std::move(cell));
      row.push_back(example(0, check));
      rows.push_back(std::move(row));
      if (experiment::is_exercised(report_, 0, check))
        bars.push_back({hit_title(check), {report_.figures.front().checks[check].per_run.value_or(Estimate{})}});
    }
    if (rows.empty()) return;
    if (!bars.empty()) html_ += scrolling(share_bars("Share of runs with a violation", bars));
    html_ += html_table("Brackets show confidence intervals", names, rows, 1);
  }

  /// One check at all points.
  void one_check(std::size_t check) {
    html_ += fmt::format("<section>\n<h2>{}</h2>\n", escaped(capitalised(hit_title(check))));
    if (check != any_check && check != data_check)
      html_ += fmt::format("<p class=\"quiet\">{}</p>\n", escaped(explain(static_cast<Check>(check))));
    if (report_.plan.vary.size() == 1) html_ += scrolling(probability_curve(report_, check, links(check)));
    if (report_.plan.vary.size() == 2) html_ += scrolling(heat_map(report_, check, links(check)));
    Row names = titles_of(report_.plan);
    const std::size_t words = names.size();
    for (std::string& name : figure_titles()) names.push_back(std::move(name));
    const bool decides = report_.plan.rules.claim && check == report_.plan.hit;
    if (decides) names.push_back(report_.plan.rules.claim->text);
    names.emplace_back("example");
    std::vector<Row> rows;
    for (std::size_t i = 0; i < report_.points.size(); ++i) {
      Row row = values_of(i);
      for (std::string& cell : figures_of(i, check)) row.push_back(std::move(cell));
      if (decides) row.emplace_back(name_of(experiment::decision_at(report_, i)));
      row.push_back(example(i, check));
      rows.push_back(std::move(row));
    }
    html_ += folded(html_table("Brackets show confidence intervals", names, rows, words));
    html_ += "</section>\n";
  }

  void questions() {
    const std::vector<NumberQuestion>& questions = report_.points.front().questions;
    if (questions.empty()) return;
    Row names = titles_of(report_.plan);
    names.emplace_back("number");
    const std::size_t words = names.size();
    names.emplace_back("true in (share of runs)");
    names.emplace_back("mean");
    std::vector<Row> rows;
    for (std::size_t q = 0; q < questions.size(); ++q)
      for (std::size_t i = 0; i < report_.points.size(); ++i) {
        if (q >= report_.figures[i].numbers.size()) continue;
        const NumberFigures& number = report_.figures[i].numbers[q];
        Row row = values_of(i);
        row.push_back(escaped(questions[q].text));
        row.push_back(number.share ? percent(*number.share) : "");
        row.push_back(number.words(questions[q].unit));
        rows.push_back(std::move(row));
      }
    html_ += "<section>\n<h2>Estimates</h2>\n" + folded(html_table("", names, rows, words)) + "</section>\n";
  }

  void work() {
    html_ += "<section>\n<h2>Performance</h2>\n";
    if (report_.plan.vary.size() == 1 && report_.points.size() > 1) html_ += scrolling(wait_curve(report_));
    Row names = titles_of(report_.plan);
    const std::size_t words = names.size();
    for (const char* name : {"grants", "grants/s", "p50", "p90", "p99", "max",
                             "idle", "fairness", "messages per grant", "wasted", "busiest server"})
      names.emplace_back(name);
    std::vector<Row> rows;
    for (std::size_t i = 0; i < report_.points.size(); ++i) {
      const PointFigures& point = report_.figures[i];
      Row row = values_of(i);
      row.push_back(grouped(point.acquisitions));
      row.push_back(or_dash(point.throughput));
      for (const auto& time : point.latency_ns) row.push_back(time ? short_time(static_cast<double>(*time)) : "-");
      row.push_back(point.obtainable ? percent(1 - *point.obtainable) : "-");
      row.push_back(share_or_dash(point.fairness));
      row.push_back(or_dash(point.messages_per_acquisition));
      row.push_back(share_or_dash(point.in_vain));
      row.push_back(share_or_dash(point.busiest));
      rows.push_back(std::move(row));
    }
    html_ += folded(html_table("Grants/s: throughput; p50 to max: acquire latency; idle: time with waiters but no "
                               "holder; fairness: Jain's index, 100 % when all clients acquire equally often; wasted: "
                               "requests of failed attempts",
                               names, rows, words));
    html_ += "</section>\n";
  }

  /// A long table behind a picture that says the same is folded.
  std::string folded(const std::string& content) const {
    constexpr std::size_t rows_shown = 16;
    if (report_.points.size() <= rows_shown) return content;
    return html_details(fmt::format("All {} settings in a table", report_.points.size()), content);
  }

  void runs() {
    if (!report_.seen(any_check)) return;
    html_ += "<section id=\"runs\">\n<h2>Example runs</h2>\n";
    std::string list, drawn;
    for (std::size_t i = 0; i < pictures_.size(); ++i) {
      const RunPicture& picture = pictures_[i];
      const SweepPoint& point = report_.points[picture.point];
      list += fmt::format("<li><a href=\"#run-{}\">{}</a></li>\n", i + 1, escaped(label_of(point)));
      // Shown when a link has led to it: no script, and one picture at a time.
      drawn += fmt::format("<div class=\"run\" id=\"run-{}\">\n<h3>{}: {}, run {}</h3>\n<pre>{}</pre>\n", i + 1,
                           escaped(capitalised(hit_title(picture.check))), escaped(label_of(point)), picture.replication,
                           escaped(replay_command(report_.plan, point, picture.replication)));
      drawn += fmt::format(
          "<img alt=\"Timeline of run {} of {}\" src=\"data:image/svg+xml;base64,{}\">\n"
          "<p><a href=\"#runs\">Close</a></p>\n"
          "</div>\n",
          picture.replication, escaped(label_of(point)), base64(picture.svg));
    }
    if (!list.empty())
      html_ +=
          "<p class=\"quiet\">The first run with a violation at each setting; follow a link to see its timeline.</p>\n"
          "<ul class=\"list\">\n" +
          list + "</ul>\n" + drawn;
    constexpr std::size_t commands_max = 12;
    std::string commands;
    std::size_t count = 0;
    for (std::size_t i = 0; i < report_.points.size() && count < commands_max; ++i) {
      const std::vector<std::uint64_t>& examples = report_.figures[i].checks[any_check].examples;
      const bool is_drawn =
          std::any_of(pictures_.begin(), pictures_.end(), [i](const RunPicture& p) { return p.point == i; });
      if (examples.empty() || is_drawn) continue;
      commands += replay_command(report_.plan, report_.points[i], examples.front()) + "\n";
      ++count;
    }
    if (!commands.empty()) html_ += fmt::format("<pre>{}</pre>\n", escaped(commands));
    html_ += "</section>\n";
  }

  const SweepReport& report_;
  const std::vector<RunPicture>& pictures_;
  std::vector<std::size_t> checks_;
  std::string html_;
};

}  // namespace

std::string sweep_html(const SweepReport& report, const std::vector<RunPicture>& pictures) {
  return SweepHtml(report, pictures).write();
}

}  // namespace lockstep
