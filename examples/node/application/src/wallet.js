// Adds to a balance.
const { withLock } = require("./lock");
const redis = require("./redis");

async function add(amount) {
  const wallet = JSON.parse(await redis.get("wallet"));
  await redis.set("wallet", JSON.stringify({ ...wallet, balance: wallet.balance + amount }));
}

// Without an await, the lock is released before the write.
async function broken(amount) {
  await withLock("lock:wallet", async () => {
    add(amount);
  });
}

async function fixed(amount) {
  await withLock("lock:wallet", async () => {
    await add(amount);
  });
}

module.exports = { broken, fixed };
