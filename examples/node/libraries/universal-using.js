const { serve } = require("lockstep-adapter");
const Redis = require("ioredis");
const { createRedlock, IoredisAdapter, LockAcquisitionError } = require("redlock-universal");

serve(({ nodes, ttlMs }) => {
  const adapters = nodes.map((node) => new IoredisAdapter(new Redis(node).on("error", () => {})));
  return {
    using: (key, work) => createRedlock({ adapters, key, ttl: ttlMs }).using(work),
    isRefusal: (error) => error instanceof LockAcquisitionError,
  };
});
