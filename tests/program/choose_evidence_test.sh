# `choose` says nothing that the user's own evidence contradicts.
. "$(dirname "$0")/support.sh"

set -- choose --lock shedlock-db-time lockAtMostFor=PT5M lockAtLeastFor=PT1M --jobs 'every 5m' --takes 750ms --symptom ran-twice
status 0 "$lockstep" "$@" --noticed together --all
! grep -q "finds the lock released" out || fail "runs that began together did not follow each other"
status 0 "$lockstep" "$@" --show 1
says out "finds the lock released"
[ "$(grep -c "acquires it" out)" -eq 2 ] || fail "the replay does not show two runs"
"$lockstep" "$@" --noticed together --show 1 >out 2>&1 || true
says out "Cause 1 cannot be shown"

# Three libraries have this setting. A stored file still opens.
status 2 "$lockstep" choose ttl=30
says err "--lock"
echo '{"settings": "ttl=30"}' >stored.json
status 2 "$lockstep" choose stored.json
says out "No verdict"

cat >node.prom <<'METRICS'
nodejs_gc_duration_seconds_bucket{le="0.01"} 900
nodejs_gc_duration_seconds_bucket{le="0.1"} 1000
nodejs_gc_duration_seconds_bucket{le="+Inf"} 1000
nodejs_eventloop_lag_max_seconds 41.2
METRICS
status 2 "$lockstep" choose --ttl 30s --renew 10s --durable --pause node.prom
head -n 1 out | grep -q "a pause of 41.2 s" || fail "the answer does not begin with the longest pause"
says out "No verdict"

# Jobs of 90 s begin every 60 s. So nearly each run that is not skipped overlaps the one before it.
status 0 "$lockstep" choose --lock redis-py --ttl 60s --waits no --takes 90s --jobs '* * * * *'
grep -Eq 'About [23][0-9] 000 jobs a month run twice' out || fail "a TTL as long as the period hides overlaps"

# A variable with two values is no constant.
status 2 "$lockstep" choose --lock redisson --settings 'long lease = 600; if (fast) lease = 5; lock.tryLock(0, lease, TimeUnit.SECONDS);'
says err 'changes the variable "lease"'
# Neither is a value cut short. A stored system with such code opens, without a verdict.
for code in 'T = 600; T /= 60' 'T = 600; T //= 60' 'T = 600 // 60' 'T = 600\n  / 60'; do
  code="$code\\nr.lock(name, timeout=T)"
  status 2 "$lockstep" choose --lock redis-py --settings "$(printf '%b' "$code")"
  says err "in its place"
  printf '{"lock": "redis-py", "settings": "%s"}' "$code" >computed.json
  status 2 "$lockstep" choose computed.json
  says out "No verdict"
done

# Three measurements say little of 864 000 jobs. The change that the answer names settles it, and so do many more.
printf 'duration_ms\n1000\n1200\n900\n' >three.csv
set -- choose --ttl 3s --jobs 20/min --pause 'p50 10ms, max 20ms'
status 2 "$lockstep" "$@" --takes three.csv
says out "No verdict: a sample of 3 cannot rule out jobs of 3 s"
status 0 "$lockstep" "$@" --takes "$(tr -s ' \n' ' ' <out | sed "s/.*--takes '\([^']*\)'.*/\1/")"
says out "None for the simulated system"
{ echo duration_ms && seq 900 0.1 1200; } >many.csv
status 0 "$lockstep" "$@" --takes many.csv
says out "None for the simulated system"
printf 'pause_ms\n10\n12\n20\n' >pauses.csv
status 2 "$lockstep" choose --ttl 3s --jobs 20/min --takes many.csv --pause pauses.csv
says out "No verdict: a sample of 3 cannot rule out pauses"

# The advice has the doubt that its setting would get.
status 0 "$lockstep" choose --ttl 1s --jobs 20/min --pause 'p50 10ms, max 20ms' --takes three.csv
tr -s ' \n' ' ' <out >words
says words "But a sample of 3 cannot rule out jobs"

# What would get no verdict as today's setting is no cure. The duplicates of today are still told.
job() { echo '@Scheduled(cron = "0 0 * * * *") @SchedulerLock(lockAtMostFor = "'"$1"'") void run() { '"$2"' }'; }
status 0 "$lockstep" choose --takes 20m --settings "$(job PT10M '')"
says out "Raise lockAtMostFor"
for ttl in PT30M PT10M; do
  status 2 "$lockstep" choose --takes 20m --settings "$(job "$ttl" 'pool.submit(report);')"
  says out "No verdict: pool.submit() may change the result"
  ! grep -E "Raise|lockAtMostFor =" out || fail "a cure is promised"
done
status 1 "$lockstep" choose --takes 80m --settings "$(job PT10M 'pool.submit(report);')" --tolerate 1/month
says out "jobs a month run twice"
says out "No verdict"
status 2 "$lockstep" choose --lock redisson --settings 'codec: json' --ttl 1s --takes 5s --json
says out '"no_verdict":"'

# A target that the user has set is an expectation.
status 0 "$lockstep" "$@" --takes 1s --tolerate 1/month
status 1 "$lockstep" "$@" --takes 4s --tolerate 1/month
status 0 "$lockstep" "$@" --takes 4s
