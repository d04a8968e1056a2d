# The search finds the defects of examples/README.md in the real code, from scenarios without faults, and not in the fix.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_node
not_under_sanitizers

# found_until_fixed SCENARIO DEFECTIVE FIXED TEXT ARGUMENT...
found_until_fixed() {
  scenario=$node_examples/$1 defective="node '$node_examples'/$2" fixed="node '$node_examples'/$3" text=$4
  shift 4
  status 0 "$lockstep" run "$scenario" --json --lock-command "$defective"
  says out '"first_violation":null'
  search 1 "$scenario" "$@" --timing fixed --first --lock-command "$defective"
  says out "$text"
  search 0 "$scenario" "$@" --timing fixed --lock-command "$fixed"
  says err "No violation with one fault from this menu: complete"
}

found_until_fixed long-wait.json redlock-5-retrying.js redlock-5.js \
  "bob enters the critical section with a lease that expired" --faults "crash<=100ms"
# A stall without end shows another defect: version 4 waits for every node.
found_until_fixed short-job.json redlock-5.js redlock-4.js \
  "alice enters the critical section with a lease that expired" --faults "stall<=20s"
found_until_fixed watchful-holder.json "redis-semaphore.js redis-semaphore-5.3.0" "redis-semaphore.js redis-semaphore-5.3.1" \
  '"lost_update"' --faults pause --check lost_update
