// Returns a cached report, which is expensive to rebuild.
const { withLock } = require("./lock");
const redis = require("./redis");

async function rebuild(query) {
  const report = await query();
  await redis.set("report", report, "EX", 3600);
  return report;
}

// Everyone who waited for the lock rebuilds the report again.
async function broken(query) {
  return (await redis.get("report")) ?? withLock("lock:report", () => rebuild(query));
}

async function fixed(query) {
  return (await redis.get("report")) ?? withLock("lock:report", async () => (await redis.get("report")) ?? rebuild(query));
}

module.exports = { broken, fixed };
