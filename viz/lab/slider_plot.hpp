// Which slider is plotted, and its curve so far. It is measured on a thread of its own.
#pragma once

#include <optional>
#include <string>

#include "viz/lab/failure_curve.hpp"
#include "viz/lab/latest.hpp"

namespace lockstep::viz {

class SliderPlot {
 public:
  /// Begins anew, unless `json` differs from what is plotted only in the seed and in this value, within its range.
  void show(const Json& json, const std::string& file, const Parameter& parameter);
  void close();
  /// Takes over what has been published.
  void pump();
  bool is_busy() const { return is_busy_; }

  /// With the range and the value that it had when the curve began. Nothing: no slider is plotted.
  const std::optional<Parameter>& parameter() const { return parameter_; }
  bool shows(const std::string& pointer) const { return parameter_ && parameter_->pointer == pointer; }
  const FailureCurve& curve() const { return curve_; }
  /// From which the seeds of the runs are derived.
  std::uint64_t seed() const { return json_.value("seed", std::uint64_t{1}); }
  /// The point that is written like this, such as "30s"; or nullptr.
  const CurvePoint* point_at(const std::string& value) const;

 private:
  std::optional<Parameter> parameter_;
  Json json_;
  FailureCurve curve_;
  bool is_busy_ = false;
  Latest<FailureCurve> worker_;
};

}  // namespace lockstep::viz
