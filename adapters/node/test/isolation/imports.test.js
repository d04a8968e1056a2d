// With ORACLE, the same ordinary tests run without Lockstep.
"use strict";
const { test } = process.env.ORACLE ? { test() {} } : require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { appendFileSync } = require("node:fs");
const { setTimeout: sleep } = require("node:timers/promises");
const { api, body, isRunner } = require("./support");

const { lazy, redisClients, sqlClients, ticks = {} } = isRunner ? require("./imported") : {};

/** @param {string} label */
async function observe(label) {
  const values = await Promise.all([
    ...redisClients.map((client) => client.get("stock")),
    ...sqlClients.map(async (client) => (await client.query("SELECT current_user")).rows[0]?.current_user),
  ]);
  // Anywhere else, Lockstep would take back the line of a refused hook.
  appendFileSync("node_modules/seen.txt", `${label} ${process.env.REDIS_URL} ${values}\n`);
}

async function askInVain() {
  const [redis] = redisClients;
  while (redis.status !== "ready") await sleep(10);
  redis.get("stock").then(() => assert.fail("no server has given this reply"));
}

/** @param {string[]} names */
async function awaitTicks(names) {
  const before = { ...ticks };
  const stopped = () => names.filter((name) => ticks[name] < before[name] + 2);
  for (let step = 0; step < 500 && stopped().length > 0; step++) await sleep(10);
  assert.deepEqual(stopped(), []);
}

for (const round of ["first", "second"]) {
  api.describe(`${round} suite`, () => {
    if (isRunner) (api.before ?? api.beforeAll)(() => (process.env.NO_SERVERS ? askInVain() : observe("hook")));
    api.it("ordinary clients", () => observe(round));
    api.it("ordinary timers", () => awaitTicks(Object.keys(ticks).filter((name) => name !== "request" || !process.env.NO_SERVERS)));
  });
  if (round === "second" || process.env.ORACLE) continue;
  api.describe("between them", () => {
    const label = "application:imported";
    if (isRunner) api.afterEach(() => Promise.all([...redisClients.map((each) => each.echo(label)), ...sqlClients.map((each) => each.query(`SELECT '${label}'`))]));
    test("application", async (sim) => {
      const before = ticks.interval;
      await body(sim);
      assert.equal(ticks.interval, before);
    });
  });
}

api.it("what an ordinary test has opened is its own to close", () => lazy.disconnect());

// Without Lockstep, nothing else would end this process.
if (process.env.ORACLE && api.before) api.it("the end", () => void setTimeout(() => process.exit(), 100));
