// The option --shard of `sweep` and `explore`.
#pragma once

#include <optional>
#include <string>

#include "cli/common/run_options.hpp"
#include "lab/sweep/engine/schedule.hpp"

namespace lockstep {

/// "2/4"
inline std::optional<Shard> parse_shard(const std::string& text) {
  const std::size_t stroke = text.find('/');
  if (stroke == std::string::npos) return std::nullopt;
  const std::optional<std::uint64_t> k = parse_whole_number(text.substr(0, stroke));
  const std::optional<std::uint64_t> n = parse_whole_number(text.substr(stroke + 1));
  constexpr std::uint64_t shards_max = 100'000;
  if (!k || !n || *k < 1 || *k > *n || *n > shards_max) return std::nullopt;
  return Shard{*k, *n};
}

}  // namespace lockstep
