# `sweep --strict` fails where `run --strict` does, and passes a healthy queue.
. "$(dirname "$0")/support.sh"

# write TOP-LEVEL-EXPECT
write() {
  cat >busy.json <<JSON
{
  "duration": "30s", "algorithm": {"name": "set-token", "ttl": "2s"}, "storage": {"name": "disk"},
  "populations": {"w": {"count": 3, "lock": "L", "think": {"exponential": "1s"}, "hold": "500ms", "read_modify_write": "disk"}},
  "experiment": {"runs": 10, "expect": {"numbers": {"acquisitions": ">= 1"}}},
  "expect": $1
}
JSON
}

# has_caveat DECLARATION WORDS ARGUMENT...
has_caveat() {
  name=$1 words=$2
  shift 2
  status 0 "$lockstep" sweep busy.json "$@"
  status 1 "$lockstep" sweep busy.json "$@" --strict --junit out.xml
  says out "\"$name\""
  step grep "<failure .*$words" out.xml
  status 0 "$lockstep" sweep busy.json "$@" --strict --with "/expect/caveats=[\"$name\", \"still_waiting\", \"unexpected_violation\"]"
}

write '{}'
status 0 "$lockstep" sweep busy.json --strict
status 0 "$lockstep" sweep busy.json --strict --with '/populations/w/count=6;/duration=2min'
status 0 "$lockstep" run busy.json --strict --with '/populations/w/count=6;/duration=2min'
says out 'still waiting'

blocked='/algorithm={"name": "setnx", "retry_count": 0};/faults=[{"when": {"client": "w-1", "acquired": "L"}, "pause": "w-1"}]'
has_caveat outage 'w-1 did not release it' --with "$blocked"

outage='/faults=[{"at": "20s", "crash": "n1"}]'
status 1 "$lockstep" sweep busy.json --with "$outage" --with '/experiment/expect/numbers={"acquire_latency.max": "< 8s"}'
has_caveat outage 'too short to tell' --with "$outage"
has_caveat outage 'no client could acquire' --with "$outage;/duration=2min;/algorithm/retry_count=1"
has_caveat outage '[1-9] of the first 30 runs' --runs 40 --with "$outage;/faults/0/probability=0.3"
status 1 "$lockstep" sweep busy.json --strict --with "$outage" --with '/expect/caveats=["still_waiting"]'

# Within the bounds, but without a recovery: jobs with a lock each, all clients, or one client in some runs.
has_caveat outage 'no worker acquired' --with "$outage;/duration=3min;/populations=null;/storage=null;/algorithm/retry_count=0" \
  --with '/jobs={"every": "10s", "takes": "1s", "workers": 2}'
has_caveat outage 'no client could acquire' --with "$outage;/faults/0/at=17s;/faults/0/for=45s;/algorithm/retry_count=1"
has_caveat outage 'w-1 could not acquire' --runs 30 --with '/faults=[{"at": "9s", "partition": [["w-1"]], "probability": 0.3}]'
# No client is left to want the lock.
has_caveat outage 'all clients that loop were down' --with '/faults=[{"at": "5s", "crash": "w"}]'
status 1 "$lockstep" run busy.json --strict --with '/faults=[{"at": "5s", "crash": "w"}]'
says out 'all clients that loop were down'
status 0 "$lockstep" sweep busy.json --strict --with '/faults=[{"at": "5s", "crash": "w", "for": "3s"}]'
status 1 "$lockstep" run busy.json --strict --with '/faults=[{"at": "20s", "crash": "w"}]'
says out 'all clients that loop were down'
if grep 'clients were done' out; then fail "it was the crash that stopped them"; fi
# Most of the run is lost, although the lock recovers. A long sleep is no outage.
for fault in '"crash": "n1"' '"pause": "w"'; do
  has_caveat outage 'the faults stopped all work' --with "/faults=[{\"at\": \"3s\", $fault, \"for\": \"18s\"}]"
done
status 0 "$lockstep" run busy.json --strict --with '/populations/w/think=17s;/faults=[{"at": "16s", "crash": "n1", "for": "2s"}]'
# The run ends before the paused holder's lease does.
has_caveat ends_too_soon 'miss violations' \
  --with '/algorithm/ttl=90s;/faults=[{"when": {"client": "w-1", "acquired": "L", "nth": 14}, "pause": "w-1", "for": "100s"}];/bounds/stuck_lock=10min'

has_caveat ineffective_setting:ttl 'in force is 4s' --with '/nodes/service=zookeeper;/algorithm/name=curator-mutex'
has_caveat ineffective_setting:/algorithm/ttl 'exactly the same runs' --with '/populations/w/algorithm={"ttl": "60s"}' \
  --vary /algorithm/ttl=1500ms,60s
status 0 "$lockstep" sweep busy.json --strict --vary /algorithm/ttl=30s,60s
has_caveat unused_part:fencing 'got none' --with /storage/checks_fencing_token=true
has_caveat 'idle_fault:step_clock w-1' 'in a sample of 202 runs' --runs 300 --with '/faults=[{"at": "1s", "step_clock": "w-1", "by": "9s"}]'

# A fault that seldom matters is not idle, and neither is one that matters from some length on.
status 0 "$lockstep" sweep busy.json --strict --runs 200 --with '/faults=[{"at": "9s", "pause": "w-1", "for": "10ms"}]'
status 0 "$lockstep" sweep busy.json --strict --with '/faults=[{"at": "9s", "pause": "w-1", "for": "1s"}]' --vary /faults/0/for=1us,1s

write '{"never": ["two_holders"]}'
status 0 "$lockstep" sweep busy.json --strict
pause='/faults=[{"at": "5s", "pause": "w-1", "for": "5s"}]'
status 1 "$lockstep" sweep busy.json --with "$pause"
says out 'never two holders: found in'
status 0 "$lockstep" sweep busy.json --with "$pause" --with '/expect/caveats=["ignored_expectation:mutual_exclusion"]'

# A result that may rest on the rejection of equal tokens says so.
status 0 "$lockstep" sweep redisson-equal-tokens --runs 2
cat out err >both
says both accepts_equal_tokens
status 0 "$lockstep" sweep redisson-equal-tokens --runs 2 --with /storage/accepts_equal_tokens=true
! grep -q 'had the same token' out err || fail "the note is about another store: $(cat out)"
"$lockstep" explore redisson-equal-tokens --max-faults 0 --timing fixed --details >out || true
says out accepts_equal_tokens
