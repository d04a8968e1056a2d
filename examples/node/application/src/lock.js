const { randomUUID } = require("node:crypto");
const { setTimeout: sleep } = require("node:timers/promises");
const redis = require("./redis");

const release = 'if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) end';

async function withLock(key, work) {
  const token = randomUUID();
  while (!(await redis.set(key, token, "PX", 10_000, "NX"))) await sleep(1000);
  try {
    return await work();
  } finally {
    await redis.eval(release, 1, key, token);
  }
}

module.exports = { withLock };
