"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { asHandler } = require("../src/application/http/handler");
const { createReaders } = require("../src/application/recorder");

test("only a handler's read races with nothing", async () => {
  const asked = [];
  const { calls } = createReaders({ request: async ({ earlier }) => (asked.push(earlier), { values: [] }) }, "bank");
  await calls();
  await asHandler("bank", 1, calls);
  assert.deepEqual(asked, [false, true]);
});
