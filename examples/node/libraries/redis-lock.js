const { serve } = require("lockstep-adapter");
const { createClient } = require("redis4");
const redisLock = require("redis-lock");

serve(async ({ nodes, ttlMs }) => {
  const lock = redisLock(await createClient({ socket: nodes[0] }).on("error", () => {}).connect());
  return { acquire: (name) => lock(name, ttlMs), release: (done) => done() };
});
