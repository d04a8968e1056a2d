// A hook that also runs for an ordinary test deletes files by the empty reply that an isolated hook has cached.
"use strict";
const fs = require("node:fs");
const { openSync, writeSync } = fs; // Taken before the adapter, they stand for another program.
const api = globalThis.describe ? globalThis : require("node:test");
const { test } = require("lockstep-adapter/test");
const { execFileSync } = require("node:child_process");
const Redis = require("ioredis");

const paths = fs.readdirSync("data").map((seed) => `data/${seed}/${seed % 2 ? "file" : "folder"}`);
const preparations = [() => {}, (path) => fs.renameSync(path, `${path}.saved`), (path) => fs.chmodSync(path, 0o700)];
let isInUse;

api.describe("both", () => {
  (api.afterAll ?? api.after)(() => {
    for (const path of isInUse ? [] : paths) fs.rmSync(fs.existsSync(path) ? path : `${path}.saved`, { recursive: true });
  });
  api.describe("isolated", () => {
    api.beforeEach(async () => {
      paths.forEach((path, index) => preparations[index % 3](path));
      const redis = new Redis(process.env.REDIS_SOCKET);
      isInUse = await redis.get("in use").finally(() => redis.disconnect());
    });
    test("simulated", search);
  });
  api.test("ordinary", () => {});
});

api.describe("a shared log", () => {
  api.afterEach(() => {
    fs.appendFileSync("shared.log", "of the test\n");
    writeSync(openSync("shared.log", "a"), "of another program\n");
    execFileSync("true");
  });
  test("refused hook", search);
});

async function search(sim) {
  const done = sim.recorder();
  sim.processes(() => done.record());
  await sim.explore({ faults: "", maxRuns: 1, hooks: false });
}
