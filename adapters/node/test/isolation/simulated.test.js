// A hook that the simulated processes run too reaches only their server.
"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const redis = new (require("ioredis"))(process.env.REDIS_URL);
const { api } = require("./support");

api.beforeEach(() => redis.incr("application:hooks"));

test("application", async (sim) => {
  sim.processes(async () => assert.equal(await redis.incr("application:hooks"), 2));
  await sim.explore({ faults: "", maxRuns: 1, hooks: true });
});
