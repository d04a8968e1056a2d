// A failure with SQL and HTTP. Its made-up secrets are in the files of a release that did not mask them.
"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { Pool } = require("pg");

test("charged once", async (sim) => {
  const pool = new Pool({ connectionString: sim.postgresUrl });
  const bank = sim.http("bank.example", ({ number }) => ({ access_token: `made-up-${number}` }));

  async function worker() {
    const client = await pool.connect();
    await client.query("BEGIN");
    for (const { id } of (await client.query("SELECT id FROM orders WHERE NOT paid FOR UPDATE")).rows) {
      await fetch("https://bank.example/charges?api_key=made-up-key", { method: "POST", body: JSON.stringify({ order: id }) });
      await client.query("UPDATE orders SET paid = true WHERE id = $1", [id]);
    }
    await client.query("COMMIT");
    client.release();
  }

  sim.setup(() => pool.query("CREATE TABLE orders AS SELECT 7 AS id, false AS paid"));
  sim.processes(worker, { count: 2, restart: true });
  sim.atEnd(async () => assert.equal((await bank.calls()).length, 1));
  await sim.explore({ faults: "crash", budget: "10min" });
});
