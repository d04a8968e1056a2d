// https://github.com/graphile/worker/issues/496
import { test } from "lockstep-adapter/test";
import assert from "node:assert/strict";
import pg from "pg";

const { runMigrations } = await import(process.env.RELEASE);
// The bug is in the creation of the schema. The migrations after it would add some ninety statements to each run.
const stop = { name: "stop", version: "1.0.0", worker: { hooks: { premigrate: () => process.exit(0) } } };

test("two workers start on an empty database", async (sim) => {
  const database = { connectionString: sim.postgresUrl };
  sim.processes(() => runMigrations({ ...database, preset: { plugins: [stop] } }), { name: "worker", count: 2 });
  sim.atEnd(async () => assert.equal((await new pg.Pool(database).query("SELECT * FROM graphile_worker.migrations")).rowCount, 0));
  await sim.explore();
});
