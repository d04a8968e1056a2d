// Where a chart's values lie on its axes.
#pragma once

#include "lab/report/chart/chart.hpp"
#include "lab/report/chart_scale.hpp"

namespace lockstep::chart {

/// The chart's own, or else the one that suits its values. Never automatic.
Scale value_scale_of(const Chart& chart);
Scale column_scale_of(const Chart& chart);

/// What follows an axis's title: ", log scale". Empty for a linear one.
std::string_view words_of_scale(Scale scale);

/// The values of a chart between two pixels.
class ValueAxis {
 public:
  /// `headroom`: the share by which a linear axis goes beyond the largest value.
  ValueAxis(const Chart& chart, float from, float to, double headroom);

  float operator()(double value) const { return static_cast<float>(pixels_(transformed(value))); }
  /// False for 0 on a logarithmic axis, and for 100 % on one of nines.
  bool can_show(double value) const;
  /// Of such a value: the end of its interval that can be shown.
  double bound_of(const Estimate& estimate) const;
  std::vector<double> ticks() const;
  bool is_linear() const { return scale_ == Scale::linear; }

 private:
  double transformed(double value) const;
  ChartScale pixels_of(const Chart& chart, float from, float to, double headroom) const;

  Scale scale_;
  ChartScale pixels_;
};

}  // namespace lockstep::chart
