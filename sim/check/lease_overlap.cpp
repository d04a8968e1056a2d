#include "sim/check/lease_overlap.hpp"

#include <algorithm>

#include "sim/check/overlap.hpp"
#include "sim/check/words.hpp"
#include "sim/check/violation_text.hpp"

namespace lockstep {

void check_lease_overlap(const Trace& trace, const History& history, std::vector<Violation>& violations) {
  for_each_overlap(history, history.leases(), [&](const Holding& earlier, const Holding& later, TrueTime end) {
    const Duration lasted = end - later.begin;
    violations.push_back(
        {.check = Check::lease_overlap,
         .at = later.begin,
         .lasted = lasted,
         .clients = {earlier.client, later.client},
         .resource = later.resource,
         .fact = later.fact});
    append_text(violations.back(), "{} and {} both held a lease on {}{} that was valid on the owner's own clock, ",
                trace.name_of(earlier.client), trace.name_of(later.client), quoted(trace, later.resource),
                words_of_permits(history.acquisitions()[earlier.acquisition], history.acquisitions()[later.acquisition]));
    append_span(violations.back(), later.begin, std::min({end, earlier.end, later.end}) - later.begin);
    violations.back().text += '.';
  });
}

}  // namespace lockstep
