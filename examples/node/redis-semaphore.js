// The Mutex of redis-semaphore, on the first node. It renews the lock by itself and reports only its loss.
// An argument names another version of the package, such as redis-semaphore-5.3.0.
const { serve } = require("lockstep-adapter");
const Redis = require("ioredis");
const { Mutex } = require(process.argv[2] ?? "redis-semaphore");

function setup({ nodes, ttlMs }) {
  // A renewal that ioredis gave up on would be an unhandled rejection.
  const redis = new Redis({ ...nodes[0], maxRetriesPerRequest: null }).on("error", () => {});
  return {
    async acquire(name, lease) {
      const mutex = new Mutex(redis, name, { lockTimeout: ttlMs, acquireAttemptsLimit: 1, onLockLost: lease.lost });
      return (await mutex.tryAcquire()) && mutex;
    },
    release: (mutex) => mutex.release(),
    validUntil: () => Infinity,
  };
}

serve(setup, { keyPrefix: "mutex:" });
