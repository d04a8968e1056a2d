// Each test starts a lock file as `lockstep confirm` would, with listeners in the place of the servers.
"use strict";
const assert = require("node:assert/strict");
const { spawn } = require("node:child_process");
const { once } = require("node:events");
const net = require("node:net");
const readline = require("node:readline");
const { test } = require("node:test");
const { header } = require("./support");

/** Greets with its name. */
async function listen(t, name) {
  const server = net.createServer((socket) => {
    server.accepted++;
    socket.on("error", () => {}).end(name);
  });
  t.after(() => server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return Object.assign(server, { accepted: 0, port: server.address().port });
}

async function start(t, members, ttl = "5000") {
  const nodes = [await listen(t, "11"), await listen(t, "22")].map(({ port }) => `127.0.0.1:${port}`).join();
  const env = { ...process.env, LOCKSTEP_WORKER: "1", LOCKSTEP_CLIENT: "alice", LOCKSTEP_TTL_MS: ttl, LOCKSTEP_NODES: nodes };
  const source = `${header} serve((client) => ({ ${members} }));`;
  const child = spawn(process.execPath, ["-e", source], { env, stdio: ["pipe", "pipe", "ignore"] });
  t.after(() => child.kill());
  const status = once(child, "close").then(([code]) => code);
  const lines = readline.createInterface(child.stdout)[Symbol.asyncIterator]();
  const read = async () => (await lines.next()).value;
  assert.equal(await read(), "ready");
  return { read, status, ask: (line) => (child.stdin.write(`${line}\n`), read()), end: () => child.stdin.end() };
}

test("a worker answers with the outcomes of a simulation", async (t) => {
  const members = `
    acquire(name) {
      console.log("1 no");
      if (name !== "my job") throw new Error(name + "\\nagain");
      return name;
    },
    release: () => false,
    isRefusal: (error) => error.message.startsWith("taken"),
    fencingToken: () => client.ttlMs`;
  const worker = await start(t, members, "forever");
  assert.equal(await worker.ask("acquire 1 forever my job"), "1 yes token=3153600000000");
  assert.equal(await worker.ask("release 2 1"), "2 no");
  assert.equal(await worker.ask("acquire 3 0 taken"), "3 no");
  assert.equal(await worker.ask("acquire 4 0 down"), "4 unknown Error: down again");
  assert.equal(await worker.ask("close 5"), "5 yes");
  worker.end();
  assert.equal(await worker.status, 0);
});

test("a worker reports the renewal and the loss of a scoped lock", async (t) => {
  const worker = await start(t, `
    using(name, work, lease) {
      const loss = new AbortController();
      setTimeout(() => (lease.renewed(), loss.abort()), 1);
      return work(loss.signal);
    },
    validUntil: () => Date.now() + 1e6`);
  assert.match(await worker.ask("acquire 1 0 job"), /^1 yes valid=(9\d{5}|1000000) clock=wall$/);
  assert.match(await worker.read(), /^renewed 1 valid=\d+ clock=wall$/);
  assert.equal(await worker.read(), "lost 1");
  assert.equal(await worker.ask("release 2 1"), "2 yes");
});

test("a worker reaches its nodes by name", async (t) => {
  const worker = await start(t, `
    async acquire(name) {
      const host = name === "resolved" ? (await require("dns").promises.lookup("n1")).address : name;
      return require("events").once(net.connect(6379, host), "data");
    },
    release() {},
    fencingToken: Number`);
  assert.equal(await worker.ask("acquire 1 0 n2"), "1 yes token=22");
  assert.equal(await worker.ask("acquire 2 0 resolved"), "2 yes token=11");
});

test("a worker refuses other addresses", async (t) => {
  const other = await listen(t, "other");
  for (const connect of [`net.connect({ port: ${other.port} })`, `new net.Socket().connect(${other.port}, "127.0.0.1")`]) {
    const worker = await start(t, `acquire: () => ${connect}, release() {}`);
    assert.match(await worker.ask("acquire 1 0 job"), /^error a connection to \S+ is not allowed/);
    await worker.status;
  }
  assert.equal(other.accepted, 0);
});

test("a bug in a worker is an error, and an uncaught exception ends it", async (t) => {
  const wrong = await start(t, "acquire: () => client.nothing(), release() {}");
  assert.match(await wrong.ask("acquire 1 0 job"), /^error TypeError/);
  const crashing = await start(t, "acquire: () => new Promise(() => Promise.reject(new Error())), release() {}");
  assert.equal(await crashing.ask("acquire 1 0 job"), undefined);
  assert.equal(await crashing.status, 1);
});
