# Another lock takes the settings that it has, and leaves the others, however it is selected.
. "$(dirname "$0")/support.sh"

cat >mine.json <<'JSON'
{"algorithm": {"name": "set-token", "ttl": "10s", "retry_delay": "70ms"},
 "clients": {"alice": {"does": [{"acquire": "k"}, {"work": "15s"}, {"release": "k"}]},
             "bob": {"starts": "1s", "does": [{"acquire": "k"}, {"release": "k"}]}}}
JSON
sed 's/"set-token", "ttl": "10s"/"setnx"/' mine.json >setnx.json
sed 's/"set-token"/"setnx"/' mine.json >wrong.json
sed 's/^{/{"experiment": {"runs": 2},/' mine.json >experiment.json
other=/algorithm/name=setnx

# same FILE COMMAND OPTIONS...: it has the runs of the file that was written for setnx.
digest() { step grep -o '"digest":"[0-9a-f]*"' out; }
same() {
  file=$1 command=$2
  shift 2
  runs=$([ "$command" = run ] || echo --runs=2)
  status 0 "$lockstep" "$command" setnx.json --json ${runs:+"$runs"}
  digest
  mv log wanted
  status 0 "$lockstep" "$command" "$file" --json ${runs:+"$runs"} "$@"
  digest
  cmp log wanted || fail "other runs: $command $file $*"
}
for file in mine.json experiment.json; do
  same "$file" run --with $other
  same "$file" sweep --with $other
  same "$file" sweep --vary $other
done
status 0 "$lockstep" compare mine.json setnx.json --with $other --with /algorithm/retry_delay=70ms --runs 2
says out "Both sides behaved identically"

# What the user asks of the new lock is not dropped, and neither is a mistake in the file.
for command in run sweep compare; do
  for changes in "$other;/algorithm/ttl=5s" "/algorithm/ttl=5s;$other"; do
    status 2 "$lockstep" "$command" mine.json --with "$changes"
    says err "is not used by setnx"
  done
  status 2 "$lockstep" "$command" wrong.json --with /duration=50s
  says err "is not used by setnx"
done
