// The twin of tests/application/benchmark: two workers of ten commands each. Run it with `node application-speed.js`.
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { setTimeout: sleep } = require("node:timers/promises");
const { withLock } = require("./application/src/lock");
const redis = require("./application/src/redis");

async function worker() {
  await redis.incr("started");
  await withLock("lock:stock", async () => {
    const stock = await redis.get("stock");
    await redis.hget("prices", "ticket");
    await sleep(200);
    await redis.set("stock", stock - 1);
    await redis.rpush("sales", stock);
    await redis.hincrby("totals", "ticket", 1);
    await redis.sadd("sold", stock);
  });
  await redis.incr("ended");
}

test("two workers", async (sim) => {
  sim.setup(() => redis.set("stock", 5));
  sim.processes(worker, { count: 2 });
  sim.atEnd(async () => (await redis.llen("sales")) <= 5 - (await redis.get("stock")));
  assert.ok((await sim.explore({ faults: "crash,pause<=5s", budget: "5min" })).complete);
});
