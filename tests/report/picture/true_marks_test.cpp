// What the timeline draws is read back from its primitives and compared with the run, for the whole catalogue.
#include <array>
#include <catch2/catch_test_macros.hpp>
#include <cmath>

#include "lab/report/picture/timeline.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::picture {
namespace {

struct ReadBack {
  const TimelineInput& input;
  const TimelinePicture& picture;
  std::size_t& marks;  ///< counts those that were compared

  float x_of(double time) const {
    const Area& plot = picture.layout.plot;
    return plot.left +
           static_cast<float>((input.axis.position(time) - input.view.begin) / input.view.length()) * plot.width();
  }

  bool ticks_stand_at_their_values() const {
    const Area& ruler = picture.layout.ruler;
    float line = -1;
    for (const Primitive& one : picture.sheet.primitives()) {
      if (one.kind == Primitive::Shape::line && one.area.bottom == ruler.bottom && one.area.left == one.area.right)
        line = one.area.left;
      if (one.kind != Primitive::Shape::text || !ruler.contains({one.area.left, one.area.top}) || one.area.top > 8)
        continue;
      ++marks;
      if (std::fabs(x_of(std::stod(std::string(picture.sheet.words_of(one))) * 1e9) - line) > 0.5F) return false;
    }
    return true;
  }

  bool crosses_are_at_destinations() const {
    for (const std::uint32_t index : picture.drawn) {
      const Arrow& arrow = input.recording.scene.arrows[index];
      if (!arrow.is_lost) continue;
      ++marks;
      const LaneBox& lane = picture.layout.boxes[arrow.to];
      const auto is_cross = [&](const Primitive& one) {
        const float y = (one.area.top + one.area.bottom) / 2;
        return one.kind == Primitive::Shape::line && one.colour.red == input.look.danger.red &&
               one.area.left != one.area.right && lane.top <= y && y <= lane.bottom &&
               one.area.right >= x_of(static_cast<double>(arrow.sent));
      };
      if (std::none_of(picture.sheet.primitives().begin(), picture.sheet.primitives().end(), is_cross)) return false;
    }
    return true;
  }
};

TEST_CASE("ticks stand at their values, and lost messages end at their destinations") {
  const Look look(Theme::dark);
  const FontMetrics metrics(16);
  std::array<std::size_t, 2> marks{};
  for (const std::string& file : quick::sample(scenarios_below(LOCKSTEP_SOURCE_DIR "/scenarios").files, 10)) {
    const RecordingPtr recording = record(read_scenario_file(file).scenario.value());
    for (const Scale scale : {Scale::linear, Scale::steps, Scale::compressed}) {
      const Axis axis = recording->scene.axis(scale);
      for (const bool is_zoomed : {false, true}) {
        INFO(file << ", " << name_of(scale) << (is_zoomed ? ", zoomed" : ""));
        TimelineInput input{.recording = *recording,
                            .axis = axis,
                            .look = look,
                            .metrics = metrics,
                            .width = 1020,
                            .height = 620,
                            .details = is_zoomed,
                            .folding = is_zoomed ? nullptr : &recording->folding};
        input.view.fit_all(axis);
        if (is_zoomed) input.view.zoom(axis, 0.31, 0.17);
        const TimelinePicture picture = paint_timeline(input);
        CHECK(ReadBack{input, picture, marks[0]}.ticks_stand_at_their_values());
        CHECK(ReadBack{input, picture, marks[1]}.crosses_are_at_destinations());
      }
    }
  }
  for (const std::size_t count : marks) CHECK(count > quick::or_full(25U, 500U));
}

using Matrix = std::array<std::array<double, 3>, 3>;

std::array<double, 3> times(const Matrix& matrix, const std::array<double, 3>& v) {
  std::array<double, 3> product{};
  for (std::size_t i = 0; i < 3; ++i) product[i] = matrix[i][0] * v[0] + matrix[i][1] * v[1] + matrix[i][2] * v[2];
  return product;
}

/// In Ottosson's Oklab (2020), as an eye sees it that `eye` simulates.
std::array<double, 3> seen(Colour colour, const Matrix& eye) {
  const auto linear = [](double level) { return std::pow((level / 255 + 0.055) / 1.055, 2.4); };
  std::array<double, 3> v = times(eye, {linear(colour.red), linear(colour.green), linear(colour.blue)});
  for (double& part : v) part = std::clamp(part, 0.0, 1.0);
  v = times({{{0.4122, 0.5363, 0.0514}, {0.2119, 0.6807, 0.1074}, {0.0883, 0.2817, 0.63}}}, v);
  for (double& part : v) part = std::cbrt(part);
  return times({{{0.2105, 0.7936, -0.0041}, {1.978, -2.4286, 0.4506}, {0.0259, 0.7828, -0.8087}}}, v);
}

TEST_CASE("no client's colour resembles a violation's, also without one kind of cone") {
  // Machado, Oliveira and Fernandes (2009), at full severity.
  const std::array<Matrix, 4> eyes = {{{{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}},
                                       {{{0.152, 1.053, -0.205}, {0.115, 0.786, 0.099}, {-0.004, -0.048, 1.052}}},
                                       {{{0.367, 0.861, -0.228}, {0.280, 0.673, 0.047}, {-0.012, 0.043, 0.969}}},
                                       {{{1.256, -0.077, -0.179}, {-0.078, 0.931, 0.148}, {0.005, 0.691, 0.304}}}}};
  const auto least_distance = [&](Colour a, Colour b) {
    double least = 1;
    for (const Matrix& eye : eyes) {
      const std::array<double, 3> x = seen(a, eye), y = seen(b, eye);
      least = std::min(least, std::hypot(x[0] - y[0], x[1] - y[1], x[2] - y[2]));
    }
    return least;
  };
  CHECK(least_distance(Colour(0xE69F00), Colour(0xF0702A)) < 0.1);  // amber and orange
  for (const Look& look : {Look(Theme::dark), Look(Theme::light)})
    for (const Colour client : look.clients) CHECK(least_distance(client, look.danger) > 0.15);
}

}  // namespace
}  // namespace lockstep::picture
