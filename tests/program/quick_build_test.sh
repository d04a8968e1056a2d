# In a fresh copy, each command adds to one build, and no source is compiled twice. A second edit compiles only its file.
. "$(dirname "$0")/support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac # it does not use this build
rm -rf clone compiled
mkdir clone
for part in lockstep CMakeLists.txt CMakePresets.json cmake include sim algorithms lab viz extras cli tests examples scenarios experiments; do
  cp -R "$source_folder/$part" clone/
done
# builds ARGUMENT...: runs the clone's script, which ends with the status $ends_with. ./units lists what that compiled last.
ends_with=0
builds() {
  status "$ends_with" clone/lockstep "$@"
  sed -n 's/.*Building CXX object //p' clone/build/quick/lockstep-build.log | tee -a compiled >units
  : >clone/build/quick/lockstep-build.log
}
digests() { grep -o '"digest":"[0-9a-f]*"'; }

builds run redlock-pause-after-check
says out "Data corrupted"
if grep -E 'picture|experiment|search' units; then fail "the first run waited for more than it needs"; fi
builds run redlock-calm --with '/expect/probability={"two_holders": "< 50%"}' --json
says out '"probability mutual_exclusion'
says units lockstep_experiment
if grep -E 'application|viz' units; then fail "a sweep waited for more than it needs"; fi
builds view fencing --screenshot fencing.png
[ -s fencing.png ] || fail "the viewer drew nothing"
builds run --json
is_empty units
digests <out >found
"$lockstep" run --json | digests | cmp - found
for command in '' confirm; do
  builds $command --help
  says out "real servers"
  is_empty units
done
builds generate man
is_empty units
"$lockstep" generate man | cmp - out
ends_with=2
builds confirm no-such-file.json
says units lockstep_application
ends_with=0
grep -v /lockstep.dir/ compiled | sort | uniq -d >twice # main() learns of the further commands
is_empty twice

for edit in first second; do
  echo "// $edit" >>clone/algorithms/redis/redlock.cpp
  builds test algorithms '*edlock*'
  says out "All tests passed"
done
[ "$(sed 's|.*/||' units)" = redlock.cpp.o ] || fail "a second edit compiled $(cat units)"
rm -rf clone
