#include "lab/report/chart/scales.hpp"

#include <algorithm>
#include <cmath>

#include "lab/report/chart/canvas.hpp"

namespace lockstep::chart {

Scale value_scale_of(const Chart& chart) {
  const Interval range = range_of(chart);
  if (chart.form == Form::heat_map || range.low < 0 || range.high == 0) return Scale::linear;
  if (chart.y_scale != Scale::automatic) return chart.y_scale;
  double least = range.high;
  for (const Cell& cell : chart.cells)
    if (cell.estimate) least = std::min(least, cell.estimate->value);
  return chart.form == Form::curves && least > 0 && range.high * 1.05 / least >= 100 ? Scale::log : Scale::linear;
}

Scale column_scale_of(const Chart& chart) {
  const std::vector<double>& values = chart.columns.positions;
  if (values.empty() || values.front() <= 0) return Scale::linear;
  if (chart.x_scale != Scale::automatic) return chart.x_scale;
  const bool is_geometric = values.size() > 2 && values.back() >= 16 * values.front() &&
                            values[(values.size() - 1) / 2] < values.back() / 3.5;
  return is_geometric ? Scale::log : Scale::linear;
}

std::string_view words_of_scale(Scale scale) {
  return scale == Scale::log ? ", log scale" : scale == Scale::nines ? ", log scale of nines" : "";
}

ValueAxis::ValueAxis(const Chart& chart, float from, float to, double headroom)
    : scale_(value_scale_of(chart)), pixels_(pixels_of(chart, from, to, headroom)) {}

double ValueAxis::transformed(double value) const {
  return scale_ == Scale::nines ? -std::log10(std::max(1 - value, 1e-12)) : value;
}

bool ValueAxis::can_show(double value) const {
  return scale_ == Scale::log ? value > 0 : scale_ != Scale::nines || value < 1;
}

double ValueAxis::bound_of(const Estimate& estimate) const {
  return scale_ == Scale::log ? estimate.interval.high : estimate.interval.low;
}

ChartScale ValueAxis::pixels_of(const Chart& chart, float from, float to, double headroom) const {
  const Interval range = range_of(chart);
  const double roomy = range.high * (1 + headroom),
               high = chart.unit == MetricUnit::share ? std::min(1.0, roomy) : roomy;
  if (scale_ == Scale::linear) return {range.low, high, from, to, false};
  double least = HUGE_VAL, most = 0;
  for (const Cell& cell : chart.cells) {
    if (!cell.estimate) continue;
    const double shown = can_show(cell.estimate->value) ? cell.estimate->value : bound_of(*cell.estimate);
    if (!can_show(shown)) continue;
    least = std::min(least, transformed(shown));
    most = std::max(most, transformed(shown));
  }
  if (least > most) least = most = 1;
  if (scale_ == Scale::nines) return {std::max(0.0, std::floor(least - 0.2)), std::ceil(most + 0.1), from, to, false};
  return {std::pow(10.0, std::floor(std::log10(least * 0.999))), std::max(high, most), from, to, true};
}

std::vector<double> ValueAxis::ticks() const {
  if (scale_ != Scale::nines) return pixels_.ticks();
  std::vector<double> ticks;
  for (int nines = 0; nines <= 9; ++nines)
    if (pixels_(nines - 0.01) != pixels_(nines + 0.01)) ticks.push_back(1 - std::pow(10.0, -nines));
  return ticks;
}

}  // namespace lockstep::chart
