// Elects one instance, which does a periodic job.
const { randomUUID } = require("node:crypto");
const redis = require("./redis");

const id = randomUUID();
const ttlMs = 5000;

function campaign(job, renew) {
  let isLeader = false;
  setInterval(async () => {
    isLeader = Boolean(await (isLeader ? renew() : redis.set("leader", id, "PX", ttlMs, "NX")));
    if (isLeader) await job();
  }, 2000);
}

// After a pause, the old leader renews the key of the new one, and both lead for ever.
function broken(job) {
  campaign(job, () => redis.pexpire("leader", ttlMs));
}

function fixed(job) {
  const renew = 'if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("pexpire", KEYS[1], ARGV[2]) end';
  campaign(job, () => redis.eval(renew, 1, "leader", id, ttlMs));
}

module.exports = { broken, fixed };
