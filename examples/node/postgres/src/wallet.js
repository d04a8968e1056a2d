// Adds to a balance.
const { transaction } = require("./database");

// A transaction does not keep another from reading the same balance.
async function broken(id, amount) {
  await transaction(async (client) => {
    const { rows } = await client.query("SELECT balance FROM wallets WHERE id = $1", [id]);
    await client.query("UPDATE wallets SET balance = $2 WHERE id = $1", [id, rows[0].balance + amount]);
  });
}

async function fixed(id, amount) {
  await transaction(async (client) => {
    const { rows } = await client.query("SELECT balance FROM wallets WHERE id = $1 FOR UPDATE", [id]);
    await client.query("UPDATE wallets SET balance = $2 WHERE id = $1", [id, rows[0].balance + amount]);
  });
}

module.exports = { broken, fixed };
