const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { pool } = require("../src/database");
const versions = require("../src/wallet");

for (const [version, deposit] of Object.entries(versions)) {
  test(`${version}: no deposit is lost`, async (sim) => {
    sim.setup(() => pool.query("CREATE TABLE wallets (id int PRIMARY KEY, balance int); INSERT INTO wallets VALUES (1, 100)"));
    sim.processes(() => deposit(1, 10), { count: 2 });
    sim.atEnd(async () => assert.equal((await pool.query("SELECT balance FROM wallets")).rows[0].balance, 120));
    await sim.explore({ faults: "pause<=5s" });
  });
}
