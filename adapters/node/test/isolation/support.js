"use strict";
const api = globalThis.describe ? globalThis : require("node:test");

/** The simulated processes get no hooks, so that those which would stop the test are tried too. */
const isRunner = !process.env.LOCKSTEP_TEST;

/** @type {import("../../test").Body} */
async function body(sim) {
  sim.processes(sim.recorder().record);
  await sim.explore({ faults: "", maxRuns: 1 });
}

module.exports = { api, body, isRunner };
