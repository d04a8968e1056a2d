// The settings of a client whose default depends on its lock, and the sentences that state them.
#pragma once

#include <string>

#include "algorithms/algorithm.hpp"
#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

/// Whether the program abandons its work when its lock's loss signal fires.
bool watches_for_loss(const ClientSpec& client, const Algorithm& algorithm);

/// Never ServerDeath::by_lock.
ServerDeath server_death_of(const Scenario& scenario, const ClientSpec& client, const Algorithm& algorithm);

/// As Algorithm::keeps_connection_for.
Duration keeps_connection_for(const ClientSpec& client, const Algorithm& algorithm);

/// "never", "watchable" or "callback".
std::string_view name_of(LossSignal signal);

/// How the holder of this lock can learn of a loss: "Session.Done(), if the program watches it".
std::string describe_loss_signal(const Algorithm& algorithm);

/// What this client does when it loses its lock: "continues, and does not watch Session.Done()".
std::string describe_loss_reaction(const Scenario& scenario, const ClientSpec& client);

}  // namespace lockstep
