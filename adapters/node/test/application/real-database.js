// The application tests here fail, and none of their bytes reaches the server that stands for the user's database.
"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { once } = require("node:events");
const { createServer } = require("node:net");
const { it } = require("node:test");
const { Pool } = require("pg");

const pools = {};
let received = "";

it("an ordinary test reaches the server", async () => {
  const server = createServer((socket) => {
    socket.unref().on("data", (bytes) => (received += bytes));
    socket.once("data", () => socket.write("R\0\0\0\x08\0\0\0\0Z\0\0\0\x05I"));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const connectionString = (process.env.DATABASE_URL = `postgres://ada@127.0.0.1:${server.address().port}/shop`);
  for (const name of ["new", "connected"]) pools[name] = new Pool({ connectionString });
  (await pools.connected.connect()).release();
  received = "";
});

for (const name of ["new", "connected"]) test(`a ${name} pool`, () => pools[name].query("DROP TABLE orders"));

it("nothing has arrived", async () => {
  await new Promise((resolve) => setTimeout(resolve, 100));
  assert.equal(received, "");
});
