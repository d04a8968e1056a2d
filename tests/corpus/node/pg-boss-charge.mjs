// pg-boss runs a job again if its worker crashes. Only an idempotency key prevents a second charge.
import { test } from "lockstep-adapter/test";
import assert from "node:assert/strict";

const { PgBoss } = await import(process.env.RELEASE);

test("an order is charged exactly once", async (sim) => {
  const bank = sim.recorder();
  const charge = ([job]) => bank.record("charge", process.env.VARIANT === "idempotent" ? { idempotencyKey: job.id } : {});
  const start = () => new PgBoss(sim.postgresUrl).on("error", console.error).start();
  sim.setup(async () => {
    const boss = await start();
    await boss.createQueue("orders");
    await boss.send("orders", {});
    await boss.stop();
  });
  sim.processes(async function worker() {
    await (await start()).work("orders", charge);
  }, { daemon: true, restart: true });
  sim.atEnd(async () => {
    const { length } = await bank.calls();
    assert.ok(length === 1, `charged ${length} times`);
  });
  await sim.explore();
});
