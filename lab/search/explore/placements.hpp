// Which fault of the menu can strike whom at which program point.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "lab/search/explore/menu.hpp"
#include "lab/search/explore/points.hpp"

namespace lockstep::explore {

/// A fault without its time and magnitude.
struct Target {
  const MenuItem* item = nullptr;
  FaultSpec fault;
  ProcessId client{};              ///< that it hits, if any
  std::vector<ProcessId> servers;  ///< that it hits or cuts off
  int rank = 0;
  bool isolates = false;  ///< a client from the servers and the stores at once
};

struct Placement {
  const Target* target = nullptr;
  Point point;
  Choice order;  ///< instead of a fault: this event goes last in its instant

  int rank() const { return target->rank + point.rank; }
  /// With its time. `trace` has the names.
  FaultSpec fault(const Trace& trace) const;
};

class Targets {
 public:
  /// `trace`: of any run of the scenario. Needs: all three outlive this.
  Targets(const Scenario& scenario, const Trace& trace, const Menu& menu);

  /// The most promising first. `parent`: the scenario whose run has these points. Unless `is_everywhere`, a server or a
  /// link is hit only at major points and at those that involve it, and once in an instant.
  std::vector<Placement> place(const Scenario& parent, std::span<const Point> points, bool is_everywhere);

  /// The items of the menu that have a target in this scenario.
  Menu fitting();

  const std::vector<Target>& of_client(ProcessId client);
  const std::vector<Target>& of_servers() const { return server_targets_; }

 private:
  void drop_others(std::vector<Target>& targets) const;
  Target given_target(const MenuItem& item) const;
  void add_server_targets(const MenuItem& item);
  void add_own_targets(const MenuItem& item);
  void add_client_links(const MenuItem& item, ProcessId client, std::vector<Target>& targets) const;
  void place_orders(const Scenario& parent, std::span<const Point> points, std::vector<Placement>& placements) const;
  std::vector<std::string> names(const std::vector<ProcessId>& processes) const;

  const Scenario& scenario_;
  const Trace& trace_;
  const Menu& menu_;
  std::vector<ProcessId> nodes_, servers_, stores_, clients_;  // servers: nodes and their monitors
  bool servers_talk_ = false;
  std::vector<Target> server_targets_;
  std::map<ProcessId, std::vector<Target>> client_targets_;
  Target order_;
};

}  // namespace lockstep::explore
