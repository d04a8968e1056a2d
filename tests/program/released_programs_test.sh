# The example locks of 2f03d8b and 83a18df build against an installation of today, and work.
. "$(dirname "$0")/support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac # it is about compiling
released=$source_folder/tests/released
rm -rf prefix project built
mkdir -p project/83a18df project/2f03d8b
step "$LOCKSTEP_CMAKE" --install "$LOCKSTEP_BUILD" --prefix "$PWD/prefix"

for release in 83a18df 2f03d8b; do
  tar -xzf "$released/$release/programs.tar.gz" -C "project/$release"
done

# Every forwarding header, then the example lock of 2f03d8b.
sed -n 's/^\([a-z][^ ]*\) .*/#include "\1"/p' "$source_folder/compat/headers.txt" >project/old_lock.cpp
cat >>project/old_lock.cpp <<'CPP'
#include <iostream>
#include "tests/examples/two_node_lock.hpp"
using namespace lockstep;
static_assert(Operation::assign_slot == redis::op::assign_slot && ClockLine().exact());
int main(int, char** argv) {
  register_lock<OldLockAdapter<TwoNodeLock>>("two-nodes", {.majority = true});
  const RunResult result = Simulation::load(argv[1]).with("/algorithm/name=two-nodes").run();
  for (const Holding& held : result.run.history.critical_sections())
    std::cout << result.run.trace.name_of(held.client) << " ";
  return result.passed ? 0 : 1;
}
CPP

cat >project/CMakeLists.txt <<'CMAKE'
cmake_minimum_required(VERSION 3.25)
project(released LANGUAGES CXX)
find_package(lockstep 0.1 REQUIRED)
find_package(Catch2 3 REQUIRED)

add_executable(old-example 83a18df/tests/examples/two_node_lock_test.cpp)
target_include_directories(old-example PRIVATE 83a18df)
target_link_libraries(old-example PRIVATE lockstep::algorithms lockstep::redis Catch2::Catch2WithMain)

add_executable(old-lock old_lock.cpp)
target_include_directories(old-lock PRIVATE 2f03d8b)
target_link_libraries(old-lock PRIVATE lockstep::scenarios lockstep::lockstep)
CMAKE
step "$LOCKSTEP_CMAKE" -S project -B built -DCMAKE_PREFIX_PATH="$PWD/prefix"
step "$LOCKSTEP_CMAKE" --build built
says log "algorithms/lock.hpp is deprecated"

scenario=$source_folder/docs/examples/two-workers.json
status 0 built/old-example
status 0 built/old-lock "$scenario"
says out "alice bob"

# Arguments of 2f03d8b.
status 0 prefix/bin/lockstep run scenarios/catalogue/overrun.json
status 0 prefix/bin/lockstep check prefix/share/lockstep/catalogue
status 2 prefix/bin/lockstep run scenarios/catalogue/no-such.json
if [ -x prefix/bin/lockstep-viz ]; then
  status 0 prefix/bin/lockstep-viz scenarios/catalogue/overrun.json --html old.html
  status 0 prefix/bin/lockstep export overrun --out new.html
  cmp old.html new.html || fail "--html writes another page than export"
  status 0 prefix/bin/lockstep-viz --key-table
  says out messages.toggle
fi
