// https://github.com/graphile/worker/issues/496
import { test } from "lockstep-adapter/test";
import assert from "node:assert/strict";
import pg from "pg";

const { runMigrations } = await import(process.env.RELEASE);

test("two workers start on an empty database", async (sim) => {
  const database = { connectionString: sim.postgresUrl };
  sim.processes(() => runMigrations(database), { name: "worker", count: 2 });
  sim.atEnd(async () => assert.equal((await new pg.Pool(database).query("SELECT * FROM graphile_worker.jobs")).rowCount, 0));
  await sim.explore();
});
