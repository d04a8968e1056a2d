// Checks that cannot see the workers, with a fake that the guard on shared memory takes for a service.
"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { ok: holds } = require("node:assert");
const { Outbox, Prices, expect } = require("./fakes");
const { isRefused, marked } = require("./support");

const few = { faults: "", maxRuns: 3 };
const at = (mark) => marked(__filename, mark);
const warned = async (search) => (await search).warnings.map((warning) => warning.at);

const isWithin = (count, limit) => count <= limit;
const mixed = {
  direct: async (outbox, redis) => assert.ok((await outbox.count()) <= (await redis.get("sent"))), // direct
  async variable(outbox, redis) {
    const isFine = isWithin(await outbox.count(), await redis.get("sent"));
    holds(isFine); // variable
  },
  returned: async (outbox, redis) => (await redis.exists("sent")) && (await outbox.count()) <= 1, // returned
  async thrown(outbox, redis) {
    if ((await outbox.count()) > (await redis.get("sent"))) throw new Error("too many"); // thrown
  },
  expected: async (outbox, redis) => expect(await outbox.count()).toBeAtMost(await redis.get("sent")), // expected
  should: async (outbox, redis) => Object.assign([await outbox.count(), await redis.get("sent")], { should: { hold() {} } }).should.hold(), // should
};
for (const [form, check] of Object.entries(mixed)) {
  test(`values that differ in a worker's memory stop the test: ${form}`, async (sim) => {
    const outbox = new Outbox();
    sim.processes(() => outbox.send().then(() => sim.redis.incr("sent")));
    sim.atEnd(() => check(outbox, sim.redis));
    await isRefused(sim.explore(few), at(form), "share no memory");
  });
}

test("a daemon's memory is inspected while it waits for Redis", async (sim) => {
  const outbox = new Outbox();
  sim.processes(() => outbox.send().then(() => sim.redis.blpop("never", 0)), { daemon: true });
  sim.atEnd(async () => assert.ok((await outbox.count()) <= 1 + (await sim.redis.llen("never")))); // daemon
  await isRefused(sim.explore(few), at("daemon"), "share no memory");
});

test("an assertion that reads nothing simulated gets a warning", async (sim) => {
  const outbox = new Outbox();
  sim.processes(() => sim.redis.incr("sent"));
  sim.atEnd(async () => {
    const sent = await sim.redis.get("sent");
    const count = await outbox.count();
    assert.equal(count, 0); // alone
    assert.ok(sent === "1" && count < 2); // conjunct
    assert.equal(count, 0); // lockstep: ignore
    assert.equal(1 + 1, 2);
  });
  assert.deepEqual(await warned(sim.explore(few)), [at("alone"), at("conjunct")]);
});

test("what is read reaches an assertion in many ways", async (sim) => {
  const bank = sim.recorder();
  const isPositive = (amount) => assert.ok(amount > 0);
  const assertPaid = async () => assert.equal((await bank.calls()).length, 1);
  sim.processes(() => bank.record(5));
  sim.atEnd(async () => {
    const [amounts, seen, totals] = [[], new Set(), { sum: 0 }];
    let hasRepeats = false;
    amounts.push(...(await bank.calls()));
    for (const amount of amounts) if (seen.size === seen.add(amount).size) hasRepeats = true;
    amounts.forEach((amount) => (totals.sum += amount));
    amounts.forEach(isPositive);
    assert.ok(!hasRepeats);
    assert.deepEqual(totals, { sum: 5 });
    await assertPaid();
    await bank.calls().then(([first]) => assert.equal(first?.toFixed(), "5"));
    await assert.rejects(() => sim.redis.incrby("a", "nonsense"));
    let hasFailed = false;
    try {
      await sim.redis.get("a");
    } catch {
      hasFailed = true;
    }
    assert.ok(!hasFailed);
    assert.ok(Date.now() > 0);
  });
  sim.atEnd(() => bank.calls().then((calls) => calls.length === 1));
  assert.deepEqual(await warned(sim.explore(few)), []);
});

test("a cache, concurrent assertions, the clock and random numbers stop nothing", async (sim) => {
  const prices = new Prices();
  sim.setup(() => sim.redis.set("price", 5, "EX", 100));
  sim.processes(() => prices.get().then(() => setTimeout(Math.random, 300)), { count: 2 });
  sim.atEnd(async () => {
    await Promise.all([prices.get().then((price) => assert.equal(price, "5")), sim.redis.exists("price").then((n) => assert.ok(n))]);
    assert.ok(Math.random() < (await sim.redis.pttl("price")) && Date.now() > 0);
  });
  const { warnings } = await sim.explore({ ...few, caveats: ["no_writes", "untried_races"] });
  assert.deepEqual(warnings, []);
});
