// Needs the output of jobs.js in outside.json.
"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { packages, runtime } = require("./jobs");
const outside = require("./outside.json");

for (const [name, job] of Object.entries({ ...runtime, ...packages })) {
  test(`as outside: ${name}`, async (sim) => {
    const results = sim.recorder();
    sim.processes(async () => results.record(JSON.stringify(await job({ host: "localhost", port: 6379 }))));
    sim.atEnd(async () => assert.deepEqual(await results.calls(), [outside[name]]));
    await sim.explore({ faults: "", maxRuns: 2 });
  });
}
