# The examples for Node.js run on the simulator, deterministically, and what would escape it is refused.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_node
ln -sfn "$node_examples/node_modules" node_modules

for example in redlock-4 redlock-5; do
  renews_and_releases "node '$node_examples/$example.js'"
done
renews_and_releases "node '$node_examples/redis-semaphore.js'" itself
one_digest "node '$node_examples/redlock-5-retrying.js'" 100
one_digest "node '$node_examples/redlock-4.js'" 50

two_workers 1 '{"name": "set-token", "ttl": "1s", "retry_delay": "300ms"}' >calm.json
runs_cleanly calm.json "node '$node_examples/redlock-5-retrying.js'"
runs_cleanly calm.json "node '$node_examples/plain-del.js'"
search 1 calm.json --faults pause --check foreign_release --first --lock-command "node '$node_examples/plain-del.js'"
cat >fix.sed <<'FIX'
s/({ name }) => redis.del(name)/({ name, token }) => redis.eval(\
"return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])", 1, name, token)/
FIX
sed -f fix.sed "$node_examples/plain-del.js" >fixed.js
search 0 calm.json --faults pause --check foreign_release --lock-command "node fixed.js"

# The key is learned, and a lock that blocks its clients does not pass.
sed 's/set(name/set(name + ":lock"/; s/del(name/del(name + ":lock"/' "$node_examples/plain-del.js" >suffixed.js
search 1 calm.json --faults pause --check foreign_release --first --lock-command "node suffixed.js"
sed 's/return (await/(await/' "$node_examples/plain-del.js" >no-return.js
sed 's/redis.del(name)/new Promise(() => {})/' "$node_examples/plain-del.js" >hangs.js
for lock in no-return hangs; do
  search 1 calm.json --faults 'pause<=1ms' --check data --first --lock-command "node $lock.js"
  says err "makes no progress"
done
sed 's/redis.del(name)/redis.del("another")/' "$node_examples/plain-del.js" >leaves-key.js
search 1 calm.json --faults 'pause<=1ms' --own-only --timing fixed --lock-command "node leaves-key.js"
says err "leaves its key"

# A TTL that is not the scenario's is pointed out, and the runs are long enough for it.
sed 's/"PX", ttlMs/"PX", 120000/' "$node_examples/plain-del.js" >own-ttl.js
search 1 calm.json --faults pause@alice --timing fixed --check foreign_release --first --lock-command "node own-ttl.js"
says err "has a TTL of 2min"

refuses() {
  printf 'require("lockstep-adapter").serve(() => ({ release() {},\n  acquire: () => %s }));\n' "$1" >bad.js
  is_refused "node bad.js" "bad.js:2: $2"
}
refuses 'new (require("worker_threads").Worker)("", { eval: true })' "a thread is not allowed"
refuses 'require("child_process").execSync("true")' "a child process is not allowed"
refuses 'require("net").connect({ path: "own.sock" })' "a real socket to own.sock is not allowed"
refuses 'null.key' "TypeError"

# A scoped lock renews by itself, and an unhandled rejection is a finding.
sed '/^    release\|^    extend\|^    validUntil/d; s/acquire: .*/using: (name, work) => redlock.using([name], ttlMs, work),/' \
  "$node_examples/redlock-5.js" >scoped.js
renews_and_releases "node scoped.js" itself
sed 's/^  return {/  redis.on("close", () => Promise.reject(new Error("closed")));\n&/' fixed.js >crashes.js
search 1 calm.json --faults crash@servers --check client_crash --first --lock-command "node crashes.js"
says out "crashes.js:8: Error: closed (an unhandled rejection)"

# A correct holder that carries on after a failed renewal, while its lease is valid, is not blamed for a restart.
search 0 "$node_examples/libraries/long-job.json" --with /nodes/count=1 --faults crash@servers --timing fixed --own-only \
  --lock-command "node '$node_examples/libraries/scoped-recipe.js'"
says out '"mechanism":"lost_in_restart"'
# One that renews, but neither says so nor reports a loss, is blamed for a partition.
sed 's/^  return { using.*/  return { using: (name, work) => withLock(redis, name, ttlMs, () => work()) };/' \
  "$node_examples/libraries/scoped-recipe.js" >silent.js
search 1 "$node_examples/libraries/long-job.json" --with /nodes/count=1 --faults partition --timing fixed --own-only --first \
  --lock-command "node silent.js"
says err "Unlike the reference lock set-token"
# One with atomic tokens is not blamed for a late reply.
search 0 "$node_examples/libraries/fenced.json" --faults pause --timing fixed --own-only \
  --lock-command "node '$node_examples/libraries/atomic-token.js'"
says out '"mechanism":"expired_when_granted"'

# The TTL counts from SET, whatever follows it. Faults are aimed at other commands, but not at those of a handshake.
for command in get ping; do
  sed "s/^  return {/  const set = redis.set.bind(redis);\\
  redis.set = async (...all) => [await set(...all), await redis.$command('x'), await redis.$command('x')][0];\\n&/" \
    fixed.js >$command.js
  search 1 calm.json --faults pause --timing fixed --against none --lock-command "node $command.js"
  if grep lease_overlap out; then fail "the lease of $command.js outlasts its key"; fi
  tr -d ' \n' <err | sed 's/.*complete,\([0-9]*\)runs.*/\1/' >$command.runs
done
[ "$(cat ping.runs)" -lt "$(cat get.runs)" ] || fail "faults were aimed at PING"
