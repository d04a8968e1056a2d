// Generates a program for each pair of ways to use a lock.
#pragma once

#include <array>
#include <functional>

#include "lab/analysis/contract/suite.hpp"

namespace lockstep::analysis {

/// Saved counterexamples and journals have these names.
namespace feature {
inline constexpr std::string_view long_work = "long work";
inline constexpr std::string_view several_locks = "several locks";
inline constexpr std::string_view timeout = "acquire timeout";
inline constexpr std::string_view readers = "readers and writers";
inline constexpr std::string_view repeats = "repeated acquires";
inline constexpr std::string_view overlap = "overlapping holders";
inline constexpr std::string_view three_clients = "three clients";
inline constexpr std::string_view even_nodes = "an even number of nodes";
}  // namespace feature

struct FeaturePair {
  std::array<std::string_view, 2> features;
  std::vector<std::vector<Step>> clients{};
  Duration duration{0};  ///< enough for all of them
};

/// The most telling first.
std::vector<FeaturePair> feature_pairs(const Contract& contract, const std::function<bool(std::string_view)>& fits);

}  // namespace lockstep::analysis
