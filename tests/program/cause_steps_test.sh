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

tells expired-on-dead-master "n2 found carol's key expired at 19.024" "expired on n1\|clock jumped"
tells etcd-expiry "carol's key expired at 26.986" "17.506"
tells set-xx "Two holders, but the data is intact" "Data corrupted\|checked the key"
tells ttl-repair "bob renewed the key that alice left when it crashed" "released or renewed alice"
tells overdue-del "alice deleted the key that dead left when it crashed" "released or renewed dead"
tells split-brain "1. the network was partitioned.* 2. r1 became master.* 3. alice acquired.* 4. bob acquired" "without alice's key"
tells rolling-restart "renewal did not restore it. 1. alice acquired.* 2. n1 was down" "Note:"
tells two-nodes "a majority of 2 is 2" "Note:" --with /duration=3min
tells lagging-follower "A client crashed, and its key remained.* remained on n3 and n2 from 10.5" "from 22.6"
status 0 "$lockstep" export "$here/causes/two-partitions.json" --out partitions.html
says partitions.html "partition lasts until 36.275 s: n1 | disk"
says partitions.html "is lost, and so is another one 1.1 s later"
if grep "in the next -" partitions.html; then fail "the narration tells losses out of order"; fi
tells third-client "ines deleted omar's key on n1.* zoe acquired the lock.* omar's write at 5.511 s lost zoe's update" "5.511 s lost an update"
status 0 "$lockstep" export "$here/causes/three-clocks.json" --out clocks.svg
says clocks.svg "clock jumps 5 s ahead, like n2"
sed s/carol/Zoë/g "$here/causes/etcd-expiry.json" >names.json
status 0 "$lockstep" export names.json --out names.svg
says names.svg "Zoë writes"
if grep "fenced write" names.svg; then fail "this store checks no tokens"; fi
