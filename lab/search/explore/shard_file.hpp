// The result of one shard of a search, as it is stored in a journal or sent to the first MPI rank.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/search/explore/explore.hpp"

namespace lockstep::explore {

/// A search with what it was asked.
struct Exploration {
  Scenario scenario;
  Options options;
  Result result;
};

/// One line of JSON. `engine` identifies the simulator's sources. Needs: a result that is not finished.
std::string shard_text(const Exploration& shard, const std::string& engine);

struct ShardText {
  std::string name;  ///< for messages
  std::string text;
};

/// Adds up shards of one search; those that are missing count as not begun. Nothing if it appends a problem.
std::optional<Exploration> merge_shards(const std::vector<ShardText>& shards, std::vector<std::string>& problems,
                                        const LockCommand& command = {});

}  // namespace lockstep::explore
