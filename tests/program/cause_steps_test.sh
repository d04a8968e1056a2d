# A cause is a reason and steps in order of time, and claims only the events and the harm of its run.
. "$(dirname "$0")/support.sh"

# tells NAME PATTERN FALSEHOOD [ARGUMENT...]: of the report and the JSON together, as one line.
tells() {
  file=$here/causes/$1.json pattern=$2 falsehood=$3
  shift 3
  { "$lockstep" run "$file" "$@" && "$lockstep" run "$file" "$@" --json; } | tr -s '\n ' ' ' >told
  grep -q -- "$pattern" told || fail "expected $pattern in: $(cat told)"
  if grep -q -- "$falsehood" told; then fail "$falsehood in: $(cat told)"; fi
}

tells expired-on-dead-master "19.024 s carol's key expires on n2" "expires on n1\|clock jumps\|After a failover"
tells etcd-expiry "at 26.986 s, on n2, carol's key is deleted with its expired lease" "17.506\|returned so late"
tells set-xx "Two holders, but the data is intact" "Data corrupted\|checked the key"
tells ttl-repair "bob renewed the key that alice left when it crashed" "released or renewed alice"
tells overdue-del "alice deleted the key that dead left when it crashed" "released or renewed dead"
tells split-brain "(1) at 2.000 s, a network partition.* (2) .* promotes r1.* (3) .* alice enters.* (4) .* bob enters" "lacks alice's key"
tells rolling-restart "n1 restarts without alice's key.* on n1 it finds no key and changes nothing.* n2 restarts" "Note:"
tells two-nodes "has 1 of 2 votes, but needs 2" "Note:" --with /duration=3min
tells lagging-follower "A client crashed, and its key remained.* at 10.581 s, the lock passes to alice" "at 22.6"
status 0 "$lockstep" export "$here/causes/two-partitions.json" --out partitions.html
# The second one begins within the first, and only makes it longer.
says partitions.html "A network partition stops messages between n1 and alice, bob for 28 s"
if grep -q "the fault &quot;" partitions.html; then fail "a partition has no step of its own"; fi
tells third-client "ines's DEL deletes omar's key.* zoe enters.* at 5.511 s, omar writes 1; omar has overwritten zoe's write" "overwritten ines"
status 0 "$lockstep" export "$here/causes/three-clocks.json" --out clocks.svg
says clocks.svg "clock jumps 5 s forward, like n2"
sed s/carol/Zoë/g "$here/causes/etcd-expiry.json" >names.json
status 0 "$lockstep" export names.json --out names.svg
says names.svg "Zoë reads 2"
if grep "fenced write" names.svg; then fail "this store checks no tokens"; fi
