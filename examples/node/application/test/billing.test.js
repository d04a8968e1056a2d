const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const versions = require("../src/billing");

for (const [version, billAll] of Object.entries(versions)) {
  test(`${version}: each order is billed once`, async (sim) => {
    sim.setup(() => sim.redis.rpush("orders", "a", "b"));
    const bank = sim.recorder({ name: "bank", takes: "100ms" });
    sim.processes(() => billAll(bank.record), { count: 2, restart: true });
    sim.atEnd(async () => assert.deepEqual((await bank.calls()).sort(), ["a", "b"]));
    await sim.explore({ faults: "crash,pause<=5s" });
  });
}
