// Charges each order in a queue.
const { withLock } = require("./lock");
const redis = require("./redis");

// After a crash between the charge and the removal, the next worker charges again.
async function broken(charge) {
  await withLock("lock:billing", async () => {
    for (const order of await redis.lrange("orders", 0, -1)) {
      await charge(order);
      await redis.lrem("orders", 1, order);
    }
  });
}

// No lock closes that gap. The bank must recognise the repetition.
async function fixed(charge) {
  await withLock("lock:billing", async () => {
    for (const order of await redis.lrange("orders", 0, -1)) {
      await charge(order, { idempotencyKey: order });
      await redis.lrem("orders", 1, order);
    }
  });
}

module.exports = { broken, fixed };
