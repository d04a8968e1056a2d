const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const versions = require("../src/wallet");

for (const [version, deposit] of Object.entries(versions)) {
  test(`${version}: no deposit is lost`, async (sim) => {
    sim.setup(() => sim.redis.set("wallet", JSON.stringify({ balance: 100 })));
    sim.processes(() => deposit(10), { count: 2 });
    sim.atEnd(async () => assert.equal(JSON.parse(await sim.redis.get("wallet")).balance, 120));
    await sim.explore({ faults: "pause<=5s" });
  });
}
