// A correct scoped lock: it renews by itself, and aborts when a renewal is refused or its validity time ends.
const { serve } = require("lockstep-adapter");
const { randomUUID } = require("node:crypto");
const Redis = require("ioredis");
const RENEW = 'return redis.call("get",KEYS[1]) == ARGV[1] and redis.call("pexpire",KEYS[1],ARGV[2])';
const RELEASE = 'return redis.call("get",KEYS[1]) == ARGV[1] and redis.call("del",KEYS[1])';

async function withLock(redis, key, ttlMs, work) {
  const token = randomUUID();
  const controller = new AbortController();
  let deadline;
  const hold = async (request) => {
    const end = performance.now() + ttlMs * 0.99;
    if (!(await request()) || performance.now() >= end) return controller.abort();
    clearTimeout(deadline);
    deadline = setTimeout(() => controller.abort(), end - performance.now());
  };
  let isSet = false;
  await hold(async () => (isSet = Boolean(await redis.set(key, token, "PX", ttlMs, "NX"))));
  if (controller.signal.aborted) return isSet && redis.eval(RELEASE, 1, key, token); // granted too late, or refused
  const renewal = setInterval(() => hold(() => redis.eval(RENEW, 1, key, token, ttlMs)).catch(() => {}), ttlMs / 3);
  try {
    await work(controller.signal);
  } finally {
    clearInterval(renewal);
    clearTimeout(deadline);
    await redis.eval(RELEASE, 1, key, token);
  }
}

serve(({ nodes, ttlMs }) => {
  const redis = new Redis(nodes[0]).on("error", () => {});
  return { using: (name, work) => withLock(redis, name, ttlMs, work) };
});
