const { serve } = require("lockstep-adapter");
const Redis = require("ioredis4");
const { createLock, LockAcquisitionError, LockReleaseError, LockExtendError } = require("ioredis-lock");

serve(({ nodes, ttlMs }) => {
  const redis = new Redis(nodes[0]).on("error", () => {});
  return {
    async acquire(name) {
      const lock = createLock(redis, { timeout: ttlMs });
      await lock.acquire(name);
      return lock;
    },
    release: (lock) => lock.release(),
    extend: (lock) => lock.extend(ttlMs),
    isRefusal: (e) => [LockAcquisitionError, LockReleaseError, LockExtendError].some((type) => e instanceof type),
  };
});
