"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { fails, marked, races } = require("./support");

const at = (mark) => marked(__filename, mark);

for (const name of ["ioredis-4", "ioredis-5", "ioredis", "redis-4", "redis-6"]) {
  test(`${name}: queued commands keep their lines, and are waited for`, async (sim) => {
    sim.processes(
      async () => {
        const library = require(name);
        const redis = name.startsWith("io") ? new library("redis://cache.invalid") : library.createClient({ url: sim.redisUrl });
        if (!name.startsWith("io")) await redis.connect();
        const count = await redis.get("count"); // read
        redis.set("count", String(Number(count) + 1)); // write
      },
      { count: 2 },
    );
    sim.atEnd(async () => assert.equal(await sim.redis.get("count"), "2"));
    await fails(sim.explore(races), at("read"), at("write"), "'1' !== '2'");
  });
}

test("a caught assertion is a finding", async (sim) => {
  const charge = async (amount) => assert.ok(amount > 0); // caught
  sim.processes(() => charge(-1).catch(() => {}));
  await fails(sim.explore(races), at("caught"), "assert.ok(amount > 0)");
});

test("an unhandled error reply has the command's line", async (sim) => {
  sim.setup(() => sim.redis.set("text", "a"));
  sim.processes(() => {
    sim.redis.lpop("text").then(console.log);
  });
  await fails(sim.explore(races), "WRONGTYPE", 'sim.redis.lpop("text")');
});

test("an endless wait is shown", async (sim) => {
  sim.processes(async () => {
    await sim.redis.blpop("nothing", 0); // blocks
  });
  await fails(sim.explore(races), at("blocks"));
});

test("only exit code 0 is a normal end", async (sim) => {
  sim.processes(async () => {
    await sim.redis.get("a");
    process.exit(0);
  });
  assert.equal((await sim.explore({ ...races, caveats: ["no_writes"] })).complete, true);
  sim.processes(() => process.exit(3));
  await fails(sim.explore(races), "exited with code 3");
});

test("a recorder fails with the given class", async (sim) => {
  class Declined extends Error {}
  const bank = sim.recorder({ fails: Declined });
  sim.processes(() => bank.record(1)); // declined
  await fails(sim.explore(races), "Declined", at("declined"));
});

test("assert.ok quotes its own expression", async (sim) => {
  sim.processes(() => { const one = 1; assert.ok(one > 2); assert.ok(one > 0); assert.ok(one < 5); });
  await fails(sim.explore(races), "falsy value: assert.ok(one > 2)");
});

test("a process lives until its timers have fired, unless they are unreferenced", async (sim) => {
  const bank = sim.recorder();
  sim.processes(() => {
    setInterval(() => bank.record("never"), 1000).unref();
    setTimeout(() => bank.record("late"), 100);
  });
  sim.atEnd(async () => assert.deepEqual(await bank.calls(), ["late"]));
  assert.equal((await sim.explore(races)).complete, true);
});

test("a line separator in a message keeps the report", async (sim) => {
  sim.processes(() => sim.redis.get("a\u2028b").then(() => assert.fail("one\u2028two")));
  await fails(sim.explore(races), "AssertionError: one");
});

test("a failure on a key that is not UTF-8 is found again from its file", async (sim) => {
  const key = Buffer.from([0xff, 0xfe, 0x80]);
  const bank = sim.recorder();
  sim.processes(async () => (await sim.redis.exists(key)) || bank.record(key).then(() => sim.redis.set(key, key)), { restart: true });
  sim.atEnd(async () => assert.deepEqual(await bank.calls(), [await sim.redis.getBuffer(key)])); // bytes
  await fails(sim.explore({ faults: "crash" }), "after a crash", at("bytes"));
});
