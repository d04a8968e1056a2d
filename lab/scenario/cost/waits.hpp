// Many waits in bounded memory.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "lab/scenario/cost/histogram.hpp"

namespace lockstep::cost {

/// With the buckets of Histogram, but only those in use: a sweep has hundreds of these at each point.
struct SparseHistogram {
  std::vector<Histogram::Bucket> buckets;  ///< ascending
  std::int64_t smallest = 0, largest = 0;

  /// Needs: ascending values, none negative.
  void add(std::span<const std::int64_t> sorted);
  void merge(const SparseHistogram& other);

  std::uint64_t count() const;
  std::uint64_t count_up_to(std::size_t bucket) const;
  /// That of the value with this rank, which counts from 1. Needs: count() > 0.
  std::size_t bucket_at(std::uint64_t rank) const;
  /// Within Histogram::relative_error, and exact for the last, or if all are equal.
  std::int64_t value_at(std::uint64_t rank) const;

  friend bool operator==(const SparseHistogram&, const SparseHistogram&) = default;
};

/// The nearest rank of a percentile, given in billionths, among `count` values.
std::uint64_t nearest_rank(std::int64_t billionths, std::uint64_t count);

/// Those of one run. They are exact until they are folded.
class Waits {
 public:
  void add(std::int64_t ns) { exact_.push_back(ns); }
  void add(const Waits& other);
  /// Moves the exact values into the histogram.
  void fold();
  /// After the last add(), and before the functions below.
  void sort();

  std::size_t exact_count() const { return exact_.size(); }
  std::uint64_t count() const { return exact_.size() + folded_.count(); }
  /// Needs: count() > 0.
  std::int64_t percentile(std::int64_t billionths) const;
  void add_to(SparseHistogram& histogram) const;

 private:
  std::vector<std::int64_t> exact_;
  SparseHistogram folded_;
};

}  // namespace lockstep::cost
