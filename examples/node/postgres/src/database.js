const { Pool } = require("pg");

const pool = new Pool({ connectionString: process.env.DATABASE_URL });

/** @param {(client: import("pg").PoolClient) => Promise<void>} work */
async function transaction(work) {
  const client = await pool.connect();
  try {
    await client.query("BEGIN");
    await work(client);
    await client.query("COMMIT");
  } catch (error) {
    await client.query("ROLLBACK");
    throw error;
  } finally {
    client.release();
  }
}

module.exports = { pool, transaction };
