#include "sim/kernel/math.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/format/write_parts.hpp"

namespace lockstep {
namespace {

using writing::duration;
using writing::number;

Duration whole(double ns) { return Duration(static_cast<std::int64_t>(ns)); }

/// Most files say "p99"; sigma is written where no p99 in whole nanoseconds gives exactly this one.
Json lognormal(const Distribution& distribution) {
  constexpr double z99 = 2.3263478740408408;
  const double p99 = static_cast<double>(distribution.base().count()) * math::exp(distribution.scale_ns() * z99);
  if (p99 < 1e18) {
    for (const int off : {0, 1, -1, 2, -2}) {
      const Duration candidate = whole(p99) + Duration(off);
      if (candidate > distribution.base() && Distribution::lognormal_p99(distribution.base(), candidate) == distribution)
        return {{"median", duration(distribution.base())}, {"p99", duration(candidate)}};
    }
  }
  return {{"median", duration(distribution.base())}, {"sigma", number(distribution.scale_ns())}};
}

}  // namespace

Json to_json(const Distribution& distribution) {
  switch (distribution.kind()) {
    case Distribution::Family::constant:
      return duration(distribution.base());
    case Distribution::Family::uniform:
      return {{"uniform", Json::array({duration(distribution.base()),
                                       duration(distribution.base() + Duration(static_cast<std::int64_t>(distribution.width() - 1)))})}};
    case Distribution::Family::normal:
      return {{"normal", Json{{"mean", duration(distribution.base())},
                              {"sd", duration(whole(distribution.scale_ns()))},
                              {"min", duration(distribution.cut_min())},
                              {"max", duration(distribution.cut_max())}}}};
    case Distribution::Family::lognormal:
      return {{"lognormal", lognormal(distribution)}};
    case Distribution::Family::exponential: {
      const Json mean = duration(distribution.base() + whole(distribution.scale_ns()));
      if (distribution.base() == Duration(0)) return {{"exponential", mean}};
      return {{"exponential", Json{{"mean", mean}, {"min", duration(distribution.base())}}}};
    }
    case Distribution::Family::pareto:
      return {{"pareto", Json{{"min", duration(distribution.base())}, {"alpha", number(distribution.scale_ns())}}}};
    case Distribution::Family::empirical: {
      Json values = Json::array();
      for (const Duration value : *distribution.values()) values.push_back(duration(value));
      return {{"empirical", std::move(values)}};
    }
    case Distribution::Family::percentiles: {
      Json object = Json::object();
      for (const Percentile& one : distribution.given())
        writing::append(object, name_of_percentile(one.percent), duration(one.value));
      return object;
    }
  }
  return nullptr;
}

}  // namespace lockstep
