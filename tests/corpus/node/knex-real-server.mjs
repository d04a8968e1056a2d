// Shows without Lockstep that the fix in knex 0.95.12 is incomplete.
// Usage: node knex-real-server.mjs URL, of a throwaway PostgreSQL. It creates and drops tables there.
import assert from "node:assert/strict";
import knex from "knex-0.95.12";

const connection = { connectionString: process.argv[2] };
assert.ok(connection.connectionString, "usage: node knex-real-server.mjs URL");
const migrations = { tableName: "corpus_trial", migrationSource: { getMigrations: async () => [] } };
const clients = [1, 2].map(() => knex({ client: "pg", connection, migrations, log: { warn() {}, error() {} } }));
const trials = 300;
let duplicates = 0;
for (let trial = 0; trial < trials; trial++) {
  await Promise.allSettled(clients.map((db) => db.migrate.latest().catch(() => db.migrate.latest())));
  if ((await clients[0]("corpus_trial_lock")).length > 1) duplicates++;
  await clients[0].raw("DROP TABLE corpus_trial, corpus_trial_lock");
}
console.log(`${duplicates} of ${trials} trials left two lock rows.`);
await Promise.all(clients.map((db) => db.destroy()));
