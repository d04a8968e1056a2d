// Each struct is an array of its members, which one list gives for both directions. Journals store it, so a new member
// goes last, and older arrays have to be read without it.
#include "lab/sweep/report/cost_json.hpp"

#include <algorithm>
#include <tuple>

namespace lockstep {
namespace {

auto members_of(cost::Quotient& one) { return std::tie(one.part, one.whole); }
auto members_of(QuotientSums& one) {
  return std::tie(one.part, one.whole, one.part_squared, one.product, one.whole_squared);
}
auto members_of(QuestionSums& one) { return std::tie(one.groups, one.largest, one.lower_bounds); }
auto members_of(BinSums& one) { return std::tie(one.sums, one.waits); }
auto members_of(cost::Load& one) {
  return std::tie(one.runs, one.overloaded, one.ended_early, one.acquires, one.queued, one.waiting_at_end,
                  one.active_ms, one.late_overlaps, one.waiting_at_quarter, one.squared_growth, one.ended_in_outage,
                  one.refused, one.overlapped, one.stalled, one.stalled_by_holder);
}
auto members_of(CostTally& one) {
  return std::tie(one.questions, one.waits, one.granted, one.unfinished, one.measured, one.load, one.over_time,
                  one.faults, one.clients);
}

struct CostWriter {
  static Json of(std::uint64_t& value) { return value; }
  static Json of(std::int64_t& value) { return value; }
  static Json of(Wide& value) {
    return value >> 53 == 0 ? Json(static_cast<std::uint64_t>(value)) : Json(to_text(value));
  }
  static Json of(cost::SparseHistogram& histogram) {
    Json array = Json::array({histogram.smallest, histogram.largest});
    for (const Histogram::Bucket& bucket : histogram.buckets) {
      array.push_back(bucket.index);
      array.push_back(bucket.count);
    }
    return array;
  }
  template <class Item>
  static Json of(std::vector<Item>& items) {
    Json array = Json::array();
    for (Item& item : items) array.push_back(of(item));
    return array;
  }
  template <class Struct>
  static Json of(Struct& value) {
    Json array = Json::array();
    std::apply([&array](auto&... member) { (array.push_back(of(member)), ...); }, members_of(value));
    return array;
  }
};

struct CostReader {
  static bool read(const Json& json, std::uint64_t& value) {
    value = json.is_number_unsigned() ? json.get<std::uint64_t>() : 0;
    return json.is_number_unsigned();
  }
  static bool read(const Json& json, std::int64_t& value) {
    value = json.is_number_integer() ? json.get<std::int64_t>() : 0;
    return json.is_number_integer();
  }
  static bool read(const Json& json, Wide& value) {
    const std::optional<Wide> found = wide_from(json.is_string() ? json.get<std::string>() : json.dump());
    value = found.value_or(0);
    return found.has_value();
  }
  static bool read(const Json& json, cost::SparseHistogram& histogram) {
    if (!json.is_array() || json.empty() || json.size() % 2 == 1 || !read(json[0], histogram.smallest) ||
        !read(json[1], histogram.largest) || histogram.smallest < 0 || histogram.largest < histogram.smallest)
      return false;
    for (std::size_t i = 2; i < json.size(); i += 2) {
      std::uint64_t index = 0, count = 0;
      if (!read(json[i], index) || !read(json[i + 1], count) || count == 0 ||
          index > Histogram::bucket_of(static_cast<std::uint64_t>(histogram.largest)) ||
          (i > 2 && index <= histogram.buckets.back().index))
        return false;
      histogram.buckets.push_back({static_cast<std::size_t>(index), count});
    }
    return true;
  }
  template <class Item>
  static bool read(const Json& json, std::vector<Item>& items) {
    return json.is_array() &&
           std::all_of(json.begin(), json.end(), [&items](const Json& one) { return read(one, items.emplace_back()); });
  }
  template <class Struct>
  static bool read(const Json& json, Struct& value) {
    return std::apply(
        [&json](auto&... member) {
          std::size_t next = 0;
          return json.is_array() && json.size() == sizeof...(member) && (read(json[next++], member) && ...);
        },
        members_of(value));
  }
};

}  // namespace

Json json_of_costs(const CostTally& costs) {
  CostTally copy = costs;
  return CostWriter::of(copy);
}

bool read_costs(const Json& json, CostTally& costs) {
  const auto has_groups = [](const auto& groups) { return groups.empty() || groups.size() == run_groups; };
  const auto has_bins = [](const auto& bins) { return bins.size() == cost::time_bins; };
  return CostReader::read(json, costs) && has_groups(costs.waits) &&
         std::all_of(costs.questions.begin(), costs.questions.end(),
                     [&](const auto& one) { return has_groups(one.groups); }) &&
         std::all_of(costs.over_time.begin(), costs.over_time.end(), has_bins) &&
         std::all_of(costs.faults.begin(), costs.faults.end(), has_bins);
}

}  // namespace lockstep
