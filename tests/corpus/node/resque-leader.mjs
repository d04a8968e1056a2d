// https://github.com/actionhero/node-resque/issues/281
import { test } from "lockstep-adapter/test";
import assert from "node:assert/strict";

const { Scheduler } = (await import(process.env.RELEASE)).default;

test("a scheduler becomes the leader after a restart", async (sim) => {
  const leaders = sim.recorder();
  sim.processes(async function scheduler() {
    const scheduler = new Scheduler({ connection: { host: "127.0.0.1", port: 6379 } });
    scheduler.on("master", () => leaders.record(scheduler.name));
    await scheduler.connect();
    await scheduler.start();
  }, { daemon: true, restart: true });
  sim.atEnd(async () => assert.ok((await leaders.calls()).length > 0, "no scheduler became the leader"));
  await sim.explore();
});
