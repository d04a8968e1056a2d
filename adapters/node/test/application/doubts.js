// What a verdict may rest on without the test's saying so.
"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { randomUUID } = require("node:crypto");
const fs = require("node:fs");
const { beforeEach } = require("node:test");
const vm = require("node:vm");
const { marked, races } = require("./support");

let instance, order;
beforeEach(() => {
  instance = randomUUID(); // common
  order = randomUUID(); // lockstep: ignore
});

test("a hook's random value and a scratch file get warnings", async (sim) => {
  const mail = sim.recorder();
  sim.processes(async () => {
    fs.writeFileSync("export.csv", "a");
    await mail.record(order, { idempotencyKey: instance });
    fs.readFileSync("export.csv"); // reread
  }, { count: 2 });
  const { warnings } = await sim.explore({ ...races, maxRuns: 4, hooks: true });
  assert.deepEqual(warnings.map(({ at }) => at), ["common", "reread"].map((mark) => marked(__filename, mark)));
});

test("the only reader of a file may remove it", async (sim) => {
  const rows = sim.recorder();
  fs.writeFileSync("upload.csv", "a");
  sim.processes(() => rows.record(fs.readFileSync("upload.csv", "utf8")).then(() => fs.rmSync("upload.csv")), { restart: true });
  assert.equal((await sim.explore({ ...races, maxRuns: 12 })).runs, 12);
});

test("a request may have another line in each run", async (sim) => {
  const mail = sim.recorder();
  sim.processes(() => {
    vm.Script.runs = (vm.Script.runs ?? 0) + 1; // A built-in module outlasts a run.
    return vm.runInThisContext("(mail) => mail.record(1)", { filename: `${__dirname}/generated.js`, lineOffset: vm.Script.runs })(mail);
  });
  assert.equal((await sim.explore({ ...races, maxRuns: 2 })).runs, 2);
});
