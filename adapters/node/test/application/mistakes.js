// Each of these tests must fail.
"use strict";
const { test } = require("lockstep-adapter/test");

test("no search", (sim) => sim.processes(() => {}));

test("no await", (sim) => {
  sim.processes(() => {});
  sim.explore();
});

test("a command in the body", (sim) => sim.redis.set("a", 1));

test("a misspelt option", (sim) => sim.explore({ max_faults: 1 }));

test("a late check", async (sim) => {
  const bank = sim.recorder();
  sim.processes(() => bank.record());
  await sim.explore({ faults: "" });
  sim.atEnd(() => bank.calls());
});
