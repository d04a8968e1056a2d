// The nodes of a real run's world. They get its faults, and no request: those go to the real servers.
#pragma once

#include <memory>

#include "sim/service/lock_service.hpp"

namespace lockstep::confirm {

std::unique_ptr<Installation> install_stand_ins(const Deployment& deployment, World& world);

}  // namespace lockstep::confirm
