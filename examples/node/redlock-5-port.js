// redlock 5 on ioredis as the port node-redlock models it, for `lockstep confirm`. An acquire includes all retries.
const { serve } = require("lockstep-adapter");
const Redis = require("ioredis");
const { default: Redlock, ExecutionError } = require("redlock");

const {
  LOCKSTEP_OPTION_RETRY_COUNT: retryCount,
  LOCKSTEP_OPTION_RETRY_DELAY: retryDelay,
  LOCKSTEP_OPTION_NODE_TIMEOUT: nodeTimeout = "forever",
} = process.env;

/** A number of milliseconds, or a duration such as "1.5s". */
function milliseconds(duration) {
  const [, number, unit = "ms"] = /^([\d.]+)(us|ms|s|min)?$/.exec(duration) ?? [];
  if (!number) throw new RangeError(`${duration} is neither a duration nor a uniform distribution`);
  return number * { us: 0.001, ms: 1, s: 1000, min: 60000 }[unit];
}

const settings = {};
if (retryCount) settings.retryCount = retryCount === "forever" ? -1 : Number(retryCount);
if (retryDelay) {
  const range = retryDelay.includes('"uniform"') ? JSON.parse(retryDelay).uniform : [retryDelay, retryDelay];
  const [least, most] = range.map(milliseconds);
  Object.assign(settings, { retryDelay: (least + most) / 2, retryJitter: (most - least) / 2 });
}
const commandTimeout = nodeTimeout === "forever" ? undefined : milliseconds(nodeTimeout);

serve(({ nodes, ttlMs }) => {
  const connections = nodes.map((node) => new Redis({ ...node, commandTimeout }).on("error", () => {}));
  const redlock = new Redlock(connections, settings);
  return {
    acquire: (name) => redlock.acquire([name], ttlMs),
    release: (lock) => lock.release(),
    extend: (lock) => lock.extend(ttlMs),
    validUntil: (lock) => lock.expiration,
    isRefusal: (error) => error instanceof ExecutionError,
  };
});
