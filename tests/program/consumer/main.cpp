// A program that includes what the manual names, and runs a scenario of the installed catalogue.
#include <iostream>
#include <lockstep/lockstep.hpp>

#include "algorithms/redis/common.hpp"
#include "algorithms/registry.hpp"
#include "sim/lock/patience.hpp"
#include "sim/services/etcd/requests.hpp"

int main() {
  const lockstep::RunResult result =
      lockstep::Simulation::load(LOCKSTEP_CATALOGUE_FOLDER "/2-whose-lock/overrun.json").run();
  std::cout << result.report;
  return result.meets_expectations ? 0 : 1;
}
