// Sells one item, if any is left.
const { withLock } = require("./lock");
const redis = require("./redis");

// The lock can expire during a pause between the check and the decrement.
async function broken(ship) {
  await withLock("lock:stock", async () => {
    if (Number(await redis.get("stock")) <= 0) return;
    await redis.decr("stock");
    await ship("ticket");
  });
}

// A script does both atomically, and needs no lock.
async function fixed(ship) {
  const take = 'if tonumber(redis.call("get", KEYS[1])) > 0 then redis.call("decr", KEYS[1]) return 1 end';
  if (await redis.eval(take, 1, "stock")) await ship("ticket");
}

module.exports = { broken, fixed };
