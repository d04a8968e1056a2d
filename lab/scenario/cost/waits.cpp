#include "lab/scenario/cost/waits.hpp"

#include <algorithm>

#include "lab/scenario/cost/wide.hpp"

namespace lockstep::cost {
namespace {

/// `from`: no later bucket of the histogram has a smaller index. Returns the same for the next one.
std::size_t add_bucket(std::vector<Histogram::Bucket>& buckets, std::size_t from, Histogram::Bucket added) {
  const auto at = std::partition_point(buckets.begin() + static_cast<std::ptrdiff_t>(from), buckets.end(),
                                       [&added](const Histogram::Bucket& one) { return one.index < added.index; });
  const auto place = static_cast<std::size_t>(at - buckets.begin());
  if (at != buckets.end() && at->index == added.index)
    at->count += added.count;
  else
    buckets.insert(at, added);
  return place + 1;
}

}  // namespace

void SparseHistogram::add(std::span<const std::int64_t> sorted) {
  if (sorted.empty()) return;
  smallest = buckets.empty() ? sorted.front() : std::min(smallest, sorted.front());
  largest = std::max(largest, sorted.back());
  const auto bucket_of = [&sorted](std::size_t i) {
    return Histogram::bucket_of(static_cast<std::uint64_t>(sorted[i]));
  };
  for (std::size_t first = 0, next = 0, from = 0; first < sorted.size(); first = next) {
    const std::size_t index = bucket_of(first);
    while (next < sorted.size() && bucket_of(next) == index) ++next;
    from = add_bucket(buckets, from, {index, next - first});
  }
}

void SparseHistogram::merge(const SparseHistogram& other) {
  if (other.buckets.empty()) return;
  smallest = buckets.empty() ? other.smallest : std::min(smallest, other.smallest);
  std::size_t from = 0;
  for (const Histogram::Bucket& bucket : other.buckets) from = add_bucket(buckets, from, bucket);
  largest = std::max(largest, other.largest);
}

std::uint64_t SparseHistogram::count() const { return count_up_to(SIZE_MAX); }

std::uint64_t SparseHistogram::count_up_to(std::size_t bucket) const {
  std::uint64_t sum = 0;
  for (auto one = buckets.begin(); one != buckets.end() && one->index <= bucket; ++one) sum += one->count;
  return sum;
}

std::size_t SparseHistogram::bucket_at(std::uint64_t rank) const {
  std::uint64_t seen = 0;
  for (const Histogram::Bucket& bucket : buckets) {
    seen += bucket.count;
    if (seen >= rank) return bucket.index;
  }
  return buckets.back().index;
}

std::int64_t SparseHistogram::value_at(std::uint64_t rank) const {
  return rank >= count() ? largest : std::clamp(Histogram::middle_of(bucket_at(rank)), smallest, largest);
}

std::uint64_t nearest_rank(std::int64_t billionths, std::uint64_t count) {
  constexpr std::uint64_t whole = 1'000'000'000;
  const Wide rank = (Wide{count} * static_cast<std::uint64_t>(billionths) + whole - 1) / whole;
  return std::max<std::uint64_t>(static_cast<std::uint64_t>(rank), 1);
}

void Waits::add(const Waits& other) {
  exact_.insert(exact_.end(), other.exact_.begin(), other.exact_.end());
  folded_.merge(other.folded_);
}

void Waits::sort() { std::sort(exact_.begin(), exact_.end()); }

void Waits::fold() {
  sort();
  folded_.add(exact_);
  exact_.clear();
}

std::int64_t Waits::percentile(std::int64_t billionths) const {
  const std::uint64_t rank = nearest_rank(billionths, count());
  if (folded_.buckets.empty()) return exact_[static_cast<std::size_t>(rank - 1)];
  SparseHistogram all;
  add_to(all);
  return all.value_at(rank);
}

void Waits::add_to(SparseHistogram& histogram) const {
  histogram.merge(folded_);
  histogram.add(exact_);
}

}  // namespace lockstep::cost
