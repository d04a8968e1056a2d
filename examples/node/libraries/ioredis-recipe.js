const { serve } = require("lockstep-adapter");
const { randomUUID } = require("node:crypto");
const Redis = require(process.argv[2] ?? "ioredis");
const RELEASE = 'if redis.call("get",KEYS[1]) == ARGV[1] then return redis.call("del",KEYS[1]) else return 0 end';

serve(({ nodes, ttlMs }) => {
  const redis = new Redis(nodes[0]).on("error", () => {});
  return {
    async acquire(key) {
      const token = randomUUID();
      return (await redis.set(key, token, "PX", ttlMs, "NX")) && { key, token };
    },
    release: ({ key, token }) => redis.eval(RELEASE, 1, key, token),
  };
});
