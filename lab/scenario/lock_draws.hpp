// "One of N locks": which one an acquire is about.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <unordered_map>
#include <vector>

#include "lab/scenario/format/scenario.hpp"
#include "sim/kernel/choices.hpp"

namespace lockstep {

/// Numbers from 1 to `count`, with probabilities proportional to k^-exponent, in constant time and memory.
/// Source: W. Hörmann and G. Derflinger, "Rejection-inversion to generate variates from monotone discrete
/// distributions" (1996).
class ZipfSampler {
 public:
  explicit ZipfSampler(const LockChoice& choice);
  /// Takes one choice of the stream, however often it rejects.
  std::uint32_t draw(Stream& stream) const;

 private:
  double weight(double x) const;
  double integral(double x) const;
  double inverse_of_integral(double y) const;

  std::uint32_t count_;
  double exponent_, first_, last_;
};

/// The locks NAME-1, NAME-2 and so on. Each is declared when it is first drawn, so the others cost nothing.
class LockSet {
 public:
  using Declare = std::function<Resource(const std::string& name)>;
  LockSet(std::string name, Declare declare) : name_(std::move(name)), declare_(std::move(declare)) {}
  Resource lock(std::uint32_t number);

 private:
  std::string name_;
  Declare declare_;
  std::unordered_map<std::uint32_t, Resource> declared_;  // never iterated
};

/// Of one acquire step of one client.
struct LockDraw {
  LockSet* locks = nullptr;
  ZipfSampler sampler;
  Stream* stream = nullptr;
  std::vector<Resource*> uses{};  ///< the locks of the client's steps with this name

  /// Makes all those steps mean the next lock.
  void next() const;
};

}  // namespace lockstep
