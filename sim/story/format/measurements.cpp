#include "sim/story/format/measurements.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "sim/story/format/limits.hpp"
#include "sim/story/format/measurements/formats.hpp"
#include "sim/story/format/measurements/plain_text.hpp"

namespace lockstep {
namespace {

constexpr std::size_t gc_log_bytes = std::size_t{256} << 20;
constexpr std::size_t detection_bytes = std::size_t{1} << 20;

MeasurementFormat detect_measurement_format(std::string_view text) {
  const std::string_view head = text.substr(0, detection_bytes);
  if (measuring::is_gc_log(head)) return MeasurementFormat::gc_log;
  return measuring::is_prometheus_text(head) ? MeasurementFormat::histogram : MeasurementFormat::table;
}

MeasurementsResult no_measurements(std::string expected, std::string found) {
  return {std::nullopt, {{"", std::move(expected), std::move(found), ""}}};
}

Measurements summarize_sample(measuring::Sample sample, MeasurementFormat format, std::string_view name) {
  using measuring::rounded_duration;
  Measurements result{.format = format, .interval = sample.interval, .count = sample.count};
  result.distribution = Distribution::empirical(std::move(sample.values));
  result.median = result.distribution.quantile(0.5);
  result.p99 = result.distribution.quantile(0.99);
  result.maximum = result.distribution.values()->back();
  result.summary =
      fmt::format("{}: {}; median {}, p99 {}, maximum {}.", quote(name), sample.description,
                  rounded_duration(result.median), rounded_duration(result.p99), rounded_duration(result.maximum));
  for (const std::string& note : sample.notes) result.summary += " " + note;
  result.summary += " A sample says nothing beyond its longest value, and nothing longer is simulated.";
  return result;
}

}  // namespace

MeasurementsResult read_measurements_text(std::string_view text, std::string_view name,
                                          const MeasurementOptions& options) {
  if (const std::string_view kind = measuring::binary_format_of(text); !kind.empty()) {
    return no_measurements("a text file", std::string(kind));
  }
  const std::string plain = measuring::plain_text(text);
  const MeasurementFormat format = detect_measurement_format(plain);
  Problems problems;
  measuring::Sample sample = format == MeasurementFormat::gc_log  ? measuring::read_gc_log(plain, problems)
                             : format == MeasurementFormat::table ? measuring::read_table(plain, options, problems)
                                                                  : measuring::read_histogram(plain, options, problems);
  if (sample.values.size() > limits::empirical_values) problems.add(measuring::too_many_values());
  if (!problems.empty()) return {std::nullopt, problems.take()};
  return {summarize_sample(std::move(sample), format, name), {}};
}

MeasurementsResult read_measurements_file(const std::string& path, const MeasurementOptions& options) {
  const auto unreadable = [&path] {
    const std::string reason = std::strerror(errno);
    return no_measurements("a file of measurements", fmt::format("{}, which cannot be read ({})", quote(path), reason));
  };
  std::ifstream input(path, std::ios::binary);
  if (!input) return unreadable();
  std::string text;
  const auto read_more = [&] {
    const std::size_t before = text.size();
    text.resize(before + detection_bytes);
    input.read(text.data() + before, detection_bytes);
    text.resize(before + static_cast<std::size_t>(input.gcount()));
  };
  read_more();
  const bool is_log = measuring::is_gc_log(measuring::plain_text(text));
  const std::size_t limit = is_log ? gc_log_bytes : limits::csv_bytes;
  std::error_code has_no_size;  // a pipe is read up to the limit
  const std::uintmax_t size = std::filesystem::file_size(path, has_no_size);
  const bool too_large = !has_no_size && size > limit;
  while (!too_large && input && text.size() <= limit) read_more();
  if (input.bad()) return unreadable();
  const std::string name = std::filesystem::path(path).filename().string();
  if (too_large || text.size() > limit) {
    return no_measurements(fmt::format("a {} of at most {} MiB", is_log ? "GC log" : "CSV file", limit >> 20),
                           too_large ? fmt::format("{} of {} bytes", quote(name), size) : "more");
  }
  return read_measurements_text(text, name, options);
}

}  // namespace lockstep
