#include "lab/measurements/prometheus_points.hpp"

#include <cmath>
#include <cstdlib>

#include "lab/input/json_text.hpp"
#include "lab/input/scanning.hpp"
#include "lab/measurements/formats.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

std::optional<std::string> take_quoted(std::string_view& text) {
  if (!skip(text, "\"")) return std::nullopt;
  std::string value;
  while (!skip(text, "\"")) {
    const bool is_escaped = skip(text, "\\");
    if (text.empty()) return std::nullopt;
    value += is_escaped && text[0] == 'n' ? '\n' : text[0];
    text.remove_prefix(1);
  }
  return value;
}

std::vector<Point> points_of_scrape(std::string_view text, Problems& problems) {
  std::vector<Point> points;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view line = stripped(take_line(text));
    if (line.empty() || line.starts_with('#')) continue;
    std::string_view rest = line;
    if (std::optional<Series> series = take_series(rest)) {
      take_while(rest, " \t=>");  // promtool prints "=>"
      points.push_back({std::move(*series), std::string(take_until(rest, blanks)), number});
    } else if (contains(line, "_bucket")) {
      problems.add(problem_in_line(number, "a bucket such as name_bucket{le=\"0.5\"} 12", quote(line)));
    }
  }
  return points;
}

/// Null if there is none.
const Json& member_of(const Json& object, const char* key) {
  static const Json none;
  const auto found = object.find(key);
  return found == object.end() ? none : *found;
}

std::string text_of_scalar(const Json& value) {
  return value.is_string() ? value.get<std::string>() : compact_text(value);
}

std::optional<Point> point_of_result(const Json& result) {
  const Json& range = member_of(result, "values");
  const Json& pair = range.is_array() && !range.empty() ? range.back() : member_of(result, "value");
  const Json& labels = member_of(result, "metric");
  if (!pair.is_array() || pair.size() != 2 || !labels.is_object()) return std::nullopt;
  Point point{.value = text_of_scalar(pair[1])};
  for (const auto& label : labels.items()) {
    (label.key() == "__name__" ? point.series.name : point.series.labels[label.key()]) = text_of_scalar(label.value());
  }
  return point;
}

std::vector<Point> points_of_query(std::string_view text, Problems& problems) {
  Problems syntax;
  const std::optional<Json> json = parse_json(text, syntax);
  if (!json) {
    const Problem problem = syntax.take().back();
    problems.add({"", problem.expected + (problem.pointer.empty() ? "" : " in " + problem.pointer), problem.found, ""});
    return {};
  }
  if (const Json& error = member_of(*json, "error"); !error.is_null()) {
    problems.add({"", "the result of a Prometheus query", "its error " + quote(text_of_scalar(error)), ""});
    return {};
  }
  const Json& data = json->contains("data") ? member_of(*json, "data") : *json;
  const Json& results = data.is_array() ? data : member_of(data, "result");
  std::vector<Point> points;
  for (const Json& result : results) {
    if (result.contains("histogram") || result.contains("histograms")) {
      problems.add({"", "classic buckets or quantiles",
                    "a native histogram; query histogram_quantile() of it, and "
                    "type the percentiles",
                    ""});
      return {};
    }
    if (std::optional<Point> point = point_of_result(result)) points.push_back(std::move(*point));
  }
  if (points.empty()) problems.add({"", "series in the result of the Prometheus query", "none", ""});
  return points;
}

}  // namespace

std::optional<Series> take_series(std::string_view& text) {
  Series series{.name = std::string(take_until(text, "{ \t,;\""))};
  take_while(text, blanks);
  if (!skip(text, "{")) return series;
  for (take_while(text, blanks); !skip(text, "}"); take_while(text, ", \t")) {
    const std::optional<std::string> label =
        text.starts_with('"') ? take_quoted(text) : std::string(stripped(take_until(text, "=")));
    if (!label) return std::nullopt;
    if (!contains(take_while(text, "= "), "=")) {
      if (text.empty()) return std::nullopt;
      series.name = *label;
      continue;
    }
    const std::optional<std::string> value = take_quoted(text);
    if (!value) return std::nullopt;
    (*label == "__name__" ? series.name : series.labels[*label]) = *value;
  }
  return series;
}

bool is_prometheus_json(std::string_view text) {
  const std::string_view head = stripped(text).substr(0, 1024);
  if (!head.starts_with('{') && !head.starts_with('[')) return false;
  return contains(head, "\"resultType\"") || (contains(head, "\"status\"") && contains(head, "\"errorType\"")) ||
         (head.starts_with('[') && contains(head, "\"metric\"") && contains(head, "\"value"));
}

std::vector<Point> read_points(std::string_view text, Problems& problems) {
  return is_prometheus_json(text) ? points_of_query(text, problems) : points_of_scrape(text, problems);
}

std::optional<double> parse_amount(const std::string& text) {
  char* end = nullptr;
  const double amount = std::strtod(text.c_str(), &end);
  if (text.empty() || *end != '\0' || !std::isfinite(amount) || amount < 0) return std::nullopt;
  return amount;
}

Problem problem_at(const Point& point, std::string_view expected, std::string found) {
  if (point.line != 0) return problem_in_line(point.line, expected, std::move(found));
  return {"", std::string(expected) + " in the query's result", std::move(found), ""};
}

bool is_prometheus_text(std::string_view text) {
  if (is_prometheus_json(text)) return true;
  while (!text.empty()) {
    std::string_view line = stripped(take_line(text));
    if (line.starts_with("# TYPE ") &&
        is_among(line.substr(line.rfind(' ') + 1), {"histogram", "summary", "counter", "gauge"}))
      return true;
    if (line.starts_with('#') || !contains(line, "{")) continue;
    const std::optional<Series> series = take_series(line);
    if (series && (series->labels.contains("le") || series->labels.contains("quantile")) &&
        line.find_first_of(blanks) == 0)
      return true;
  }
  return false;
}

}  // namespace lockstep::measuring
