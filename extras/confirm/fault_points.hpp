// Where in a real run each fault belongs, as learned from the simulation, and whether it got there.
//
// A program's facts are the same in both. A request to a server is not: the library has its own handshake and its own
// retry delays. So a request is found by what came before it: "the second one that names the lock, after alice began to
// acquire".
#pragma once

#include <functional>
#include <optional>

#include "lab/scenario/run.hpp"

namespace lockstep::confirm {

struct FaultPoint {
  enum class Stage : std::uint8_t { written, sent, delivered, executed, replied, reply_delivered };
  struct Request {
    ProcessId client, node;  ///< no node: any
    bool names_lock = false;
    std::size_t nth = 1;
    Stage stage = Stage::sent;
  };

  std::size_t fault = 0;  ///< of the scenario
  Fact anchor;            ///< its kind, process, peer, resource and operation
  std::size_t nth_anchor = 1;
  Duration delay{0};  ///< after the anchor: the fault is triggered, or requests are counted from then on
  std::optional<Request> request{};
  ProcessId client{};  ///< whose progress triggers it, if anybody's
};

/// Of the faults with a "when" that the simulation triggers, and of those whose time is that of a step.
std::vector<FaultPoint> fault_points(const Scenario& scenario, const Run& simulated);

/// Empty if each fault found the clients as in the simulation; else a sentence about the first that did not.
std::string missed_point(const Scenario& scenario, const std::vector<FaultPoint>& points, const Run& simulated,
                         const Run& real);

/// Follows a real run, and says when a fault's point has come.
class FaultTriggers {
 public:
  FaultTriggers(const std::vector<FaultPoint>& points, std::function<void(std::size_t fault)> trigger);

  void saw(const Fact& fact);
  /// A client has written a request, which has not left yet.
  void written(ProcessId client);
  void executed(MessageId request);
  void poll(TrueTime now);

 private:
  struct Waiting {
    FaultPoint point;
    std::size_t anchors = 0, requests = 0;
    TrueTime from = TrueTime::max();
    MessageId request{}, reply{};
    bool is_over = false;
  };

  void follow_request(Waiting& waiting, const Fact& fact);
  void reach(Waiting& waiting, FaultPoint::Stage stage);
  void fire(Waiting& waiting);

  std::vector<Waiting> waiting_;
  std::function<void(std::size_t)> trigger_;
};

}  // namespace lockstep::confirm
