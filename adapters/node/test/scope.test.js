"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { epochUs, header, launch, returned } = require("./support");

async function scoped(t, members) {
  const child = launch(t, `${header}\nserve(() => ({ ${members} }));`);
  await child.read();
  await child.start();
  return child;
}

const sleep = "await new Promise((resolve) => setTimeout(resolve, 10))";

test("a scope is valid until its signal aborts, and its release waits for the library", async (t) => {
  const child = await scoped(t, `async using(name, work) { await work(AbortSignal.timeout(50)); ${sleep}; }`);
  assert.deepEqual((await child.acquire()).actions, [returned("yes", { valid_until_us: "forever" })]);
  assert.deepEqual((await child.send("timer", {}, 50000)).actions, [{ do: "lost", lease: 1 }]);
  assert.deepEqual(await child.send("release", { call: 1, lease: 1 }, 50000), { actions: [], wake_us: 60000 });
  assert.deepEqual((await child.send("timer", {}, 60000)).actions, [returned("yes")]);
});

test("a scope without a signal is valid for the TTL, or as its handle says", async (t) => {
  const plain = await scoped(t, `using: (name, work) => work()`);
  assert.deepEqual((await plain.acquire()).actions, [returned("yes")]);
  const told = await scoped(t, `using: (name, work) => work({ end: Date.now() + 1, token: 4 }),
    validUntil: (held) => held.end, fencingToken: (held) => held.token`);
  assert.deepEqual((await told.acquire()).actions, [returned("yes", { valid_until_us: epochUs + 1000, fencing_token: 4 })]);
});

test("a scope that is not entered is refused, or unknown", async (t) => {
  const child = await scoped(t, `async using(name, work) {
    if (name === "aborted") return work(AbortSignal.abort());
    if (name) throw new Error(name); }, isRefusal: (error) => error.message === "taken"`);
  for (const [lock, outcome] of [["", "no"], ["aborted", "no"], ["taken", "no"], ["timeout", "unknown"]]) {
    assert.deepEqual((await child.acquire({ lock })).actions, [returned(outcome)]);
  }
});

test("a library that gives up on its callback has lost the lock", async (t) => {
  const child = await scoped(t, `async using(name, work) { work(); ${sleep}; throw new Error("expired"); }`);
  await child.acquire();
  assert.deepEqual((await child.send("timer", {}, 10000)).actions, [{ do: "lost", lease: 1 }]);
  assert.deepEqual((await child.send("release", { call: 1, lease: 1 }, 10000)).actions, [returned("unknown")]);
});

test("a forgotten return or await is an error", async (t) => {
  const noReturn = await scoped(t, `using(name, work) { work(); }`);
  assert.match((await noReturn.acquire()).error, /must return the library's promise/);
  const noAwait = await scoped(t, `async using(name, work) { setImmediate(work); }`);
  assert.match((await noAwait.acquire()).error, /await the library's promise/);
});
