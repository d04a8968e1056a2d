// The parts of the reader, for reader*.cpp alone: what they share, and which part reads what.
//
// The parts run in an order in which each finds the names it refers to: sites, nodes, stores, clients and populations
// first, then the network, the algorithm, the faults and the expectations, and at last the rules that span them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "lab/scenario/format/json_cursor.hpp"
#include "sim/service/lock_service.hpp"
#include "lab/scenario/format/scenario.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep::reading {

/// What is known so far about the file being read.
struct Reading {
  Scenario scenario;
  Problems& problems;
  std::string base_directory;

  std::map<std::string, Role, std::less<>> processes;
  std::vector<std::string> process_names;  ///< in the order of the file
  std::map<std::string, std::vector<std::string>, std::less<>> populations;
  std::map<std::string, std::vector<std::string>, std::less<>> sites;  ///< who stands there
  std::map<std::string, std::string, std::less<>> site_of;             ///< and the other way round
  std::set<std::string, std::less<>> switches;
  std::set<std::string, std::less<>> locks;      ///< that somebody acquires
  std::set<std::string, std::less<>> lock_sets;  ///< of which somebody acquires one
  std::set<std::string, std::less<>> registers;  ///< "disk", "shop/stock"
  std::size_t steps = 0;                         ///< of all clients
  std::vector<std::string> node_names;           ///< before the nodes are declared too
  /// Clients whose lock differs: read when the common one is known.
  struct OwnAlgorithm {
    JsonCursor at;
    std::size_t first, count;  ///< among the scenario's clients
  };
  std::vector<OwnAlgorithm> own_algorithms;
  /// A client or population that names a process, or an owner id.
  struct Tasks {
    JsonCursor at;
    std::size_t first, count;  ///< among the scenario's clients
  };
  std::vector<Tasks> tasks;
  std::map<std::string, std::vector<std::string>, std::less<>> shared_processes;  ///< their tasks
  std::map<std::string, std::string, std::less<>> shared_process_of;              ///< and the other way round
  Json common_algorithm = Json::object();  ///< what the file says of it
  Demands demands;                               ///< what the lock service is asked for
  bool reads_stores = true;                      ///< false when the stores could not be read: names are not judged then
  mutable std::set<std::string> notes;           ///< for Scenario::notes; an output, like `problems`
};

// reader_distribution.cpp
std::optional<Distribution> read_distribution(const JsonCursor& at, const Reading& reading);
/// The same, but of a time that must be able to pass: not the constant zero.
std::optional<Distribution> read_positive_distribution(const JsonCursor& at, const Reading& reading);

// reader_processes.cpp
void read_site_names(ObjectCursor& root, Reading& reading);
void read_nodes(ObjectCursor& root, Reading& reading);
void read_stores(ObjectCursor& root, Reading& reading);
/// What only the lock service has, and the further servers that it describes.
void read_service(ObjectCursor& root, Reading& reading);
/// Adds a process; a name that is taken is a problem at `at`.
bool declare(const std::string& name, Role role, const std::string& site, const JsonCursor& at, Reading& reading);

// reader_settings.cpp
/// Reads every setting that the rows bind into the struct that they describe.
void read_settings(ObjectCursor& object, const ObjectSettings& settings, void* into, const Reading& reading);
/// The same of an object, or of a value that stands for one.
void read_object(const JsonCursor& at, const ObjectSettings& settings, void* into, const Reading& reading);
/// Names from "count", "prefix" and "names"; `what` they are, in the plural.
std::vector<std::string> read_numbered_names(ObjectCursor& object, const std::string& default_prefix,
                                             std::uint64_t default_count, std::uint64_t count_max,
                                             const std::string& what);

// reader_clients.cpp
void read_clients(ObjectCursor& root, Reading& reading);
void read_populations(ObjectCursor& root, Reading& reading);
/// A client begins before the run ends.
void check_times(ObjectCursor& object, const ClientSpec& client, const Reading& reading);

// reader_workload.cpp
struct PopulationSize {
  std::optional<std::uint64_t> count;  ///< of its clients
  std::optional<Distribution> interarrival;
  bool is_endless = false;
};
PopulationSize read_population_size(ObjectCursor& object, const Reading& reading);
/// A name, or a set of locks.
void read_acquired_lock(const JsonCursor& at, Step& step, Reading& reading);
/// A release must tell which lock of a set it means.
void check_drawn_locks(const JsonCursor& at, const std::vector<Step>& steps);

// reader_tasks.cpp
/// `at` describes the clients from `first` on, which were added last.
void note_tasks(const JsonCursor& at, std::size_t first, Reading& reading);
/// Gives each task what another task says of their process. After the network and the algorithm.
void join_tasks(Reading& reading);
/// The name of the process in which a client or server runs.
const std::string& process_running(const std::string& name, const Reading& reading);

// reader_jobs.cpp
/// After all other clients.
void read_jobs(ObjectCursor& root, Reading& reading);

// reader_network.cpp
void read_network(ObjectCursor& root, Reading& reading);

// reader_algorithm.cpp
void read_algorithm(ObjectCursor& root, Reading& reading);

// reader_faults.cpp
void read_faults(ObjectCursor& root, Reading& reading);

// reader_expect.cpp
void read_expect(ObjectCursor& root, Reading& reading);

// reader_names.cpp
/// Who is meant by a name: a process, all of a population, or all tasks of a shared process. Nothing, with a problem that lists the candidates, when
/// nobody is; `roles` says who is eligible, and `sites_too` whether a site may stand for those in it.
enum class Roles : std::uint8_t { any, clients, nodes, servers };
std::optional<std::vector<std::string>> resolve(const JsonCursor& at, Roles roles, bool sites_too,
                                                const Reading& reading);
/// One lock that somebody acquires.
std::optional<std::string> resolve_lock(const JsonCursor& at, const Reading& reading);
/// One register of a store, in its short form.
std::optional<std::string> resolve_register(const JsonCursor& at, const Reading& reading);
std::optional<std::string> resolve_store(const JsonCursor& at, const Reading& reading);
std::optional<std::string> resolve_site(const JsonCursor& at, const Reading& reading);
/// The word of `words` that this is, with a problem that lists them when it is none of them.
std::optional<std::string> one_of(const JsonCursor& at, const std::string& what, const std::vector<std::string>& words);

// reader_rules.cpp
/// The rules that span keys.
void check_rules(const JsonCursor& root, Reading& reading);

}  // namespace lockstep::reading
