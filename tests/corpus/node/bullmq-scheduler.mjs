// https://github.com/taskforcesh/bullmq/issues/2988
import { test } from "lockstep-adapter/test";
import assert from "node:assert/strict";

const { Queue, Worker } = await import(process.env.RELEASE);
const connection = { host: "127.0.0.1", port: 6379 };

test("two instances register one schedule", async (sim) => {
  function worker() {
    new Worker("reports", async () => {}, { connection });
  }
  async function instance() {
    const queue = new Queue("reports", { connection });
    await queue.upsertJobScheduler("daily", { every: 86_400_000 });
    await queue.close();
  }
  const groups = [[worker, { daemon: true }], [instance, { count: 2 }]];
  for (const group of process.env.REVERSED ? groups.reverse() : groups) sim.processes(...group);
  sim.atEnd(async () => {
    const jobs = await sim.redis.zcard("bull:reports:delayed");
    assert.ok(jobs <= 1, `the schedule has ${jobs} delayed jobs`);
  });
  await sim.explore();
});
