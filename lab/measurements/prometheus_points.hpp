// The samples in a Prometheus scrape or in the JSON result of a query, before they are put together as metrics.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lab/input/problem.hpp"

namespace lockstep::measuring {

using Labels = std::map<std::string, std::string>;

struct Series {
  std::string name;  ///< empty in the result of an aggregation
  Labels labels;
};

struct Point {
  Series series;
  std::string value;
  std::size_t line = 0;  ///< 0 in JSON
};

/// Removes `name{label="value",...}` or `{"name","label"="value",...}` from the front.
std::optional<Series> take_series(std::string_view& text);

bool is_prometheus_json(std::string_view text);

/// Of a range query, the last point of each series.
std::vector<Point> read_points(std::string_view text, Problems& problems);

/// Nothing unless the whole text is a finite number that is not negative.
std::optional<double> parse_amount(const std::string& text);

Problem problem_at(const Point& point, std::string_view expected, std::string found);

}  // namespace lockstep::measuring
