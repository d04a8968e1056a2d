const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const versions = require("../src/leader");

for (const [version, elect] of Object.entries(versions)) {
  test(`${version}: one leader remains`, async (sim) => {
    const jobs = sim.recorder({ name: "jobs" });
    sim.processes(() => elect(() => jobs.record("tick")), { name: "instance", count: 2, daemon: true });
    sim.atEnd(async () => {
      const recent = (await jobs.log()).filter(({ time }) => time > Date.now() - 3000);
      assert.equal(new Set(recent.map(({ process }) => process)).size, 1);
    });
    await sim.explore({ faults: "crash,pause<=8s", duration: "10s" });
  });
}
