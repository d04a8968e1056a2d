"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { mock } = require("node:test");
const { Bank, isRefused, marked, races } = require("./support");

const unsimulated = {
  socket: () => new (require("ioredis"))(6380, "db.invalid").get("a"), // socket
  fetch: () => fetch("http://bank.invalid").catch(() => {}), // fetch
  process: () => require("node:child_process").execSync("true"), // process
};
for (const [name, action] of Object.entries(unsimulated)) {
  test(`a real ${name} is refused`, async (sim) => {
    sim.processes(action);
    await isRefused(sim.explore(races), marked(__filename, name), "use sim.recorder()");
  });
}

test("an array that the check reads through a function", async (sim) => {
  const charges = [];
  const count = () => charges.length;
  sim.processes(() => charges.push(1));
  sim.atEnd(() => assert.ok(count() < 1));
  await isRefused(sim.explore(races), '"charges"', "use sim.recorder()");
});

test("a counter that is back at 0 in the end", async (sim) => {
  const bank = sim.recorder();
  let inside = 0;
  async function work() {
    assert.equal(++inside, 1);
    await bank.record();
    inside--;
  }
  sim.processes(work, { count: 2 });
  await isRefused(sim.explore(races), '"inside"');
});

test("a mock that is read after the search", async (sim) => {
  const charge = mock.fn();
  sim.processes(() => charge());
  await isRefused(sim.explore(races), '"charge"');
  assert.equal(charge.mock.callCount(), 0);
});

test("a fake's field", async (sim) => {
  const bank = new Bank();
  sim.processes(() => bank.pay("a"));
  sim.atEnd(() => assert.equal(bank.count(), 0));
  await isRefused(sim.explore(races), '"bank.paid"');
});

test("a check that reads nothing of the run", async (sim) => {
  sim.processes(() => (globalThis.charged = true));
  sim.atEnd(() => assert.ok(!globalThis.charged));
  await isRefused(sim.explore(races), "reads neither Redis nor a recorder");
});

for (const [place, create] of Object.entries({
  "fake.#sent": () => new (require("./fakes").Mailer)(),
  count: () => require("./fakes").createCounter(),
  sent: () => require("./fakes"),
})) {
  test(`hidden state that changes only after a crash: ${place}`, async (sim) => {
    const fake = create();
    sim.processes(async () => (await sim.redis.incr("starts")) > 1 ? fake.send() : sim.redis.get("a"), { restart: true });
    sim.atEnd(async () => assert.ok((await sim.redis.get("starts")) && (await fake.count()) === 0));
    await isRefused(sim.explore({ faults: "crash" }), `"${place}"`);
  });
}

for (const [way, check] of Object.entries({
  required: () => assert.equal(require("./fakes").count(), 0),
  async imported() {
    const { count } = await import("./fakes.js");
    assert.equal(count(), 0);
  },
})) {
  test(`a module that is ${way} inside the functions`, async (sim) => {
    sim.processes(() => require("./fakes").send());
    sim.atEnd(check);
    await isRefused(sim.explore(races), '"sent"');
  });
}
