// Each way in which a hook may name and use the servers of tests/program/counting_servers.sh.
"use strict";
const assert = require("node:assert/strict");
const { execFile, execFileSync } = require("node:child_process");
const { once } = require("node:events");
const { appendFileSync } = require("node:fs");
const { connect } = require("node:net");
const { promisify } = require("node:util");
const Redis = require("ioredis");
const { Pool } = require("pg");
const { createClient } = require("redis-6");

const { COUNTED_POSTGRES_FOLDER, COUNTED_POSTGRES_PORT, COUNTED_REDIS_PORT, COUNTED_REDIS_SOCKET, COUNTED_REDIS_URL, DATABASE_URL } = process.env;
const port = Number(COUNTED_POSTGRES_PORT);

/** @typedef {{echo: (text: string) => Promise<unknown>, close?: () => unknown}} Client */

/** @type {(options: object, name?: string) => Client} */
function pool(options, name) {
  const made = new Pool({ ...options, max: 1, idleTimeoutMillis: 0 }).on("connect", (client) => client.query("SET search_path = shop"));
  const select = (value) => `SELECT ${value}::text AS text WHERE current_setting('search_path') = 'shop'`;
  const query = (text) => (name ? { name, text: select("$1"), values: [text] } : select(`'${text}'`));
  return { echo: async (text) => (await made.query(query(text))).rows[0]?.text, close: () => made.end() };
}

/** @type {(client: any) => Client} */
const redis = (client) => ({ echo: (text) => client.echo(text), close: () => client.quit() });

/** @type {Record<string, () => Client | Promise<Client>>} */
const ways = {
  url: () => pool({ connectionString: DATABASE_URL }),
  variables: () => pool({}),
  password: () => pool({ host: "localhost", port, user: "ada", password: "secret", database: "postgres" }),
  folder: () => pool({ host: COUNTED_POSTGRES_FOLDER, port }),
  prepared: () => pool({}, "echo"),
  redisUrl: () => redis(new Redis(COUNTED_REDIS_URL)),
  redisSocket: () => redis(new Redis(COUNTED_REDIS_SOCKET)),
  nodeRedis: async () => redis(await createClient({ url: COUNTED_REDIS_URL }).connect()),
  transaction() {
    const client = new Redis({ host: "127.0.0.1", port: Number(COUNTED_REDIS_PORT), db: 3 });
    return { ...redis(client), echo: async (text) => (await client.multi().echo(text).exec())[0][1] };
  },
  otherProtocol: () => ({ echo: async (text) => String(await once(connect(COUNTED_REDIS_SOCKET).end(`ECHO ${text}\r\n`), "data")).split("\r\n")[1] }),
  child: () => ({ echo: async (text) => (await promisify(execFile)("redis-cli", ["-u", COUNTED_REDIS_URL, "echo", text])).stdout.trim() }),
  syncChild: () => ({ echo: async (text) => String(execFileSync("redis-cli", ["-u", COUNTED_REDIS_URL, "echo", text])).trim() }),
};

/** @type {Record<string, Client | Promise<Client>>} opened by whoever uses them first */
let clients = {};

/**
 * Sends a label in each way, and writes down how many of them brought it back.
 * @param {string} label
 */
async function use(label) {
  const results = await Promise.allSettled(
    Object.entries(ways).map(async ([way, open]) => assert.equal(await (await (clients[way] ??= open())).echo(`${label}:${way}`), `${label}:${way}`)),
  );
  const reached = results.filter(({ status }) => status === "fulfilled").length;
  // Anywhere else, Lockstep would take back the line of a refused hook.
  appendFileSync("node_modules/uses.txt", `${label} ${reached === results.length ? "all" : reached}\n`);
}

async function close() {
  for (const client of Object.values(clients)) await (await client).close?.();
  clients = {};
}

module.exports = { close, use };
