// https://github.com/knex/knex/pull/4694
import { test } from "lockstep-adapter/test";
import assert from "node:assert/strict";

const { default: knex } = await import(process.env.RELEASE);
const migrationSource = { getMigrations: async () => [] };

test("two first deployments leave one lock row", async (sim) => {
  const db = knex({ client: "pg", connection: sim.postgresUrl, migrations: { migrationSource } });
  sim.processes(async function deployment() {
    // A deployment may fail, even at its second try. But a second row would stop all later migrations.
    await db.migrate.latest().catch(() => db.migrate.latest()).catch(() => {});
    await db.destroy();
  }, { count: 2 });
  sim.atEnd(async () => {
    const rows = (await db.schema.hasTable("knex_migrations_lock")) ? await db("knex_migrations_lock") : [];
    assert.ok(rows.length <= 1, `there are ${rows.length} lock rows`);
  });
  await sim.explore();
});
