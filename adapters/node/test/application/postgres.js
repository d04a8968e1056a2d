"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { setTimeout: sleep } = require("node:timers/promises");
const { Client, Pool } = require("pg");
const { exhaustive, fails, isRefused, marked } = require("./support");

const few = { faults: "", maxRuns: 3 };
const pool = new Pool({ connectionString: process.env.DATABASE_URL, max: 1 });
const createTable = () => pool.query("CREATE TABLE items (id int PRIMARY KEY)");
const lines = (...marks) => marks.map((mark) => marked(__filename, mark));

test("a statement has the line that issued it, through queues and lazy queries", async (sim) => {
  sim.setup(createTable);
  sim.processes(async () => {
    await Promise.all([
      pool.query("INSERT INTO items VALUES (1)"), // first
      pool.query("INSERT INTO items VALUES ($1)", [2]), // queued
    ]);
    const { integer, pgTable } = require("drizzle-orm/pg-core");
    const [db, items] = [require("drizzle-orm/node-postgres").drizzle(pool), pgTable("items", { id: integer() })];
    await db.insert(items).values({ id: 3 }); // lazy
    const client = new Client({ host: "/nowhere", user: "ada", password: "any", database: "shop" });
    await client.connect();
    await client.query("INSERT INTO items VALUES (3)"); // duplicate
  });
  await fails(sim.explore(few), "duplicate key", ...lines("first", "queued", "lazy", "duplicate"));
});

test("a process ends after its statements, but before its pool's timer", async (sim) => {
  sim.setup(createTable);
  sim.processes(() => void pool.query("DO $$ BEGIN RAISE NOTICE 'a'; PERFORM pg_sleep(1); END $$").then(() => pool.query("INSERT INTO items VALUES (1)")));
  sim.atEnd(async () => {
    assert.equal((await pool.query("TABLE items")).rowCount, 1);
    await pool.end();
  });
  assert.deepEqual((await sim.explore({ ...few, timeout: "5s" })).warnings, []);
});

test("the inspection sees a fake beside SQL", exhaustive, async (sim) => {
  sim.processes(async () => (globalThis.sent = (await pool.query("SELECT 1")).rowCount));
  sim.atEnd(async () => assert.ok((globalThis.sent ?? 0) < (await pool.query("SELECT 1")).rowCount)); // fake
  await isRefused(sim.explore(few), ...lines("fake"));
});

test("TLS is no fault of the application", exhaustive, async (sim) => {
  sim.processes(() => new Client({ host: "db.invalid", ssl: true }).connect()); // ssl
  await isRefused(sim.explore(few), ...lines("ssl"), "without the option ssl");
});

test("a statement that waits for ever", exhaustive, async (sim) => {
  sim.processes(async () => {
    await (await pool.connect()).query("SELECT pg_advisory_lock(1)");
    await new Pool({ connectionString: sim.postgresUrl }).query("SELECT pg_advisory_lock(1)"); // waits
  });
  await fails(sim.explore(few), "It waits at", ...lines("waits"));
});

test("a retry after a lost reply inserts twice", exhaustive, async (sim) => {
  const insert = () => pool.query("INSERT INTO items VALUES (1)");
  sim.setup(createTable);
  sim.processes(() => insert().catch(insert));
  await fails(sim.explore({ faults: "disconnect" }), "duplicate key");
});

test("pg-boss gives a job to one worker", exhaustive, async (sim) => {
  const mail = sim.recorder();
  const start = async () => new (await import("pg-boss")).PgBoss(sim.postgresUrl).start();
  sim.setup(async () => {
    const boss = await start();
    await boss.createQueue("mail");
    await boss.send("mail", { to: "ada" });
    await boss.stop();
  });
  async function worker() {
    const boss = await start();
    await boss.work("mail", ([job]) => mail.record(job.data.to));
    await sleep(3000);
    await boss.stop();
  }
  sim.processes(worker, { count: 2 });
  sim.atEnd(async () => assert.deepEqual(await mail.calls(), ["ada"]));
  await sim.explore({ faults: "", maxRuns: 250, budget: "5min" });
});
