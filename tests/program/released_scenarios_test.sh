# Every released scenario and counterexample meets its expectations, except those in tests/released/exceptions.txt,
# which must not.
. "$(dirname "$0")/released_support.sh"

awk '!/^#/ && NF > 0 && NF < 3 {exit 1}' "$released/exceptions.txt" || fail "an exception has no reason"
awk '!/^#/ && NF > 0 {print $1, $2}' "$released/exceptions.txt" | sort >listed
: >failing
: >tried
for release in $releases; do
  enter "$release"
  printf '%s\n' scenarios/*/*.json counterexamples/*/*.json | sample 20 >files
  while read -r file; do
    case $file in
      scenarios/*) name=$(basename "$file" .json) ;;
      *'*'*) continue ;; # the release had no search
      *) name=${file%.json} ;;
    esac
    echo "$release $name" >>"$work/tried"
    found=0
    "$lockstep" run "$file" >"$file.txt" 2>&1 || found=$?
    case $found in
      0) ;;
      1) echo "$release $name" >>"$work/failing" ;;
      *)
        grep -q 'Not tested:' "$file.txt" || fail "$release: $file ends with status $found: $(cat "$file.txt")"
        echo "$release $name" >>"$work/failing"
        ;;
    esac
  done <files
done

# Choice streams as 2f03d8b named them; the scenario's violation needs all three choices.
status 0 "$lockstep" run choices.json --json
says out '"warnings":[]'
sed 's|fault/0/for|fault/7/for|' choices.json >unknown.json
status 0 "$lockstep" check unknown.json
says out 'no such stream: "fault/7/for"'
sed 's|fault/0/for|link/alice-n9/delay|' choices.json >unused.json
status 1 "$lockstep" run unused.json --json
says out 'does not reach the ordinal: \"link/alice-n9/delay\" #0.'

cd "$work" || exit 1
sort -o failing failing
comm -13 listed failing | sed 's/$/ fails and is not in exceptions.txt/' >wrong
if is_quick; then sort tried | comm -12 listed -; else cat listed; fi | comm -23 - failing |
  sed 's/$/ is in exceptions.txt and does not fail/' >>wrong
[ ! -s wrong ] || fail "the reports are below $work
$(cat wrong)"
