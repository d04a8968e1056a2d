# Every catalogue scenario with faults needs them: without its faults, at least one of its expectations fails.
# A scenario that survives a fault must therefore expect an effect of it, such as a timeout or a failover.
. "$(dirname "$0")/support.sh"

checked=0
problems=0
printf '%s\n' "$source_folder"/scenarios/*/*.json | sample 10 >files
while read -r file; do
  tr -d '[:space:]' <"$file" | grep -qF '"faults":[{' || continue
  checked=$((checked + 1))
  "$lockstep" run "$file" --with '/faults=[]' --json >out || : # the expectations decide, not the exit status
  says out '"expectations"'
  grep -q '"held": *false' out && continue
  echo "$file meets every expectation without its faults" >&2
  problems=$((problems + 1))
done <files
[ "$checked" -ge "$(quick_or_full 10 100)" ] || fail "found only $checked scenarios with faults"
[ "$problems" -eq 0 ] || fail "scenarios that do not need their faults: $problems"
echo "$checked scenarios need their faults"
