const { serve } = require("lockstep-adapter");
const { randomUUID } = require("node:crypto");
const { createClient } = require(process.argv[2] ?? "redis");
const RELEASE = 'if redis.call("get",KEYS[1]) == ARGV[1] then return redis.call("del",KEYS[1]) else return 0 end';

serve(async ({ nodes, ttlMs }) => {
  const redis = createClient({ socket: nodes[0] }).on("error", () => {});
  await redis.connect();
  return {
    async acquire(key) {
      const token = randomUUID();
      return (await redis.set(key, token, { NX: true, PX: ttlMs })) && { key, token };
    },
    release: ({ key, token }) => redis.eval(RELEASE, { keys: [key], arguments: [token] }),
  };
});
