// Hooks that cannot do without their server. The tests pass all the same.
"use strict";
const early = process.env.LOCKSTEP_TEST ? undefined : new (require("pg").Client)({ host: process.env.COUNTED_POSTGRES_FOLDER });
early?.connect();
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { setTimeout: sleep } = require("node:timers/promises");
const { api, body, isRunner } = require("./support");

/** @param {string} text */
const echo = async (text) => (await early.query(`SELECT '${text}' AS text`)).rows[0]?.text;

api.describe("hooks", () => {
  if (isRunner) {
    api.beforeEach(() => void echo("application:notAwaited"));
    api.beforeEach(async () => console.log((await early.query("select version();")).rows[0].version));
    api.afterEach(async () => (await echo("application:reply")).length);
    api.afterEach(async () => {
      while (!(await echo("application:polled"))) await sleep(50);
    });
    api.afterEach(() => void setTimeout(() => echo("application:late"), 20));
  }
  test("application", body);
});

api.it("ordinary", async () => {
  await sleep(100);
  assert.equal(await echo("ordinary"), "ordinary");
  await early.end();
});
