// An application that connects and starts timers when it is imported, and never stops either.
"use strict";
const timers = require("node:timers/promises");
const Redis = require("ioredis");
const { Client, Pool } = require("pg");
const { createClient } = require("redis-6");

const { COUNTED_REDIS_PORT, COUNTED_REDIS_SOCKET, DATABASE_URL, REDIS_URL } = process.env;
const redis = new Redis(REDIS_URL);
const nodeRedis = createClient({ url: REDIS_URL });
const pool = new Pool({ connectionString: DATABASE_URL, allowExitOnIdle: true });
const client = new Client({ user: "ada", password: "secret" });
const lazy = new Redis(REDIS_URL, { lazyConnect: true });
const redisClients = [redis, nodeRedis, lazy, new Redis(Number(COUNTED_REDIS_PORT), "127.0.0.1"), new Redis(COUNTED_REDIS_SOCKET)];
const sqlClients = [pool, client];
const ticks = { interval: 0, timeout: 0, promise: 0, iterator: 0, request: 0 };

function chain() {
  ticks.timeout++;
  setTimeout(chain, 20);
}

async function loop() {
  for (;;) ticks.promise += await timers.setTimeout(20, 1);
}

async function iterate() {
  for await (const step of timers.setInterval(20, 1)) ticks.iterator += step;
}

client.connect();
nodeRedis.connect();
pool.connect().then((first) => first.release());
setInterval(() => ticks.interval++, 20).unref();
setInterval(async () => (await redis.get("stock")) && ticks.request++, 100);
chain();
loop();
iterate();

module.exports = { lazy, redisClients, sqlClients, ticks };
