// BullMQ runs a job again if its worker crashes. Only an idempotency key prevents a second charge.
import { test } from "lockstep-adapter/test";
import assert from "node:assert/strict";

const { Queue, Worker } = await import(process.env.RELEASE);
const connection = { host: "127.0.0.1", port: 6379 };

test("an order is charged exactly once", async (sim) => {
  const bank = sim.recorder();
  const charge = (job) => bank.record("charge", process.env.VARIANT === "idempotent" ? { idempotencyKey: job.id } : {});
  sim.setup(async () => {
    const queue = new Queue("orders", { connection });
    await queue.add("charge", {});
    await queue.close();
  });
  sim.processes(function worker() {
    new Worker("orders", charge, { connection });
  }, { daemon: true, restart: true });
  sim.atEnd(async () => {
    const { length } = await bank.calls();
    assert.ok(length === 1, `charged ${length} times`);
  });
  await sim.explore();
});
