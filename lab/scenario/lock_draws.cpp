#include "lab/scenario/lock_draws.hpp"

#include <algorithm>
#include <cmath>

#include "sim/kernel/math.hpp"

namespace lockstep {
namespace {

/// Nearer to 1, the integral's quotient loses its digits, and the logarithm is as good.
bool is_harmonic(double exponent) { return std::fabs(exponent - 1) < 1e-6; }

}  // namespace

ZipfSampler::ZipfSampler(const LockChoice& choice)
    : count_(choice.count), exponent_(choice.zipf), first_(integral(1.5) - 1), last_(integral(count_ + 0.5)) {}

double ZipfSampler::weight(double x) const { return math::exp(-exponent_ * math::log(x)); }

double ZipfSampler::integral(double x) const {
  return is_harmonic(exponent_) ? math::log(x) : (x * weight(x) - 1) / (1 - exponent_);
}

double ZipfSampler::inverse_of_integral(double y) const {
  if (is_harmonic(exponent_)) return math::exp(y);
  return math::exp(math::log(std::max(1 + y * (1 - exponent_), 1e-300)) / (1 - exponent_));
}

std::uint32_t ZipfSampler::draw(Stream& stream) const {
  if (exponent_ == 0) return static_cast<std::uint32_t>(stream.below(count_)) + 1;
  for (std::uint64_t bits = stream.bits();; bits = random::mix(bits + 1)) {
    const double y = first_ + random::unit(bits) * (last_ - first_);
    const double number = std::clamp(std::floor(inverse_of_integral(y) + 0.5), 1.0, static_cast<double>(count_));
    if (number == 1 || y >= integral(number + 0.5) - weight(number)) return static_cast<std::uint32_t>(number);
  }
}

Resource LockSet::lock(std::uint32_t number) {
  const auto [at, is_new] = declared_.try_emplace(number);
  if (is_new) at->second = declare_(name_ + '-' + std::to_string(number));
  return at->second;
}

void LockDraw::next() const {
  const Resource lock = locks->lock(sampler.draw(*stream));
  for (Resource* use : uses) *use = lock;
}

}  // namespace lockstep
