#include "my_lock.hpp"

std::vector<Violation> long_holds(const Trace& trace, const History& history) {
  std::vector<Violation> found;
  for (const Holding& held : history.critical_sections())
    if (held.end - held.begin > 5s)
      found.push_back({.at = held.begin + 5s,
                       .clients = {held.client},
                       .resource = held.resource,
                       .text = std::string(trace.name_of(held.client)) + " held the lock for over 5 s."});
  return found;
}

int main(int argc, char** argv) {
  register_lock<MyLock>("my-lock");
  register_check("long_hold", "a critical section lasts over 5 s", long_holds);
  return run_main(argc, argv);
}
