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
says out "plain-del.js:13: del job"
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
breaks release calm.json --faults 'pause<=1ms' --lock-command "node leaves-key.js"
says out "leaves its key"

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
# One that renews, but neither says so nor reports a loss, is blamed once a job outlasts a partition by a TTL.
sed 's/^  return { using.*/  return { using: (name, work) => withLock(redis, name, ttlMs, () => work()) };/' \
  "$node_examples/libraries/scoped-recipe.js" >silent.js
breaks renewal "$node_examples/libraries/long-job.json" --with /nodes/count=1 --with /algorithm/ttl=5s \
  --faults partition --lock-command "node silent.js"
says out "had not been told"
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

# The lock's own mistakes that a server's fault shows: a TTL in a second command, and a grant in spite of an error.
sed 's/(await redis.set(name, token, "PX", ttlMs, "NX"))/(await redis.setnx(name, token)) \&\& (await redis.pexpire(name, ttlMs))/' \
  fixed.js >late-ttl.js
breaks expiry calm.json --faults 'crash@servers<=1s' --lock-command "node late-ttl.js"
sed 's/Redis(nodes\[0\])/Redis({ ...nodes[0], commandTimeout: 500 })/; s/"NX")/&.catch(() => "OK")/' fixed.js >fails-open.js
breaks grant calm.json --faults pause@servers --lock-command "node fails-open.js"

# A quorum lock has to work while one node of three is down.
cat >quorum.js <<'LOCK'
const { serve } = require("lockstep-adapter");
const Redis = require("ioredis");
const RELEASE = "return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])";
serve(({ nodes, ttlMs }) => {
  const all = nodes.map((node) => new Redis({ ...node, commandTimeout: 100 }).on("error", () => {}));
  const release = ([name, token]) => Promise.allSettled(all.map((redis) => redis.eval(RELEASE, 1, name, token)));
  async function acquire(name) {
    const held = [name, String(Math.random())];
    const votes = await Promise.allSettled(all.map((redis) => redis.set(...held, "PX", ttlMs, "NX")));
    if (votes.filter((vote) => vote.value).length >= Number(process.argv[2])) return held;
    await release(held);
  }
  return { acquire, release };
}, { terms: { quorum: true } });
LOCK
two_workers 3 '{"name": "redlock", "ttl": "1s", "retry_delay": {"uniform": ["500ms", "1s"]}}' >three-nodes.json
breaks availability three-nodes.json --faults crash@n2 --lock-command "node quorum.js 3"
search 0 three-nodes.json --faults crash@n2 --timing fixed --own-only --lock-command "node quorum.js 2"

sed 's/quorum: true/quorom: true/' quorum.js >misspelt.js
is_refused "node misspelt.js 2" "declares a wrong term"
