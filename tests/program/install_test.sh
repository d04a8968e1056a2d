# An installed copy is enough for another project: find_package, include, link, run.
. "$(dirname "$0")/support.sh"
prefix=$PWD/prefix
rm -rf "$prefix" consumer

step "$LOCKSTEP_CMAKE" --install "$LOCKSTEP_BUILD" --prefix "$prefix"
step "$LOCKSTEP_CMAKE" -S "$here/consumer" -B consumer -DCMAKE_PREFIX_PATH="$prefix"
step "$LOCKSTEP_CMAKE" --build consumer
status 0 consumer/consumer
says out "critical section"

# Headers are private unless an installed one needs them.
headers=$prefix/include/lockstep
grep -rhoE '^#include "[^"]+"' "$headers" | cut -d'"' -f2 | sort -u >included.txt
while read -r header; do
  [ -f "$headers/$header" ] || fail "$header is included by an installed header, but is not installed"
done <included.txt
[ ! -e "$headers/lab/analysis/waits.hpp" ] || fail "a private header is installed"
exported=$(sed -n 's/^add_library(lockstep::\([a-z_]*\) .*/\1/p' "$prefix"/lib*/cmake/lockstep/lockstepTargets.cmake | grep -v ^internal_ | sort | xargs)
[ "$exported" = 'cli lockstep' ] || fail "the public targets are: $exported"

# The installed program reads its own catalogue, not the one in the source folder.
status 0 "$prefix/bin/lockstep" list scenarios --json
says out "prefix/share/lockstep/scenarios/"
is_empty err
