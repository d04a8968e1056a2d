// Counter-based random numbers: the n-th number of a stream is a pure function of (seed, name, n).
//
// The generator is Widynski's squares (arXiv 2004.06278), five rounds of squaring a Weyl sequence, whose key
// is an irregular digit pattern made from the run's seed and the stream's name. So a new client, fault or
// algorithm has streams of its own and never shifts anybody else's numbers.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "sim/kernel/math.hpp"

namespace lockstep::random {

/// The finaliser of splitmix64 (Steele, Lea, Flood 2014): every input bit reaches every output bit.
constexpr std::uint64_t mix(std::uint64_t z) {
  z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9u;
  z = (z ^ (z >> 27)) * 0x94d049bb133111ebu;
  return z ^ (z >> 31);
}

/// A 64-bit hash of the concatenation of `parts` (FNV-1a, then mixed).
constexpr std::uint64_t hash_of_parts(std::initializer_list<std::string_view> parts) {
  std::uint64_t h = 0xcbf29ce484222325u;
  for (const std::string_view part : parts)
    for (char c : part) h = (h ^ static_cast<unsigned char>(c)) * 0x100000001b3u;
  return mix(h);
}

constexpr std::uint64_t hash(std::string_view text) { return hash_of_parts({text}); }

/// A key as squares wants it: two groups of eight different nonzero hexadecimal digits, the last one made odd
/// (so that it may equal another one of its group).
constexpr std::uint64_t squares_key(std::uint64_t seed) {
  std::uint64_t state = seed;
  std::uint64_t key = 0;
  for (int half = 0; half < 2; ++half) {
    std::uint64_t digits = 0xfedcba987654321u;  // the unused nonzero digits, one per nibble
    for (unsigned i = 0; i < 8; ++i) {
      state += 0x9e3779b97f4a7c15u;
      const unsigned left = 15 - i;
      const unsigned shift = 4 * static_cast<unsigned>((mix(state) >> 32) * left >> 32);
      const std::uint64_t chosen = digits >> shift & 15;
      digits = (digits ^ (chosen ^ (digits & 15)) << shift) >> 4;  // the lowest digit replaces the chosen one
      key = key << 4 | chosen;
    }
  }
  return key | 1;
}

/// The number at position `counter` of the stream with this key: 64 random bits.
constexpr std::uint64_t squares(std::uint64_t counter, std::uint64_t key) {
  std::uint64_t x = counter * key;
  const std::uint64_t y = x, z = y + key;
  x = x * x + y;
  x = x >> 32 | x << 32;
  x = x * x + z;
  x = x >> 32 | x << 32;
  x = x * x + y;
  x = x >> 32 | x << 32;
  x = x * x + z;
  const std::uint64_t t = x;
  x = x >> 32 | x << 32;
  return t ^ ((x * x + y) >> 32);
}

/// A double in [0, 1) from the upper 53 of 64 random bits.
constexpr double unit(std::uint64_t bits) { return static_cast<double>(bits >> 11) * 0x1.0p-53; }

/// floor(bits / 2^64 * n): a number below n. The bias is below n / 2^64.
constexpr std::uint64_t scale(std::uint64_t bits, std::uint64_t n) {
  return static_cast<std::uint64_t>((static_cast<unsigned __int128>(bits) * n) >> 64);
}

/// The ziggurat for the exponential with mean 1, 256 layers of equal area.
/// Source: G. Marsaglia and W. W. Tsang, "The ziggurat method for generating random variables" (2000).
struct Ziggurat {
  static constexpr double tail_start = 7.69711747013104972;
  static constexpr double layer_area = 3.949659822581572e-3;
  struct Layer {                ///< what nearly every draw needs, side by side
    std::uint64_t inside = 0;   ///< a 53-bit fraction below this is under the curve for sure
    double width = 0;           ///< times 2^-53
  };
  Layer layers[256]{};
  double height[256]{};         ///< of the curve at a layer's right edge

  constexpr Ziggurat() {
    constexpr double unit53 = 9007199254740992.0;
    double right = tail_start, previous = tail_start;
    const double base = layer_area / math::exp(-right);
    layers[0] = {static_cast<std::uint64_t>(right / base * unit53), base / unit53};
    layers[255].width = right / unit53;
    height[0] = 1.0;
    height[255] = math::exp(-right);
    for (int i = 254; i >= 1; --i) {
      right = -math::log(layer_area / right + math::exp(-right));
      layers[i + 1].inside = static_cast<std::uint64_t>(right / previous * unit53);
      previous = right;
      height[i] = math::exp(-right);
      layers[i].width = right / unit53;
    }
  }

  /// Whether y < exp(-x), for an x in the part of a layer that sticks out under the next one.
  /// With d the distance to the layer's right edge, exp(-x) is height * exp(d), and for 0 <= d <= 1 exp(d) lies between
  /// 1 + d and 1 + d + d * d. These bounds decide nearly all points.
  bool is_under_curve(unsigned layer, double x, double y) const {
    constexpr double margin = 1e-12;  // far more than all rounding errors
    const double d = layers[layer].width * 0x1.0p53 - x;
    if (y < height[layer] * (1 - margin + d)) return true;
    if (y > height[layer] * (1 + margin + d + d * d)) return false;
    return y < math::exp(-x);
  }
};
extern const Ziggurat ziggurat;

}  // namespace lockstep::random
