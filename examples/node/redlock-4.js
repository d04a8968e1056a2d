// redlock 4 on ioredis. Lockstep retries a refused acquire, as the scenario says.
const { serve } = require("lockstep-adapter");
const Redis = require("ioredis");
const Redlock = require("redlock-4");

serve(({ nodes, ttlMs }) => {
  const connections = nodes.map((node) => new Redis(node).on("error", () => {}));
  const redlock = new Redlock(connections, { retryCount: 0 });
  return {
    acquire: (name) => redlock.lock(name, ttlMs),
    release: (lock) => lock.unlock(),
    extend: (lock) => lock.extend(ttlMs),
    validUntil: (lock) => lock.expiration,
    isRefusal: (error) => error instanceof Redlock.LockError,
  };
});
