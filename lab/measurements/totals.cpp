#include "lab/measurements/totals.hpp"

#include <algorithm>
#include <cmath>

#include "lab/input/scanning.hpp"
#include "lab/measurements/formats.hpp"
#include "sim/kernel/ascii.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

enum class Statistic { none, sum, mean, minimum, maximum, count, other };

Statistic statistic_of(const CsvRow& row) {
  for (const std::string_view cell : row.cells) {
    if (cell.size() < 3 || (cell[0] >= '0' && cell[0] <= '9')) continue;
    const std::string label = lower(stripped(cell, " :*"));
    if (is_among(label, {"total", "totals", "subtotal", "sum", "summe", "gesamt", "totale", "totaal"}) ||
        label.starts_with("total ") || label.ends_with(" total")) {
      return Statistic::sum;
    }
    if (is_among(label, {"average", "avg", "mean"})) return Statistic::mean;
    if (is_among(label, {"min", "minimum"})) return Statistic::minimum;
    if (is_among(label, {"max", "maximum"})) return Statistic::maximum;
    if (label == "count") return Statistic::count;
    if (is_among(label, {"median", "stddev", "stdev"})) return Statistic::other;
  }
  return Statistic::none;
}

struct Aggregate {
  double count = 0, sum = 0, minimum = 0, maximum = 0;

  void add(double value) {
    minimum = count == 0 ? value : std::min(minimum, value);
    maximum = std::max(maximum, value);
    sum += value;
    ++count;
  }
};

/// Reports round their values.
bool about_equal(double a, double b) { return std::abs(a - b) <= 0.01 * b; }

}  // namespace

bool has_summary_label(const CsvRow& row) { return statistic_of(row) != Statistic::none; }

std::vector<std::size_t> remove_totals(std::vector<RowValue>& values, Duration unit, std::vector<std::string>& notes) {
  std::vector<Statistic> labels;
  Aggregate all, group;
  std::size_t footer = 0;  // where the labelled rows at the end begin
  for (const RowValue& value : values) {
    labels.push_back(statistic_of(*value.row));
    if (labels.back() != Statistic::none) continue;
    all.add(static_cast<double>(value.value.count()));
    footer = labels.size();
  }
  if (all.count == 0) return {};

  std::vector<std::size_t> removed, doubtful;
  std::vector<RowValue> kept;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const auto value = static_cast<double>(values[i].value.count());
    const CsvRow& row = *values[i].row;
    bool looks_like_summary = i >= footer, is_summary = false;
    if (labels[i] == Statistic::sum) {
      looks_like_summary = true;
      is_summary = about_equal(value, all.sum) || about_equal(value, group.sum) || (i >= footer && value > all.sum);
    } else if (i >= footer) {
      // A lone "max" may be the last row of a table of quantiles.
      const bool fits = labels[i] == Statistic::mean      ? about_equal(value, all.sum / all.count)
                        : labels[i] == Statistic::minimum ? value == all.minimum
                        : labels[i] == Statistic::maximum
                            ? value == all.maximum
                            : labels[i] == Statistic::count && value == all.count * static_cast<double>(unit.count());
      is_summary = fits || (!removed.empty() && i > footer);
    } else if (i >= 2 && i + 1 == values.size() && value > 0 && std::abs(all.sum - 2 * value) <= 1e-6 * value) {
      looks_like_summary = true;
      is_summary = row.cell(0).empty() && !values[i - 1].row->cell(0).empty();
    }
    if (is_summary) {
      removed.push_back(row.line);
      group = {};
      continue;
    }
    if (looks_like_summary) doubtful.push_back(row.line);
    group.add(value);
    kept.push_back(values[i]);
  }
  if (!doubtful.empty()) {
    notes.push_back("Counted " + counted_lines(doubtful, "row") + " that may be a total: delete it if it is one.");
  }
  values = std::move(kept);
  return removed;
}

}  // namespace lockstep::measuring
