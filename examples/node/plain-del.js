// A lock with a mistake: the release deletes the key without checking its owner.
const { serve } = require("lockstep-adapter");
const { randomUUID } = require("node:crypto");
const Redis = require("ioredis");

serve(({ nodes, ttlMs }) => {
  const redis = new Redis(nodes[0]).on("error", () => {});
  return {
    async acquire(name) {
      const token = randomUUID();
      return (await redis.set(name, token, "PX", ttlMs, "NX")) && { name, token };
    },
    release: ({ name }) => redis.del(name),
  };
});
