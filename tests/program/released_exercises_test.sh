# A release's assignments grade as they did, the answers of its exercises apply, and what its viewer wrote for handing
# in is accepted. Its example locks in Lua run.
. "$(dirname "$0")/released_support.sh"

for release in $(releases_with assignments | sample 10); do
  enter "$release"
  for folder in $(printf '%s\n' assignments/[0-9]* | sample 10); do
    name=$(basename "$folder")
    status 1 "$lockstep" grade "$folder/exercise.json" "$folder/starter.lua" "assignments/solutions/$name.lua"
    tr -s ' ' <out >grades
    says grades "starter fail "
    says grades "$name pass "
  done

  # Against the release's file, and against the scenario of that name in today's catalogue.
  for exercise in scenarios/*/overrun.json overrun; do
    [ -f answers.tar.gz ] || continue
    set -- answers/*
    [ $# -eq 6 ] || fail "$release: expected 6 answers, found $*"
    for answer in "$@"; do # one by one, since a folder's view file is no further student
      status 0 "$lockstep" grade "$exercise" "$answer"
      says out "1 of 1 passed"
    done
  done

  grep -H '^  "answer": ' scenarios/*/*.json | sed 's/:  "answer": "/ /; s/",$//; s/\\"/"/g' >exercises
  [ "$(wc -l <exercises)" -ge 200 ] || fail "$release: expected at least 200 exercises"
  sample 10 <exercises >tried
  while read -r file answer; do
    "$lockstep" run "$file" --with "$answer" --quiet >out 2>&1 || [ $? -eq 1 ] || grep -q ': not tested: ' out ||
      fail "$release: $file: $(cat out)"
  done <tried

  for lock in examples/lua/*.lua; do
    status 0 "$lockstep" run two-workers.json --with "/algorithm/lua=$lock" --json
    says out '"acquisitions":2,'
  done
done
