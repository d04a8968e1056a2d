// Hooks that set files aside in seeded ways, and restore them. Each seed is at another step when the test runs, or a hook is refused.
"use strict";
const api = globalThis.describe ? globalThis : require("node:test");
const { test } = process.env.ORDINARY ? api : require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { execFileSync } = require("node:child_process");
const fs = require("node:fs");
const { tmpdir } = require("node:os");

const { before, after, beforeAll = before, afterAll = after, beforeEach, afterEach, describe } = api;
const remove = (path) => fs.rmSync(path, { recursive: true });
const copy = (from, to) => fs.cpSync(from, to, { recursive: true, verbatimSymlinks: true });
const refused = () => void execFileSync("true");
let temporary;

function* steps(seed, pick) {
  const way = pick(["move", "move", "copy", "memory", "append"]);
  if (way === "append") {
    for (let count = 1; count < 4; count++) {
      fs.appendFileSync(`data/${seed}/file`, "é");
      yield assert.equal(fs.readFileSync(`data/${seed}/file`, "utf8"), `my file\n${"é".repeat(count)}`);
    }
    return fs.writeFileSync(`data/${seed}/file`, "my file\n");
  }
  const path = `data/${seed}/${pick({ move: ["file", "folder"], copy: ["file", "folder/empty"], memory: ["folder/a"] }[way])}`;
  const backup = pick([`${path}.saved`, `${temporary}/${seed}`]);
  const content = way === "memory" && fs.readFileSync(path);
  yield content || (way === "move" ? fs.renameSync : copy)(path, backup);
  yield way === "move" || remove(path);
  yield pick([() => fs.writeFileSync(path, "for tests", { flag: "wx" }), () => fs.mkdirSync(path)])();
  yield remove(path);
  yield content ? fs.writeFileSync(path, content) : fs.renameSync(backup, path);
}

/** Takes every fourth seed, and returns what restores its files. */
function setAside(part) {
  let state = 7919 + part;
  const pick = (items) => items[(state = (state * 48271) % 2147483647) % items.length];
  const plans = fs.readdirSync("data").filter((seed) => seed > 0 && seed % 4 === part).map((seed) => steps(seed, pick));
  for (const plan of plans) for (let count = pick([1, 2, 3, 4]); count > 0; count--) plan.next();
  return () => plans.forEach((plan) => [...plan]);
}

function surround(setUp, tearDown, part, stop = () => {}) {
  let restore;
  setUp(() => void (restore = setAside(part)));
  tearDown(() => {
    stop();
    restore();
  });
}

describe("backups", () => {
  beforeAll(() => void (temporary = fs.mkdtempSync(`${tmpdir()}/backups-`)));
  surround(beforeAll, afterAll, 0);
  surround(beforeAll, afterAll, 1, refused);

  describe("of each test", () => {
    surround(beforeEach, afterEach, 2);
    surround(beforeEach, afterEach, 3, refused);

    // None of these checks can see a run.
    const errors = [];
    afterEach(() => {
      if (errors.length > 0) throw errors[0];
    });
    beforeEach((...[context]) => {
      const check = () => assert.equal(errors.length, 0);
      context?.after?.(check);
      context?.onTestFinished?.(check);
      return context?.onTestFinished && check;
    });

    test("processes repeat the hooks and the body", async (sim) => {
      fs.renameSync("data/0/file", "data/0/moved");
      if (!process.env.ORDINARY) {
        const read = sim.recorder();
        sim.processes(() => read.record(assert.equal(fs.readFileSync("data/0/moved", "utf8"), "my file\n")));
        await sim.explore({ faults: "", maxRuns: 1, hooks: true });
      }
      fs.renameSync("data/0/moved", "data/0/file");
    });
  });
});

afterAll(() => remove(temporary));
