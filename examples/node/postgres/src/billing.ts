// Charges an order, and marks it as paid.
import { transaction } from "./database";

enum Status {
  Open = "open",
  Paid = "paid",
}

async function bill(order: number, headers: Record<string, string>) {
  await transaction(async (client) => {
    const { rows } = await client.query("SELECT status FROM orders WHERE id = $1 FOR UPDATE", [order]);
    if (rows[0].status !== Status.Open) return;
    const response = await fetch("https://bank.example/charges", { method: "POST", headers, body: JSON.stringify({ order }) });
    const charge = (await response.json()) as { id: string };
    await client.query("UPDATE orders SET status = $2, charge = $3 WHERE id = $1", [order, Status.Paid, charge.id]);
  });
}

// A crash before the commit rolls the order back, but not the charge.
export const broken = (order: number) => bill(order, {});

export const fixed = (order: number) => bill(order, { "Idempotency-Key": `order-${order}` });
