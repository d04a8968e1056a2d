const { serve } = require("lockstep-adapter");
const { promisify } = require("node:util");
const Redis = require("ioredis");
const Warlock = require("node-redis-warlock");

serve(({ nodes, ttlMs }) => {
  const warlock = Warlock(new Redis(nodes[0]).on("error", () => {}));
  return { acquire: (name) => promisify(warlock.lock)(name, ttlMs), release: (unlock) => promisify(unlock)() };
});
