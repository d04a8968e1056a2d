// What existing suites do: files, servers of their own, hooks, and options that a library completes.
"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { randomUUID } = require("node:crypto");
const { once } = require("node:events");
const fs = require("node:fs");
const http = require("node:http");
const { tmpdir } = require("node:os");
const { text } = require("node:stream/consumers");
const { pipeline } = require("node:stream/promises");
const { before, beforeEach, describe } = require("node:test");
const { exhaustive, fails, isRefused, marked } = require("./support");

const few = { faults: "", maxRuns: 4, caveats: ["untried_races"] };

test("temporary files and logs are private, and gone after the run", async (sim) => {
  async function work() {
    if (!fs.existsSync("logs")) fs.mkdirSync("logs");
    await pipeline(["started\n"], fs.createWriteStream("logs/app.log", { flags: "a" }));
    const [id, folder] = [randomUUID(), await fs.promises.mkdtemp(`${tmpdir()}/export-`)];
    const handle = await fs.promises.open("export.csv", "w");
    await handle.write(id);
    await handle.close();
    await sim.redis.incr("exports");
    await fs.promises.rename("export.csv", `${folder}/done.csv`);
    assert.deepEqual([fs.readdirSync(folder), await text(fs.createReadStream(`${folder}/done.csv`))], [["done.csv"], id]);
  }
  sim.processes(work, { count: 2, restart: true });
  await sim.explore(few);
  assert.deepEqual(["logs", "export.csv"].filter(fs.existsSync), []);
});

const write = () => fs.appendFileSync("receipt.txt", "paid"); // write
const writeOnce = () => fs.existsSync("receipt.txt") || write();
for (const [name, declare] of Object.entries({
  "the check": (sim) => [sim.processes(write), sim.atEnd(() => fs.promises.readFile("receipt.txt").catch(() => {}))],
  "the check, by its folder": (sim) => [sim.processes(write), sim.atEnd(() => fs.readdirSync("."))],
  "another process": (sim) => sim.processes(writeOnce, { count: 2 }),
  "another process, as a lock": (sim) => [sim.processes(write), sim.processes(() => fs.openSync("receipt.txt", "wx"))],
  "itself after a restart": (sim) => sim.processes(() => sim.redis.set("paid", writeOnce()), { restart: true }),
  "a process, from the setup": (sim) => [sim.setup(write), sim.processes(() => fs.readFileSync("receipt.txt"))],
})) {
  test(`a file that talks to ${name} gives no verdict`, name.endsWith("setup") ? {} : exhaustive, async (sim) => {
    declare(sim);
    await isRefused(sim.explore({ faults: "crash" }), "the file receipt.txt", marked(__filename, "write"), "processes share no files");
  });
}

test("a race behind each process's own server is found, at the line that calls a wrapper", async (sim) => {
  const command = (name, ...args) => sim.redis[name](...args);
  async function deposit(request, response) {
    const [amount, balance] = [await text(request), await command("get", "balance")];
    response.end(await command("set", "balance", Number(balance) + Number(amount))); // deposit
  }
  async function client() {
    const server = http.createServer(deposit).listen(3000);
    const [response] = await once(http.request({ port: server.address().port, method: "POST" }).end("5"), "response");
    assert.equal(await text(response), "OK");
    assert.equal(await (await fetch("http://localhost:3000", { method: "POST", body: "5" })).text(), "OK");
    await new Promise((resolve) => server.close(resolve));
  }
  sim.processes(client, { count: 2 });
  sim.atEnd(async () => assert.equal(await sim.redis.get("balance"), "20"));
  await fails(sim.explore(few), "!== '20'", marked(__filename, "deposit"));
});

test("another process's server is not reached", exhaustive, async (sim) => {
  sim.processes(() => http.createServer().listen(3000), { daemon: true });
  sim.processes(() => fetch("http://localhost:3000"));
  await isRefused(sim.explore(few), "only by the process that has started it");
});

test("options that gain defaults get a warning", async (sim) => {
  const options = { key: "n", retry: {} };
  const keyOf = (given) => Object.assign(given, { step: 1, retry: { times: 3 } }).key;
  sim.processes(() => sim.redis.incr(keyOf(options)), { count: 2 }); // defaults
  sim.atEnd(async () => assert.equal(await sim.redis.get(keyOf(options)), "2"));
  const { warnings } = await sim.explore(few);
  assert.deepEqual(warnings.filter(({ message }) => message.includes('"options"')).map(({ at }) => at), [marked(__filename, "defaults")]);
});

for (const initial of [{}, { paid: 0 }]) {
  test(`${JSON.stringify(initial)} is still a fake`, exhaustive, async (sim) => {
    sim.processes(() => Object.assign(initial, { paid: 1 }), { count: 2 });
    await isRefused(sim.explore(few), 'changes "initial"');
  });
}

test("a start that logs its exception and exits shows it", async (sim) => {
  sim.setup(() => import("a-missing-driver").catch((error) => (console.error(error), process.exit(1))));
  sim.processes(() => {});
  await isRefused(sim.explore(few), "Cannot find module 'a-missing-driver'");
});

describe("hooks that use the servers", () => {
  let redis, subscriber, sql, user, service;
  const insert = async (name) => (await sql.query({ name: "insert", text: "INSERT INTO users (name) VALUES ($1) RETURNING *", values: [name] })).rows[0];
  class Service {
    id = randomUUID();
  }
  before(async () => {
    [redis, subscriber] = [3, 0].map((db) => new (require("ioredis"))({ host: "redis.invalid", db }));
    sql = new (require("pg").Client)({ host: "postgres.invalid" });
    await sql.connect();
    for (const statement of ["CREATE SCHEMA shop", "SET search_path = shop", "CREATE TABLE users (id serial, name text)"]) await sql.query(statement);
  });
  beforeEach(async () => {
    service = new Service();
    await sql.query("TRUNCATE users");
    user = await insert(`${randomUUID()} ${Date.now()}`);
    await subscriber.subscribe("news");
    redis.incr("hooks");
  });

  test("take effect once, and leave their results and connections in each process", async (sim) => {
    async function work() {
      await insert(user.name);
      await redis.sadd("services", service.id);
      await Promise.all([once(subscriber, "message"), redis.publish("news", "a")]);
    }
    sim.processes(work, { count: 2 });
    sim.atEnd(async () => {
      assert.equal((await sql.query("SELECT FROM users WHERE name = $1", [user.name])).rowCount, 3);
      assert.deepEqual([await redis.get("hooks"), await redis.scard("services")], ["1", 2]);
    });
    await sim.explore({ ...few, hooks: true });
  });

  for (const [refusal, hook] of Object.entries({
    "send other requests": () => redis.set("leader", service.id),
    "leaves a transaction open": () => sql.query("BEGIN"),
  })) {
    describe(refusal, exhaustive, () => {
      beforeEach(hook);
      test("gives no verdict", async (sim) => {
        sim.processes(() => redis.get("leader"));
        await isRefused(sim.explore({ ...few, hooks: true }), refusal);
      });
    });
  }
});
