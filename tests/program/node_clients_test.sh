# The oldest and the newest clients of docs/reference/adapters.md run with no option set, and so does TypeScript.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_node
not_under_sanitizers
ln -sfn "$node_examples/node_modules" node_modules
echo '{"type": "commonjs"}' >package.json
cp "$node_examples"/libraries/*-recipe.js .

two_workers 1 '{"name": "set-token", "ttl": "1s", "retry_delay": "300ms"}' >calm.json
for client in ioredis-4 ioredis-5 ioredis; do runs_cleanly calm.json "node ioredis-recipe.js $client"; done
for client in redis-4 redis-6; do runs_cleanly calm.json "node node-redis-recipe.js $client"; done
one_digest "node node-redis-recipe.js redis-6" 10

# nanoid is an ES module with a pool of random bytes.
cat >lock.mts <<'LOCK'
import { serve, type Client } from "lockstep-adapter";
import Redis from "ioredis";
import { nanoid } from "nanoid";

serve(({ nodes, ttlMs }: Client) => {
  const redis = new Redis(nodes[0]).on("error", () => {});
  return {
    acquire: async (name: string) => (await redis.set(name, nanoid(), "PX", ttlMs, "NX")) && name,
    release: (name: string) => redis.del(name),
  };
});
LOCK
runs_cleanly calm.json "node --import tsx lock.mts"
one_digest "node --import tsx lock.mts" 10
sed 's/redis.del(name)/redis.remove(name)/' lock.mts >bad.mts
is_refused "node --import tsx bad.mts" "bad.mts:9: TypeError"
