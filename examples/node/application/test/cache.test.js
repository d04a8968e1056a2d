const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const versions = require("../src/cache");

for (const [version, getReport] of Object.entries(versions)) {
  test(`${version}: the report is rebuilt once`, async (sim) => {
    const database = sim.recorder({ name: "database", takes: "500ms" });
    async function query() {
      await database.record("query");
      return "42 orders";
    }
    sim.processes(async () => assert.equal(await getReport(query), "42 orders"), { name: "reader", count: 2 });
    sim.atEnd(async () => assert.deepEqual(await database.calls(), ["query"]));
    await sim.explore({ faults: "pause<=5s" });
  });
}
