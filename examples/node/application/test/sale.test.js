const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const versions = require("../src/sale");

for (const [version, buy] of Object.entries(versions)) {
  test(`${version}: the last ticket is sold once`, async (sim) => {
    sim.setup(() => sim.redis.set("stock", 1));
    const shipping = sim.recorder({ name: "shipping" });
    sim.processes(() => buy(shipping.record), { name: "buyer", count: 2 });
    sim.atEnd(async () => assert.deepEqual(await shipping.calls(), ["ticket"]));
    await sim.explore({ faults: "pause" });
  });
}
