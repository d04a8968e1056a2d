# The examples of docs/guides/library.md, built outside the tree against an installation that has been moved.
. "$(dirname "$0")/support.sh"
rm -rf first moved example built found found.jsonl
unset LOCKSTEP_CATALOGUE COLUMNS
page=$source_folder/docs/guides/library.md

# The code block that follows <!-- NAME --> on the page.
quoted() { sed -n "/^<!-- $1 -->\$/,/^\`\`\`\$/p" "$page" | sed '1,2d;$d'; }

step "$LOCKSTEP_CMAKE" --install "$LOCKSTEP_BUILD" --prefix "$PWD/first"
mv first moved
cp -R moved/share/lockstep/examples/cpp example
for file in CMakeLists.txt my_lock.hpp lock_test.cpp main.cpp; do
  quoted "$file" | diff - "example/$file" || fail "docs/guides/library.md does not quote $file as it is"
done

step "$LOCKSTEP_CMAKE" -S example -B built -DCMAKE_PREFIX_PATH="$PWD/moved" -DCMAKE_EXPORT_COMPILE_COMMANDS=ON
says built/compile_commands.json -ffp-contract=off
step "$LOCKSTEP_CMAKE" --build built
status 0 built/lock-test
if nm -C built/lock-test | grep -q 'run_command_line\|CLI::'; then fail "lockstep::lockstep links the command line"; fi

# The whole command line knows the lock and the check, and finds the installed catalogue.
mine=built/my-lockstep
scenario=moved/share/lockstep/docs/examples/two-workers.json
sed 's/"redlock"/"my-lock"/; s/"count": 3/"count": 1/' "$scenario" >mine.json
sed 's/"2s"/"6s"/' mine.json >slow.json
status 0 $mine list scenarios --json
says out moved/share/lockstep/scenarios/
status 0 $mine run slow.json --json
says out '"long_hold":2'
status 0 $mine sweep slow.json --runs 20 --journal found.jsonl --out sweep.html --out sweep.csv
says sweep.html "Long hold"
says sweep.csv long_hold
status 0 $mine merge found.jsonl
says out "long hold"
status 1 $mine explore mine.json --faults pause --max-faults 1 --check long_hold
tr -s ' \n' '  ' <out >words
says words "alice held the lock for"
status 0 $mine matrix my-lock
says out my-lock
says out DATA
if [ -x moved/bin/lockstep-viz ]; then
  status 0 $mine matrix --show my-lock/holder-pause --save cell.json
  status 0 $mine view cell.json --screenshot view.png
  status 0 $mine export cell.json --out timeline.png
  says view.png PNG
  says timeline.png PNG
fi

# With the page's mistake the test fails, prints what the page quotes, and writes a counterexample that replays.
sed -i 's/compare_and_delete(lease.resource, lease.owner)/del(lease.resource)/' example/my_lock.hpp
step "$LOCKSTEP_CMAKE" --build built
if built/lock-test >failure 2>&1; then fail "the test passes with a blind DEL"; fi
tr -s ' \n' '  ' <failure >words
quoted failure | grep -v '^\.\.\.$' | tr -s ' ' | while read -r line; do says words "$line"; done
status 0 $mine run found/*.json
says out foreign_release
