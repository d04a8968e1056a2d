// The changes that `explain` tries against a failure.
#pragma once

#include "lab/search/explain/explain.hpp"

namespace lockstep {

/// Each remedy is a list of variants, mildest first; none has been run. The reader rejects those that the lock or its
/// service does not offer. `source` is the scenario's file.
std::vector<std::vector<Experiment>> candidate_remedies(const Scenario& scenario, const Json& source,
                                                        const Failure& failure);

/// Sets a key of /nodes, also on the nodes that override it.
std::vector<Change> on_every_node(const Scenario& scenario, const Json& source, const std::string& key,
                                  const Json& value);

/// The JSON pointers of the objects that describe clients: "/clients/alice", "/populations/buyer".
std::vector<std::string> client_pointers(const Json& source);

}  // namespace lockstep
