// Ways in which node:test could report a success. EXCUSE selects one.
"use strict";
const { test } = require("lockstep-adapter/test");
const { after } = require("node:test");

function search(sim, work) {
  sim.processes(work);
  return sim.explore({ faults: "", maxRuns: 1 });
}
const failing = (sim) => search(sim, () => sim.redis.get("a").then(() => process.exit(3)));
const undecided = (sim) => search(sim, () => {});

const excuses = {
  none: () => test("fails", failing),
  exit() {
    after(() => process.exit(0));
    test("fails", failing);
  },
  "todo-failure": () => test.todo("fails", failing),
  "todo-no-verdict": () => test.todo("has no verdict", undecided),
  expectFailure: () => test("has no verdict", { expectFailure: true }, undecided),
};
excuses[process.env.EXCUSE]();
