// Distributions: a duration, percentiles, or an object with one key; measured values from a file beside the scenario.
#include <algorithm>
#include <filesystem>
#include <system_error>

#include "lab/input/limits.hpp"
#include "lab/input/portable_path.hpp"
#include "lab/measurements/measurements.hpp"
#include "lab/scenario/format/reader_parts.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/units.hpp"

namespace lockstep::reading {
namespace {

const std::string a_distribution = std::string(a_duration) + " or a distribution";

/// A required member of a distribution; nothing, after a problem, when it is missing.
std::optional<JsonCursor> need(ObjectCursor& object, std::string_view key, std::string expected) {
  auto at = object.take(key);
  if (!at) object.missing(key, std::move(expected));
  return at;
}

std::optional<Distribution> read_uniform(const JsonCursor& at) {
  const auto ends = at.elements("[min, max], such as [\"1ms\", \"4ms\"]");
  if (!ends) return std::nullopt;
  if (ends->size() != 2) {
    at.expected("[min, max], such as [\"1ms\", \"4ms\"]");
    return std::nullopt;
  }
  const auto min = (*ends)[0].duration();
  const auto max = (*ends)[1].duration();
  if (!min || !max) return std::nullopt;
  if (*min > *max) {
    (*ends)[1].expected("at least the minimum (" + format_duration(*min) + ")");
    return std::nullopt;
  }
  return Distribution::uniform(*min, *max);
}

std::optional<Distribution> read_normal(const JsonCursor& at) {
  ObjectCursor object(at, ObjectKind::normal, "an object with \"mean\" and \"sd\"");
  if (!object) return std::nullopt;
  const auto mean_at = need(object, "mean", "the mean");
  const auto sd_at = need(object, "sd", "the standard deviation");
  const auto min_at = object.take("min"), max_at = object.take("max");
  const auto mean = mean_at ? mean_at->duration() : std::nullopt;
  const auto sd = sd_at ? sd_at->duration() : std::nullopt;
  const auto min = min_at ? min_at->duration() : std::optional(Duration(0));
  auto max = max_at ? max_at->duration() : std::optional(limits::any_duration);
  if (!mean || !sd || !min || !max) return std::nullopt;
  if (!max_at && *sd <= (limits::any_duration - *mean) / 8) max = *mean + 8 * *sd;
  if (*min > *mean) {
    min_at->expected("at most the mean (" + format_duration(*mean) + ")");
    return std::nullopt;
  }
  if (*max < *mean) {
    max_at->expected("at least the mean (" + format_duration(*mean) + ")");
    return std::nullopt;
  }
  if (*sd == Duration(0)) return Distribution::constant(*mean);
  return Distribution::normal(*mean, *sd, *min, *max);
}

// --- percentiles: {"median": "50ms", "p99.9": "5s"} ---

/// Is this key meant as one, rightly written or not?
bool means_percentile(std::string_view key) {
  return key == "median" || (key.size() > 1 && (key[0] == 'p' || key[0] == 'P') && key[1] >= '0' && key[1] <= '9');
}

/// Is there a percentile, rightly written or not, beside those that a "lognormal" has always had?
bool has_percentiles(const JsonCursor& at, bool of_lognormal = false) {
  if (!at.is_object()) return false;
  const auto& members = at.value().get_ref<const Json::object_t&>();
  return std::any_of(members.begin(), members.end(), [of_lognormal](const auto& member) {
    return means_percentile(member.first) && !(of_lognormal && (member.first == "median" || member.first == "p99"));
  });
}

/// "p999" is a common way to write p99.9.
std::string suggest_percentile(std::string key) {
  key.front() = 'p';
  if (key.find_first_not_of('9', 1) == std::string::npos && key.size() > 3) key.insert(3, ".");
  return parse_percentile(key) ? key : "";
}

std::optional<Distribution> read_percentiles(const JsonCursor& at) {
  struct Point {
    double percent;
    Duration value;
    JsonCursor at;
  };
  std::vector<Point> points;
  bool good = true;
  const auto members = at.members();
  for (const JsonCursor::Member& member : *members) {
    const std::size_t before = at.problems().count();
    const bool is_maximum = member.key == "max" || member.key == "p100";
    const auto percent = is_maximum ? std::optional(100.0) : parse_percentile(member.key);
    if (!is_maximum && !means_percentile(member.key)) {
      member.value.complain("is not a percentile, unlike the other keys here");
    } else if (!percent) {
      at.problems().add({member.value.pointer(), "a percentile between p0 and p100, such as \"p99.9\"",
                         quote(member.key), suggest_percentile(member.key)});
    } else if (const auto value = member.value.positive_duration()) {
      points.push_back({*percent, *value, member.value});
    }
    good = good && at.problems().count() == before;
  }
  if (!good) return std::nullopt;
  if (points.size() < 2) {
    at.expected("two percentiles or more, such as {\"median\": \"50ms\", \"p99.9\": \"5s\"}", "one");
    return std::nullopt;
  }
  if (points.size() > limits::percentiles) {
    at.expected("at most " + std::to_string(limits::percentiles) + " percentiles", std::to_string(points.size()));
    return std::nullopt;
  }
  std::stable_sort(points.begin(), points.end(), [](const Point& a, const Point& b) { return a.percent < b.percent; });
  std::vector<Percentile> given;
  for (const Point& point : points) {
    if (!given.empty()) {
      const Percentile& last = given.back();
      const std::string before = (last.percent == 50 ? "the " : "") + name_of_percentile(last.percent);
      if (point.percent == last.percent) {
        point.at.complain("is " + before + " again");
        return std::nullopt;
      }
      const bool only_caps = given.size() > 1 && point.percent == 100 && point.value == last.value;
      if (point.value <= last.value && !only_caps) {
        point.at.expected("more than " + before + " (" + format_duration(last.value) + ")");
        return std::nullopt;
      }
    }
    given.push_back({point.percent, point.value});
  }
  const Distribution distribution = Distribution::percentiles(std::move(given));
  // Two neighbours far apart would make a tail that no run of any length could hold.
  if (distribution.expected() > limits::any_duration) {
    at.expected("percentiles with a mean below " + format_duration(limits::any_duration),
                "a tail that is too heavy");
    return std::nullopt;
  }
  return distribution;
}

std::optional<Distribution> read_lognormal(const JsonCursor& at) {
  if (has_percentiles(at, true)) return read_percentiles(at);
  ObjectCursor object(at, ObjectKind::lognormal, "an object with \"median\" and \"p99\" or \"sigma\"");
  if (!object) return std::nullopt;
  const auto median_at = need(object, "median", "the median");
  const auto p99_at = object.take("p99"), sigma_at = object.take("sigma");
  const auto median = median_at ? median_at->positive_duration() : std::nullopt;
  if (p99_at && sigma_at) {
    sigma_at->complain("contradicts \"p99\": use only one of them");
    return std::nullopt;
  }
  if (!p99_at && !sigma_at) {
    object.missing("p99", "\"p99\" or \"sigma\"");
    return std::nullopt;
  }
  if (sigma_at) {
    const auto sigma = sigma_at->number(1e-9, 10, "a number above 0, at most 10");
    if (!median || !sigma) return std::nullopt;
    return Distribution::lognormal(*median, *sigma);
  }
  const auto p99 = p99_at->positive_duration();
  if (!median || !p99) return std::nullopt;
  if (*p99 <= *median) {
    p99_at->expected("more than the median (" + format_duration(*median) + ")");
    return std::nullopt;
  }
  return Distribution::lognormal_p99(*median, *p99);
}

std::optional<Distribution> read_exponential(const JsonCursor& at) {
  if (at.is_text()) {
    const auto mean = at.positive_duration();
    if (!mean) return std::nullopt;
    return Distribution::exponential(*mean);
  }
  ObjectCursor object(at, ObjectKind::exponential, "the mean, such as \"5ms\", or an object with \"mean\"");
  if (!object) return std::nullopt;
  const auto mean_at = need(object, "mean", "the mean");
  const auto min_at = object.take("min");
  const auto mean = mean_at ? mean_at->positive_duration() : std::nullopt;
  const auto min = min_at ? min_at->duration() : std::optional(Duration(0));
  if (!mean || !min) return std::nullopt;
  if (*min > *mean) {
    min_at->expected("at most the mean (" + format_duration(*mean) + ")");
    return std::nullopt;
  }
  return Distribution::exponential(*mean, *min);
}

std::optional<Distribution> read_pareto(const JsonCursor& at) {
  ObjectCursor object(at, ObjectKind::pareto, "an object with \"min\" and \"alpha\"");
  if (!object) return std::nullopt;
  const auto min_at = need(object, "min", "the minimum");
  const auto alpha_at = need(object, "alpha", "the exponent");
  const auto min = min_at ? min_at->positive_duration() : std::nullopt;
  const auto alpha = alpha_at ? alpha_at->number(0.1, 1000, "a number from 0.1 to 1000") : std::nullopt;
  if (!min || !alpha) return std::nullopt;
  return Distribution::pareto(*min, *alpha);
}

// --- measured values ---

/// The path of the file, or nothing after a problem at `at`.
std::optional<std::string> measurements_path(const JsonCursor& at, const std::string& file,
                                             const std::string& directory) {
  // Only beside the scenario or below: a scenario from a stranger must not read whatever it likes.
  const std::filesystem::path relative(portable_path(directory, file));
  bool climbs = file.empty() || relative.is_absolute();
  for (const std::filesystem::path& part : relative) climbs = climbs || part == "..";
  if (climbs) {
    at.expected("a file in the scenario's folder or below it");
    return std::nullopt;
  }
  const std::filesystem::path path = std::filesystem::path(directory) / relative;
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(path, error);
  if (status.type() != std::filesystem::file_type::regular) {
    const bool directory_there = status.type() == std::filesystem::file_type::directory;
    at.expected("a CSV file", describe(at.value()) + (directory_there                   ? ", which is a directory"
                                                      : std::filesystem::exists(status) ? ", which is not a regular file"
                                                                                        : ", which does not exist"));
    return std::nullopt;
  }
  return path.string();
}

MeasurementOptions read_measurement_options(ObjectCursor& object) {
  MeasurementOptions options;
  if (const auto at = object.take("unit"); at && one_of(*at, "a unit", {"ns", "us", "ms", "s", "min", "h"})) {
    options.unit = unit_named(at->value().get_ref<const std::string&>());
  }
  if (const auto at = object.take("column")) {
    if (at->is_text()) {
      options.column = at->value().get<std::string>();
    } else {
      options.column_number = static_cast<std::size_t>(at->natural(1, 10'000).value_or(0));
    }
  }
  if (const auto at = object.take("decimal")) options.decimal_mark = at->word({".", ","}) == std::size_t{1} ? ',' : '.';
  options.prefers_first_column = options.unit.has_value();  // stored scenarios rely on it, and all of them have a unit
  return options;
}

std::optional<Distribution> read_empirical(const JsonCursor& at, const Reading& reading) {
  if (at.is_array()) {
    std::vector<Duration> values;
    bool good = true;
    const auto elements = at.elements();
    for (const JsonCursor& element : *elements) {
      const auto value = element.duration();
      good = good && value.has_value();
      values.push_back(value.value_or(Duration(0)));
    }
    if (!good) return std::nullopt;
    if (values.empty()) {
      at.expected("at least one duration");
      return std::nullopt;
    }
    return Distribution::empirical(std::move(values));
  }
  ObjectCursor object(at, ObjectKind::empirical, "an array of durations, or an object with \"file\"");
  if (!object) return std::nullopt;
  const auto file_at = need(object, "file", "the name of a CSV file");
  const std::size_t before = at.problems().count();
  MeasurementOptions options = read_measurement_options(object);
  options.wants_one_way_delays = at.pointer().ends_with("/one_way_delay/empirical");
  const auto file = file_at ? file_at->text("the name of a CSV file") : std::nullopt;
  const auto path = file ? measurements_path(*file_at, *file, reading.base_directory) : std::nullopt;
  if (!path || at.problems().count() != before) return std::nullopt;
  MeasurementsResult result = read_measurements_file(*path, options);
  for (Problem& problem : result.problems) {
    problem.pointer = object.pointer_of(problem.pointer.empty() ? "file" : problem.pointer);
    at.problems().add(std::move(problem));
  }
  if (!result.measurements) return std::nullopt;
  reading.notes.insert(result.measurements->summary);
  return result.measurements->distribution;
}

}  // namespace

std::optional<Distribution> read_distribution(const JsonCursor& at, const Reading& reading) {
  if (at.is_text()) {
    const auto value = at.duration();
    if (!value) return std::nullopt;
    return Distribution::constant(*value);
  }
  if (has_percentiles(at)) return read_percentiles(at);
  ObjectCursor object(at, ObjectKind::distribution, a_distribution);
  if (!object) return std::nullopt;
  const std::vector<std::string> kinds = names_of(distribution_words());
  const std::vector<std::string> present = object.present(kinds);
  if (present.size() != 1) {
    at.expected("percentiles such as \"median\" and \"p99.9\", or exactly one of " + quoted_choice(kinds),
                present.empty() ? "none of them" : "\"" + present[0] + "\" and \"" + present[1] + "\"");
    return std::nullopt;
  }
  const std::string& kind = present[0];
  const JsonCursor value = *object.take(kind);
  if (kind == "constant") {
    const auto duration = value.duration();
    if (!duration) return std::nullopt;
    return Distribution::constant(*duration);
  }
  if (kind == "uniform") return read_uniform(value);
  if (kind == "normal") return read_normal(value);
  if (kind == "lognormal") return read_lognormal(value);
  if (kind == "exponential") return read_exponential(value);
  if (kind == "pareto") return read_pareto(value);
  return read_empirical(value, reading);
}

std::optional<Distribution> read_positive_distribution(const JsonCursor& at, const Reading& reading) {
  auto result = read_distribution(at, reading);
  if (result && result->expected() <= Duration(0)) {
    at.expected("a duration longer than zero");
    return std::nullopt;
  }
  return result;
}

}  // namespace lockstep::reading
