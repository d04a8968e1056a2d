// What `lockstep confirm` says.
#pragma once

#include "extras/confirm/confirmation.hpp"
#include "lab/report/console.hpp"

namespace lockstep::confirm {

/// `changes`: those that were made to the user's scenario. `view_command` may be empty.
std::string confirmation_page(const Console& console, const Plan& plan, const Confirmation& confirmation,
                              const std::vector<std::string>& changes, const std::string& view_command);

/// One object on one line. Its fields are a contract: extras/confirm/README.md.
std::string confirmation_json(const Plan& plan, const Confirmation& confirmation,
                              const std::vector<std::string>& changes);

}  // namespace lockstep::confirm
