#include "lab/report/picture/still.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "lab/analysis/index/wording.hpp"
#include "sim/check/conclusion.hpp"
#include "lab/report/picture/excerpt.hpp"
#include "lab/report/picture/sheet_svg.hpp"
#include "lab/report/picture/timeline.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/analysis/index/short_times.hpp"

namespace lockstep::picture {
namespace {

/// What bars and labels do not say themselves, the most needed first: a slide has room for one line of them.
constexpr Sign signs_of_a_slide[] = {Sign::squeezed, Sign::wants,   Sign::lost_message, Sign::refused_write,
                                     Sign::write,    Sign::key_lost, Sign::clock_set,   Sign::message};

class StillPainter {
 public:
  StillPainter(const Recording& recording, const StillOptions& options, const Format& format, const FontMetrics& metrics)
      : recording_(recording),
        options_(options),
        format_(format),
        excerpt_(recording, options.occasion),
        metrics_(metrics),
        look_(look_for(options.occasion)) {}

  Still paint() {
    y_ = has_heading() ? em(is_slide() ? 0.8F : 1.2F) : em(0.3F);
    if (has_heading()) paint_heading();
    if (!stands_alone(options_.occasion) && !options_.title.empty()) write(options_.title, Face::strong, look_.ink, margin());
    const float top = y_;
    Sheet above = std::exchange(sheet_, {});
    // What stands beneath the lanes depends on them, and they on the room that it leaves.
    Signs signs = paint_lanes(0);
    const float lanes = y_ - top;
    paint_foot(signs);
    if (format_.height > 0) {
      const float foot = y_ - top - lanes;
      sheet_.clear();
      y_ = top;
      signs = paint_lanes(std::max(em(4), format_.height - top - foot));
      paint_foot(signs);
    }
    const float height = format_.height > 0 ? format_.height : y_;
    Sheet all;
    all.fill({0, 0, format_.width, height}, look_.ground);
    all.add(above, {0, 0});
    all.add(sheet_, {0, 0});
    return {std::move(all), FontMetrics(metrics_), format_.width, height};
  }

 private:
  bool is_slide() const { return is_from_afar(options_.occasion); }
  bool shares_slide() const { return options_.occasion == Occasion::slide && format_.width > 3 * format_.height; }
  bool has_heading() const { return options_.has_heading && stands_alone(options_.occasion); }
  float em(float part) const { return metrics_.em() * part; }
  float right() const { return format_.width - margin(); }
  float margin() const { return em(options_.occasion == Occasion::column ? 0.7F : 1.2F); }
  /// Between the edge and the lanes, whose names stand where the heading does.
  float inset() const { return margin() - em(0.7F); }

  /// As many lines as it takes, from `left` on.
  void write(std::string_view words, Face face, Colour colour, float left) {
    const std::string lines = wrapped(words, metrics_, face, right() - left);
    for (std::size_t at = 0; at <= lines.size();) {
      const std::size_t end = std::min(lines.find('\n', at), lines.size());
      sheet_.text({left, y_}, std::string_view(lines).substr(at, end - at), face, colour);
      y_ += metrics_.height(face) * 1.3F;
      at = end + 1;
    }
  }

  void paint_heading() {
    const Scenario& scenario = recording_.scenario;
    const std::string& title = !options_.title.empty() ? options_.title : scenario.title.empty() ? scenario.name : scenario.title;
    const bool is_long = is_slide() && metrics_.width(Face::title, title) > right() - margin();
    write(title, is_long ? Face::strong : Face::title, look_.ink, margin());
    if (!scenario.question.empty() && !is_slide()) write(scenario.question, Face::text, look_.quiet, margin());
    y_ += em(is_slide() ? 0 : 0.35F);
    const float left = margin() + em(1.4F), x = margin() + em(0.45F), y = y_ + em(0.52F), s = em(0.42F);
    const std::string& summary = recording_.scene.service_summary;
    if (recording_.verdict.passed() && !recording_.is_clean()) {
      tell(recording_.conclusion_with_warning() + (is_slide() && !summary.empty() ? " " + summary : ""), look_.ink, left);
    } else if (recording_.verdict.passed()) {
      sheet_.line({x - s, y}, {x - s * 0.2F, y + s * 0.8F}, look_.good, em(0.14F));
      sheet_.line({x - s * 0.2F, y + s * 0.8F}, {x + s, y - s * 0.8F}, look_.good, em(0.14F));
      tell(recording_.conclusion_with_warning() + (is_slide() && !summary.empty() ? " " + summary : ""), look_.good, left);
    } else {
      const Point sign[3] = {{x, y - s}, {x + s * 1.1F, y + s * 0.85F}, {x - s * 1.1F, y + s * 0.85F}};
      sheet_.polygon(sign, look_.danger);
      if (const std::optional<ReportedFailure>& failure = recording_.run.reported_failure) {
        write(failure->headline, Face::text, look_.danger_text, left);
        for (const std::string& sentence : failure->schedule) write(sentence, Face::text, look_.ink, left);
      } else {
        tell(recording_.conclusion_with_warning(), look_.danger_text, left);
      }
    }
    if (!is_slide()) {
      if (recording_.headline) tell(short_text_of(recording_.run.violations[*recording_.headline]), look_.ink, left);
    }
    if (!summary.empty() && (!recording_.verdict.passed() || !is_slide())) tell(summary, look_.ink, left);
    if (summary.empty() && is_slide() && !shares_slide()) tell_root_cause(left);
    y_ += em(is_slide() ? 0.2F : 0.6F);
  }
  /// The cause's reason, if a line holds it.
  void tell_root_cause(float left) {
    const std::string& clause = recording_.cause.reason;
    if (clause.empty()) return;
    if (metrics_.width(Face::text, clause) <= right() - left) write(clause, Face::text, look_.ink, left);
  }
  void tell(std::string_view sentence, Colour colour, float left) {
    write(sentence, Face::text, colour, left);
  }

  /// `height`: how much room there is; 0: as much as they like.
  Signs paint_lanes(float height) {
    TimelineInput input{.recording = recording_,
                        .axis = options_.axis != nullptr ? *options_.axis : excerpt_.axis,
                        .look = look_,
                        .metrics = metrics_,
                        .width = format_.width - 2 * inset(),
                        .height = 1000,
                        .details = options_.details,
                        .from_afar = is_slide(),
                        .overview = false,
                        .folding = options_.axis == nullptr ? &excerpt_.folding : options_.all_lanes ? nullptr : &recording_.folding,
                        .messages = options_.messages,
                        .every_message = options_.axis != nullptr,
                        .cause = options_.cause,
                        .can_scroll = false,
                        .steps_are_listed = options_.occasion != Occasion::bare};
    input.view = options_.view;
    if (options_.axis == nullptr) input.view.fit_all(excerpt_.axis);
    const Layout layout = lay_out(input);
    // Few lanes are higher, so that messages are less steep.
    input.height =
        layout.lanes.top + layout.lanes_wanted * std::clamp(em(20) / std::max(layout.lanes_wanted, 1.0F), 1.0F, 1.7F);
    if (height > 0) input.height = std::min(height - em(0.9F), is_slide() ? height : input.height);
    const TimelinePicture picture = paint_timeline(input);
    sheet_.add(picture.sheet, {inset(), y_});
    y_ += input.height + em(0.9F);
    return picture.signs;
  }

  void paint_caption(const Cause& cause) {
    if (cause.steps.empty()) return;
    const Face face = format_.height > 0 ? Face::small : Face::text;
    if (!cause.reason.empty()) write(cause.reason, Face::strong, look_.ink, margin());
    for (std::size_t i = 0; i < cause.steps.size(); ++i) {
      y_ += em(0.08F);
      paint_step_number(sheet_, look_, metrics_, {margin() + em(0.55F), y_ + metrics_.height(face) * 0.52F}, i + 1, cause.steps[i]);
      write(timed_text_of(cause.steps[i]) + '.', face, look_.ink, margin() + em(1.5F));
    }
    if (!cause.remark.empty()) write(cause.remark, Face::small, look_.quiet, margin());
    y_ += em(0.7F);
  }

  void paint_foot(const Signs& signs) {
    if (options_.occasion == Occasion::bare) return;
    if (!is_slide()) paint_caption(options_.cause != nullptr ? *options_.cause : recording_.cause);
    if (!shares_slide()) paint_legend(signs);
    for (const std::string& step : options_.steps) write(step, Face::small, look_.ink, margin());
    if ((options_.has_heading && !is_slide()) || !excerpt_.left_out.empty()) paint_notes();
    y_ += em(is_slide() ? 0.3F : 0.8F);
  }

  void paint_legend(const Signs& signs) {
    float x = margin();
    bool is_empty = true;
    const auto explains = [&](Sign sign) {
      const std::string_view words = explain(sign);
      const float wide = em(2.7F) + metrics_.width(Face::small, words);
      if (x + wide > right() && x > margin()) {
        if (options_.occasion == Occasion::slide) return;
        x = margin();
        y_ += em(1.5F);
      }
      paint_sign(sheet_, look_, metrics_.em(), {x, y_}, sign);
      sheet_.text({x + em(2.7F), y_ + em(0.6F) - metrics_.height(Face::small) * 0.55F}, words, Face::small, look_.quiet);
      x += wide + em(1.3F);
      is_empty = false;
    };
    if (is_slide()) {
      for (const Sign sign : signs_of_a_slide)
        if (signs.test(static_cast<std::size_t>(sign))) explains(sign);
    } else {
      for (std::size_t i = 0; i < signs.size(); ++i)
        if (signs.test(i)) explains(static_cast<Sign>(i));
    }
    if (!is_empty || !is_slide()) y_ += em(is_slide() ? 1.4F : 1.7F);
  }

  void paint_notes() {
    const Scenario& scenario = recording_.scenario;
    if (options_.occasion == Occasion::handout && !scenario.exercise.empty()) {
      write("Exercise: " + scenario.exercise, Face::text, look_.ink, margin());
      y_ += em(0.4F);
    }
    const ScenarioRole role = recording_.trace().scenario_role();
    std::string words = !options_.has_heading || is_slide() || role == ScenarioRole::none ? ""
                        : role == ScenarioRole::guides
                            ? scenario.name + ", with a real library and real servers"
                            : fmt::format("{}, seed {}, algorithm {}", scenario.name, recording_.run.seed,
                                          title_of_lock(scenario.algorithm));
    if (!recording_.trace().observed().server_state && recording_.story.keys.empty() && !words.empty())
      words += ", whose lock records were not observed";
    for (const std::string& phrase : excerpt_.left_out)
      if (options_.axis == nullptr) words += (words.empty() ? "" : " \u00b7 ") + phrase;
    write(words, Face::small, look_.quiet, margin());
  }

  const Recording& recording_;
  const StillOptions& options_;
  const Format& format_;
  const Excerpt excerpt_;
  const FontMetrics& metrics_;
  const Look look_;
  Sheet sheet_;
  float y_ = 0;
};

}  // namespace

Still draw_still(const Recording& recording, const StillOptions& options, const Format& format,
                 const FontMetrics& metrics) {
  return StillPainter(recording, options, format, metrics).paint();
}

Still draw_still(const Recording& recording, const StillOptions& options) {
  const Format format = format_for(options.occasion);
  return draw_still(recording, options, format, format.metrics());
}

std::string still_svg(const Recording& recording, const StillOptions& options) {
  return svg_of(drawing_of({{recording, options}}));
}

Drawing drawing_of(std::vector<FigurePart> parts) {
  const Occasion occasion = parts.front().options.occasion;
  Format format = format_for(occasion);
  // Two runs share one slide, with smaller letters.
  if (occasion == Occasion::slide && parts.size() > 1) format = {format.width, format.height / 2, format.em * 0.6F, format.least * 0.6F};
  return {occasion, format, [parts = std::move(parts)](std::size_t, const Format& each, const FontMetrics& metrics) {
            Still all{{}, FontMetrics(metrics), each.width, 0};
            for (const FigurePart& part : parts) {
              const Still one = draw_still(part.recording, part.options, each, metrics);
              all.sheet.add(one.sheet, {0, all.height});
              all.height += one.height;
            }
            return all;
          }};
}

}  // namespace lockstep::picture
