#include "sim/services/list/state/readers.hpp"

#include <algorithm>

#include "sim/services/etcd/state/reader.hpp"
#include "sim/services/raft/state/reader.hpp"
#include "sim/services/redis/state/reader.hpp"
#include "sim/services/sql/state/reader.hpp"
#include "sim/services/zookeeper/state/reader.hpp"

namespace lockstep {
namespace {

// The list: one line for each reader of each service.
constexpr struct {
  std::string_view service;
  std::unique_ptr<StateReader> (*make)(const Trace&, StateReader::Sink*);
} state_readers[] = {
    {"redis", redis::make_state_reader},         {"etcd", etcd::make_lease_object_reader},
    {"etcd", etcd::make_state_reader},           {"etcd", raft::make_state_reader},
    {"zookeeper", zookeeper::make_state_reader}, {"sql", sql::make_state_reader},
    {"consul", raft::make_state_reader},         {"chubby", raft::make_state_reader},
    {"wlock", raft::make_state_reader},
};

}  // namespace

ServiceState::ServiceState(std::string_view service, const Trace& trace, StateReader::Sink* sink) {
  for (const auto& row : state_readers)
    if (row.service == service) readers_.push_back(row.make(trace, sink));
}

std::vector<StateTable> ServiceState::tables(TrueTime now) const {
  std::vector<StateTable> all;
  for (const bool of_election : {true, false})
    for (const auto& reader : readers_)
      if (reader->has_had_election() == of_election) reader->add_tables(now, all);
  return all;
}

std::string ServiceState::summary() const {
  for (const auto& reader : readers_)
    if (reader->has_had_election()) return reader->summary();
  for (const auto& reader : readers_)
    if (std::string text = reader->summary(); !text.empty()) return text;
  return "";
}

bool ServiceState::replaces_keys() const {
  return std::any_of(readers_.begin(), readers_.end(), [](const auto& reader) { return reader->replaces_keys(); });
}

bool ServiceState::has_had_election() const {
  return std::any_of(readers_.begin(), readers_.end(), [](const auto& reader) { return reader->has_had_election(); });
}

}  // namespace lockstep
