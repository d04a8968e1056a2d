// redlock 5 on ioredis. Lockstep retries a refused acquire, as the scenario says.
const { serve } = require("lockstep-adapter");
const Redis = require("ioredis");
const { default: Redlock, ExecutionError } = require("redlock");

serve(({ nodes, ttlMs }) => {
  const connections = nodes.map((node) => new Redis(node).on("error", () => {}));
  const redlock = new Redlock(connections, { retryCount: 0 });
  return {
    acquire: (name) => redlock.acquire([name], ttlMs),
    release: (lock) => lock.release(),
    extend: (lock) => lock.extend(ttlMs),
    validUntil: (lock) => lock.expiration,
    isRefusal: (error) => error instanceof ExecutionError,
  };
});
