const { serve } = require("lockstep-adapter");
const { createClient } = require("redis");
const { lock } = require("simple-redis-mutex");

serve(async ({ nodes, ttlMs }) => {
  const redis = await createClient({ socket: nodes[0] }).on("error", () => {}).connect();
  return {
    acquire: (name) => lock(redis, name, { timeout: ttlMs }),
    release: (release) => release(),
    extend: (release) => release.refreshTimeout(),
    fencingToken: (release) => release.fencingToken,
  };
});
