import { test } from "lockstep-adapter/test";
import { expect } from "vitest";
import { broken, fixed } from "../src/billing";
import { pool } from "../src/database";

for (const [version, bill] of Object.entries({ broken, fixed })) {
  test(`${version}: an order is charged once`, async (sim) => {
    const bank = sim.http("bank.example", ({ number }) => ({ id: `charge-${number}` }), { idempotent: true });
    sim.setup(() => pool.query("CREATE TABLE orders (id int PRIMARY KEY, status text, charge text); INSERT INTO orders VALUES (1, 'open')"));
    sim.processes(() => bill(1), { count: 2, restart: true });
    sim.atEnd(async () => {
      expect(await bank.calls()).toHaveLength(1);
      expect((await pool.query("SELECT status, charge FROM orders")).rows).toEqual([{ status: "paid", charge: "charge-1" }]);
    });
    await sim.explore({ faults: "crash" });
  });
}
