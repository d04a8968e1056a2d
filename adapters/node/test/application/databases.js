"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { isBuiltin } = require("node:module");
const { isRefused, marked } = require("./support");

const once = { faults: "", maxRuns: 2 };
const refusal = (name) => `SQLite is not simulated, so a write to the database ${name} cannot be tested: use PostgreSQL at sim.postgresUrl`;
const drivers = { libsql: (path) => new (require("libsql"))(path) };
if (isBuiltin("node:sqlite")) drivers["node:sqlite"] = (path) => new (require("node:sqlite").DatabaseSync)(path);

for (const [driver, open] of Object.entries(drivers)) {
  test(`${driver}: a write to the body's database is refused, even if its error is caught`, async (sim) => {
    const db = open(":memory:");
    db.exec("CREATE TABLE outbox (name)");
    const insert = db.prepare("INSERT INTO outbox VALUES (?)");
    sim.processes(() => assert.throws(() => insert.run("ada"))); // prepared
    await isRefused(sim.explore(once), marked(__filename, "prepared"), refusal(":memory:"));
  });

  test(`${driver}: a file is written only by the setup, and a process's own memory freely`, async (sim) => {
    const file = `${driver.replace(":", "-")}-memory.db`;
    sim.setup(() => open(file).exec("DROP TABLE IF EXISTS prices; CREATE TABLE prices AS SELECT 5 AS price"));
    sim.processes(async () => {
      const own = open(":memory:");
      own.exec(`CREATE TABLE copy AS SELECT ${open(file).prepare("SELECT price FROM prices").get().price} AS price`);
      await sim.redis.set("price", own.prepare("SELECT price FROM copy").get().price);
    });
    sim.atEnd(async () => assert.equal(await sim.redis.get("price"), "5"));
    await sim.explore(once);
    sim.processes(() => open(file).exec("DELETE FROM prices")); // deletes
    await isRefused(sim.explore(once), marked(__filename, "deletes"), refusal(file));
  });
}
