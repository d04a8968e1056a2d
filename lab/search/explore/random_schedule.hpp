// Schedules drawn at random within a search's menu and ranges. They share none of the assumptions by which it aims.
#pragma once

#include "lab/search/explore/explore.hpp"
#include "lab/search/explore/retiming.hpp"

namespace lockstep::explore {

class RandomSchedules {
 public:
  /// `plain`: the program's run. Needs: all but that outlive this.
  RandomSchedules(const analysis::Program& program, const Run& plain, const Options& options, const Retiming& retiming,
                  Targets& targets);

  /// The same for the same number. Several threads may call it at once.
  Scenario draw(std::uint64_t number) const;

 private:
  FaultSpec draw_fault(const Target& target, const Scenario& scenario, Draws& draws) const;
  std::int64_t draw_magnitude(const MenuItem& item, Draws& draws) const;

  const analysis::Program& program_;
  const Options& options_;
  const Retiming& retiming_;
  Duration scale_;                                              // of times: the TTL
  std::vector<std::vector<const Target*>> kinds_;               // a common one stands several times
  std::vector<std::pair<std::string, std::uint64_t>> senders_;  // each client, and how many messages it sends
  std::map<ProcessId, std::size_t> sender_of_;
};

}  // namespace lockstep::explore
