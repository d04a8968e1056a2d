// Changes files in each kind of hook. With ORDINARY set, the tests are ordinary ones.
"use strict";
const api = globalThis.describe ? globalThis : require("node:test");
const { test } = process.env.ORDINARY ? api : require("lockstep-adapter/test");
const fs = require("node:fs");
const Redis = require("ioredis");
const { change, destroy, putBack, setAside } = require("./changes");

/** Only the real Redis has the key. */
async function readKey() {
  const redis = new Redis(process.env.REDIS_SOCKET);
  return redis.get("in use").finally(() => redis.disconnect());
}

/** After an empty reply, Lockstep would restore the files. */
const changeForGood = (moment) => (process.env.NO_REPLY ? change("hooks", moment) : undefined);

api.describe("files", () => {
  (api.beforeAll ?? api.before)(() => changeForGood(1));
  api.beforeEach(async () => {
    await changeForGood(2);
    setAside("early");
  });
  api.afterEach(async () => {
    await changeForGood(3);
    if (process.env.NEEDS_REPLY) (await readKey()).trim();
    if (!process.env.NO_REPLY && !(await readKey())) await destroy("served");
    putBack("early");
    setAside("moved");
    setAside("copied", "copyFileSync");
    ["moved", "copied"].forEach(putBack);
    fs.rmSync(await fs.promises.mkdtemp("data/scratch"), { recursive: true });
    fs.appendFileSync("data/log", "cleaned");
  });

  test("changes", async (sim) => {
    if (process.env.ORDINARY) return;
    const done = sim.recorder();
    sim.processes(() => change("process", 4).then(() => done.record()));
    await sim.explore({ faults: "", maxRuns: 1, hooks: false });
  });
});
