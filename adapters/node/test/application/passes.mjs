import { test } from "lockstep-adapter/test";
import assert from "node:assert/strict";
import { after, describe, it } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import fakes from "./fakes.js";
import { greeting, heartbeat, redis } from "./service.mjs";

const races = { faults: "", maxRuns: 10 };
after(() => {
  clearInterval(heartbeat);
  return redis.quit();
});

describe("ordinary tests", () => {
  assert.equal(process.env.LOCKSTEP_TEST, undefined);
  it("keep real timers", async () => assert.equal(await sleep(1, "woken"), "woken"));
});

describe("a suite", () => {
  it("runs its other tests only in the runner", () => assert.equal(process.env.LOCKSTEP_TEST, undefined));

  test("each process has the connection and timer of its imports", async (sim) => {
    sim.setup(() => redis.set("greeting", "hello"));
    sim.processes(() => assert.equal(greeting, "hello"), { count: 2, daemon: true, start: 0 });
    sim.atEnd(async () => assert.equal(await redis.get("beats"), "4"));
    await sim.explore({ ...races, duration: 2500 });
  });
});

test("a recorder stands in for fetch, and copies values", async (sim) => {
  const api = sim.recorder({ takes: 250 });
  const body = { at: new Date(5), tags: new Set([1n]), data: Buffer.from("é"), none: undefined };
  globalThis.fetch = api.record;
  async function post() {
    const start = Date.now();
    assert.equal(await fetch("/pay", body, { idempotencyKey: 7 }), 1);
    assert.ok(Date.now() - start >= 250 && Date.now() - start < 1000);
  }
  sim.processes(post, { count: 2 });
  sim.atEnd(async () => assert.deepEqual(await api.calls(), [["/pay", body]]));
  await sim.explore(races);
});

test("300 runs give the same digest twice", async (sim) => {
  let client;
  async function work() {
    client ??= sim.redis;
    for (let step = 0; step < 3; step++) await client.rpush("log", `${Math.random()} ${Date.now()}`);
  }
  sim.processes(work, { count: 2, restart: true });
  const first = await sim.explore({ maxRuns: 300, budget: "5min" });
  assert.equal(first.runs, 300);
  assert.equal((await sim.explore({ maxRuns: 300, budget: "5min" })).digest, first.digest);
});

test("a service may have state of its own", async (sim) => {
  const service = new fakes.Service();
  const countOf = (any) => any.count();
  sim.processes(() => service.send(), { count: 2 });
  sim.atEnd(async () => assert.deepEqual([await service.count(), await countOf(service)], [2, 2]));
  await sim.explore(races);
});
