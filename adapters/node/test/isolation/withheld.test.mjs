// What an import has sent in vain stays unsent, with the rest of its transaction.
import { test } from "lockstep-adapter/test";
import assert from "node:assert/strict";
import Redis from "ioredis";
import pg from "pg";
import support from "./support.js";

const { api, body, isRunner } = support;
const redis = new Redis(process.env.REDIS_URL);
const client = new pg.Client();
let unawaited;

async function migrate() {
  for (const text of ["BEGIN", "SELECT 'application:first'", "SELECT 'application:second'", "ROLLBACK"]) await client.query(text);
}

if (isRunner) {
  await client.connect();
  await client.query({ name: "named", text: "SELECT 'application:awaited'" });
  await redis.set("stock", "application:awaited");
  unawaited = Promise.all([migrate(), redis.set("stock", "application:unawaited")]);
}

test("application", body);

api.it("ordinary", async () => {
  await unawaited;
  assert.equal(await redis.get("stock"), "7");
  assert.equal((await client.query("SELECT 1")).rowCount, 1);
});
