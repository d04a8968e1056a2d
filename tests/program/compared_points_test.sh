# `compare` and `sweep` do not report an improvement where runs could not show the violation, or chance where there is none.
. "$(dirname "$0")/support.sh"
rm -f ./*.html

# It expects nothing, so no verdict of the file warns.
cat >paused.json <<'JSON'
{"title": "Paused", "algorithm": {"name": "set-token", "ttl": "10s"}, "storage": {"name": "disk"},
 "clients": {"alice": {"does": [{"acquire": "file"}, {"write": "disk"}, {"release": "file"}]},
             "bob": {"starts": "1s", "does": [{"acquire": "file"}, {"write": "disk"}, {"release": "file"}]}},
 "faults": [{"when": {"client": "alice", "acquired": "file", "nth": 1}, "pause": "alice", "for": "15s"}]}
JSON

# answer ARGUMENTS...: ./answer is the page up to its first warning or heading, in one line; ./words is all of it.
answer() {
  status 0 "$lockstep" "$@"
  tr -s '\n ' ' ' <out >words
  sed '1d; /Warning:/,$d; /^$/,$d' out | tr -s '\n ' ' ' | sed 's/^ //' >answer
}
begins() { step grep -- "^$1" answer; }
lacks() { if grep -E -- "$1" answer; then fail "the answer has: $1"; fi; }

# is_artefact POINTER USUAL OTHER REASON
is_artefact() {
  answer sweep paused.json --vary "$1=$2,$3" --runs 20
  begins "No verdict with .*$4"
  says answer "Data corrupted in 100 % of the runs"
  lacks 'in none of'
  answer compare paused.json --with "$1=$2" --with "$1=$3" --runs 20 --out page.html
  begins "No verdict with .*$4"
  lacks 'less often'
  says words "Warning: With B:"
  step grep -E 'data corrupted .* unknown' out
  says page.html "<h1>No verdict with"
  # The side that cannot be trusted may be either.
  answer compare paused.json --with "$1=$3" --with "$1=$2" --runs 20
  begins "No verdict with .*$4"
  lacks 'more often'
  status 0 "$lockstep" compare paused.json --with "$1=$3" --runs 20 --json
  says out '"answer":"No verdict with'
  says out '"no_verdict":"No verdict with'
  says out '"warnings":["With B:'
}
is_artefact /faults/0/for 15s 70s 'the runs end before a holder has finished'
is_artefact /duration 60s 5s 'the runs end before a holder has finished'
is_artefact /faults/0/when/nth 1 2 'never fired'

# Only some of the runs end too soon. If few do, the difference stands.
answer compare paused.json --with '/faults/0/for={"uniform": ["15s", "200s"]}' --runs 100
begins "No verdict with"
answer compare paused.json --with '/faults/0/for={"uniform": ["1s", "61s"]}' --runs 200
begins "Data corrupted less often"
# Both sides hide it, and so does a single point.
answer compare paused.json --with /faults/0/for=70s --with /faults/0/for=80s --runs 20
begins "No verdict on the data: "
answer sweep paused.json --with /faults/0/for=70s --runs 20
begins "No verdict on the data: "
lacks intact
# A variant of an experiment is a point too.
sed 's|^{|{"experiment": {"variants": {"First": {}, "Second": {"/faults/0/when/nth": 2}}},|' paused.json >variants.json
answer sweep variants.json --runs 20 --with '/clients/bob/starts=1ms'
says words "not exercised with Second"

# Runs that did not exercise a check are no evidence about it, whatever else they violate.
echo 'function acquire(name) return false end function release(lock) return true end' >never.lua
cat >lock.lua <<'LUA'
function acquire(name)
  local lease = { valid_until = now() + ttl }
  return redis.call("SET", name, "held", "NX", "PX", ttl) and now() < lease.valid_until and lease
end
function release(lease) return true end
LUA
sed 's|"when": {[^}]*}|"at": "500ms"|; s|{"write": "disk"}|{"work": "1s"}, &|' paused.json >timed.json
# is_no_evidence REASON ARGUMENTS OF COMPARE...
is_no_evidence() {
  reason=$1
  shift
  answer compare "$@" --runs 100
  begins "No verdict with .*$reason"
  lacks 'less often|instead of'
  step grep -E 'data corrupted .* not exercised +-( |$)' out
  status 0 "$lockstep" compare "$@" --runs 100 --json
  step grep "\"no_verdict\":\"No verdict with [^\"]*$reason" out
}
is_no_evidence 'no client acquired' gc-pauses --with /algorithm/lua=never.lua
is_no_evidence 'no client acquired' gc-pauses --with '/algorithm/ttl=1ms; /algorithm/node_timeout=500us'
is_no_evidence 'no client acquired' timed.json --with /duration=2min --with '/duration=2min; /algorithm/lua=never.lua'
is_no_evidence 'no two clients competed' gc-pauses --with /populations/worker/count=1
is_no_evidence 'no two clients competed' timed.json --with /clients/bob/starts=30s
answer sweep gc-pauses --runs 100 --vary /algorithm/lua=never.lua,lock.lua --out page.html
begins "No verdict with lua never.lua: no client acquired"
lacks 'in none of'
step grep -E 'never.lua +0 of 100 +not exercised' out
says page.html ">not exercised</td>"
status 0 "$lockstep" sweep gc-pauses --runs 100 --vary /populations/worker/count=1,3 --json
says out '"no_verdict":"No verdict: no two clients competed'
says out '"no_verdict":null'
answer compare timed.json --with '/algorithm/name=redlock; /algorithm/fencing=true; /storage/checks_fencing_token=true' --runs 20
begins "Data corrupted less often"

# A remedy is one, and so is a fault that is switched off, if the clients still compete.
is_no_evidence 'no two clients competed' paused.json --with /faults/0/probability=0
for change in /algorithm/ttl=20s /faults/0/probability=0; do
  answer compare timed.json --with "$change" --runs 20
  begins "Data corrupted less often"
done
status 0 "$lockstep" compare paused.json --with /algorithm/ttl=20s --runs 20 --json
says out '"no_verdict":null'

# Where the seed does not matter, few runs decide. Where it does, they do not show that two shares are alike.
answer sweep paused.json --vary /algorithm/ttl=10s,20s --runs 3
begins "Data corrupted in 100 % .* with TTL 10s, and in none of 3 with TTL 20s"
answer compare paused.json --with /algorithm/ttl=20s --runs 3
begins "Data corrupted less often"
lacks chance
answer sweep paused.json --with '/faults/0/for={"uniform": ["1s", "20s"]}' --vary /algorithm/ttl=5s,15s --runs 5
begins "No clear difference"

answer compare paused.json --with /algorithm/ttl=20s --runs 5 --details
step grep -E 'data corrupted +0 +5 +0 +0 +0.062' out
