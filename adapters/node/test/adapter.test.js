"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { adapter, epochUs, header, launch, returned, started } = require("./support");

test("a grant carries its validity and fencing token, and extend replaces the handle", async (t) => {
  const child = await started(t, `acquire: () => ({ end: Date.now() + client.ttlMs }), extend: () => ({ end: Infinity }),
    validUntil: (held) => held.end, fencingToken: () => 9, release: (held) => held.end !== Infinity`);
  assert.deepEqual((await child.acquire()).actions, [returned("yes", { valid_until_us: epochUs + 5e6, fencing_token: 9 })]);
  assert.deepEqual((await child.send("extend", { call: 1, lease: 1 })).actions, [returned("yes", { valid_until_us: "forever" })]);
  assert.deepEqual((await child.send("release", { call: 1, lease: 1 })).actions, [returned("no")]);
  assert.equal((await child.finish()).status, 0);
});

test("the terms answer start, and a lease says whether a reader asks", async (t) => {
  const child = launch(t, `${header} serve(() => ({ acquire: (name, lease) => lease.shared === true, release() {} }),
    { terms: { permits: 2, shared: true, lossSignal: false } });`);
  await child.read();
  assert.deepEqual(await child.start(), { actions: [], terms: { permits: 2, shared: true, loss_signal: false } });
  assert.deepEqual(await child.acquire({ shared: true }), { actions: [returned("yes")] });
  assert.deepEqual(await child.acquire(), { actions: [returned("no")] });
});

test("terms that are no object are refused", async (t) => {
  const child = launch(t, `${header} serve(() => ({}), { terms: ["fair"] });`);
  assert.match((await child.read()).error, /the option terms is an object/);
});

test("an exception is a refusal, an unknown outcome or a bug with its line", async (t) => {
  const child = await started(t, `acquire(name) { if (name === "bug") null.x; if (name) throw new Error(name); },
    isRefusal: (error) => error.message === "taken"`);
  assert.deepEqual((await child.acquire({ lock: "" })).actions, [returned("no")]);
  assert.deepEqual((await child.acquire({ lock: "taken" })).actions, [returned("no")]);
  assert.deepEqual((await child.acquire({ lock: "timeout" })).actions, [returned("unknown")]);
  assert.match((await child.acquire({ lock: "bug" })).error, /^lock\.js:2: TypeError/);
  assert.match((await child.finish()).stderr, /counts as "unknown".*lock\.js:2: Error: timeout/);
});

test("timers follow the monotonic clock, and an interval does not catch up after a pause", async (t) => {
  const child = await started(t, `acquire(name, lease) { setInterval(lease.renewed, 100); setTimeout(lease.lost, 2000); return 1; },
    validUntil: () => Date.now() + performance.now()`);
  assert.equal((await child.acquire({}, 250)).wake_us, 100250);
  assert.deepEqual(await child.send("timer", { wall_us: 5000 }, 1e6), {
    actions: [{ do: "renewed", lease: 1, valid_until_us: 1005000 }],
    wake_us: 1100000,
  });
  assert.deepEqual((await child.send("timer", {}, 3e6)).actions.map((action) => action.do), ["renewed", "lost"]);
  assert.deepEqual((await child.send("timer", {}, 4e6)).actions, []);
});

test("a timer can be refreshed and cleared, also by an id that is the client's own", async (t) => {
  const child = await started(t, `acquire(name, lease) { const [a, b, c] = [10, 20, 30].map((ms) => setTimeout(lease.lost, ms));
    clearTimeout(+a); b.close().refresh(); setTimeout(() => c.refresh(), 25); return +c; }, fencingToken: (id) => id`);
  await child.start({ client: 2 });
  for (const client of [1, 2]) {
    assert.deepEqual(await child.acquire({ client }), { actions: [returned("yes", { fencing_token: 3 })], wake_us: 25000 });
  }
  assert.deepEqual(await child.send("timer", {}, 25000), { actions: [], wake_us: 55000 });
});

for (const wait of [
  `require("timers/promises").setTimeout(30)`,
  `require("timers/promises").scheduler.wait(30)`,
  `require("util").promisify(setTimeout)(30)`,
  `require("events").once(AbortSignal.timeout(30), "abort")`,
]) {
  test(`${wait} waits in the virtual time of its own client`, async (t) => {
    const child = await started(t, `acquire: async () => (await ${wait}, true)`);
    assert.deepEqual(await child.acquire(), { actions: [], wake_us: 30000 });
    await child.start({ client: 2 });
    assert.deepEqual(await child.send("timer", { client: 2 }, 1e6), { actions: [] });
    assert.deepEqual(await child.send("timer", {}, 30000), { actions: [returned("yes")] });
  });
}

test("immediates and file reads end within their event", async (t) => {
  const child = await started(t, `async acquire() {
    for (let i = 0; i < 5; i++) await new Promise(setImmediate);
    return require("fs").promises.readFile(__filename); }`);
  assert.deepEqual((await child.acquire()).actions, [returned("yes")]);
});

test("work on the thread pool ends within its event, in the order in which it began", async (t) => {
  const child = await started(t, `async acquire() { const crypto = require("crypto"), fs = require("fs"), order = [];
    const { promisify } = require("util");
    await Promise.all([
      promisify(crypto.pbkdf2)("a", "b", 50000, 2, "sha1").then((key) => key.length),
      crypto.subtle.digest("SHA-1", new Uint8Array(2e7)).then((hash) => hash.byteLength),
      crypto.subtle.digest("SHA-256", new Uint8Array(1)).then((hash) => hash.byteLength),
      promisify(require("zlib").gzip)("a").then((bytes) => bytes[0]),
      promisify(fs.stat)("missing").catch((error) => error.code),
      require("events").once(fs.createReadStream(__filename, "utf8"), "data").then(([text]) => text.slice(0, 5)),
    ].map((work) => work.then((result) => order.push(result))));
    console.log(order.join()); return true; }`);
  assert.deepEqual((await child.acquire()).actions, [returned("yes")]);
  assert.equal((await child.finish()).stderr, "2,20,32,31,ENOENT,const\n");
});

test("a node's name resolves to an address that leads to it", async (t) => {
  const child = await started(t, `acquire: async () => net.connect(6379, (await require("dns").promises.lookup("n2")).address)`);
  await child.start({ client: 2, nodes: [{ host: "n1", port: 6379 }, { host: "n2", port: 6379 }] });
  assert.deepEqual((await child.acquire({ client: 2 })).actions[0], { do: "connect", socket: 1, host: "n2" });
});

test("events that come together get one answer each", async (t) => {
  const child = await started(t, `acquire: (name) => name === "jöb"`);
  const line = (lock) => `${JSON.stringify({ event: "acquire", client: 1, monotonic_us: 0, wall_us: 0, call: 1, lock })}\n`;
  const names = Array.from({ length: 3000 }, (_, i) => (i % 3 ? "jöb" : "other"));
  child.write(names.map(line).join(""));
  for (const name of names) assert.deepEqual((await child.read()).actions, [returned(name === "jöb" ? "yes" : "no")]);
});

test("randomness depends on the seed alone, and prints go to standard error", async (t) => {
  const child = await started(t, `acquire() { const crypto = require("crypto");
    console.log(JSON.stringify([Math.random(), crypto.randomBytes(9).toString("hex"), crypto.randomUUID(), crypto.randomInt(1e9),
      crypto.webcrypto.randomUUID(), crypto.getRandomValues(new Uint32Array(2)).join(), process.pid])); }`);
  for (const seed of [1, 2, 1]) {
    assert.deepEqual(await child.send("reset"), {});
    await child.start({ seed });
    await child.acquire();
  }
  const [first, other, again] = (await child.finish()).stderr.trim().split("\n").map((line) => JSON.parse(line));
  assert.deepEqual(again, first);
  first.forEach((value, i) => assert.notEqual(other[i], value));
});

test("a socket carries every byte, and reports refusal, timeout and the server's close", async (t) => {
  const child = await started(t, `acquire: () => new Promise((resolve, reject) => {
    const socket = net.connect(6379, "n1").setTimeout(50, () => socket.destroy(new Error("timeout")));
    socket.on("data", (data) => socket.write(data)).on("error", reject).on("close", () => resolve(true)).write("a"); })`);
  assert.deepEqual(await child.acquire(), { actions: [{ do: "connect", socket: 1, host: "n1" }], wake_us: 50000 });
  assert.deepEqual((await child.send("connected", { socket: 1 })).actions, [{ do: "write", socket: 1, bytes: "a" }]);
  const bytes = String.fromCharCode(...Array(256).keys()).repeat(1000);
  assert.deepEqual((await child.send("data", { socket: 1, bytes })).actions, [{ do: "write", socket: 1, bytes }]);
  assert.deepEqual(await child.send("closed", { socket: 1 }), { actions: [returned("yes")] });
  await child.acquire();
  assert.deepEqual(await child.send("closed", { socket: 2 }), { actions: [returned("unknown")] });
  await child.acquire();
  assert.deepEqual(await child.send("timer", {}, 50000), { actions: [{ do: "close", socket: 3 }, returned("unknown")] });
});

test("calls wait for an asynchronous setup, and repeat one that a fault broke", async (t) => {
  const child = launch(t, `${header} serve(async ({ nodes }) => {
    await require("events").once(net.connect(nodes[0]), "connect");
    return { acquire: () => true, release() {} }; }, { keyPrefix: "p:" });`);
  await child.read();
  assert.equal((await child.start()).key_prefix, "p:");
  assert.deepEqual((await child.acquire()).actions, []);
  assert.deepEqual((await child.send("closed", { socket: 1 })).actions, [returned("unknown")]);
  await child.acquire();
  assert.deepEqual((await child.send("connected", { socket: 2 })).actions, [returned("yes")]);
});

// Were a guard broken, the sockets would only reach a path in the test's own folder.
for (const [code, message] of [
  [`new (require("worker_threads").Worker)("", { eval: true })`, "a thread is not allowed"],
  [`require("child_process").execSync("true")`, "a child process is not allowed"],
  [`net.connect({ path: "own.sock" })`, "a real socket to own.sock is not allowed"],
  [`new net.Socket().connect("own.sock")`, "a real socket is not allowed"],
  [`net.createServer().listen("own.sock")`, "a real socket is not allowed"],
  [`require("dgram").createSocket("udp4")`, "a real socket is not allowed"],
  [`require("tls").connect({ path: "own.sock" })`, "TLS is not allowed"],
  [`require("http").get({ socketPath: "own.sock" })`, "HTTP is not allowed: --lock-command simulates Redis only"],
  [`require("zlib").createGzip()`, "a compressing stream is not allowed"],
  [`require("fs").promises.open(__filename)`, "a file handle is not allowed"],
  [`require("crypto").generateKeySync("aes", { length: 128 })`, "generateKeySync is not allowed"],
  [`new MessageChannel()`, "a message port is not allowed"],
]) {
  test(`${code} is an error that cannot be caught`, async (t) => {
    const child = await started(t, `acquire() { try { ${code}; } catch {} }`);
    const { error } = await child.acquire();
    assert.ok(error.startsWith(`lock.js:2: ${message}`), error);
  });
}

test("a connection that two clients share is an error", async (t) => {
  const child = await started(t, `acquire: () => (net.shared ??= net.connect(client.nodes[0])).write("a")`);
  await child.acquire();
  await child.send("connected", { socket: 1 });
  await child.start({ client: 2 });
  assert.match((await child.acquire({ client: 2 })).error, /shared between clients/);
});

for (const [source, message] of [
  [header, /without calling serve/],
  [`${header}\nrequire("./missing");`, /^lock\.js:2: Error: Cannot find module/],
  [`${header}\nnet.connect({ path: "own.sock" });`, /^lock\.js:2: a connection is opened outside any client/],
  [`${header}\nserve({});`, /takes a function/],
  [`setTimeout(() => {}, 1e6); ${header} serve(() => {});`, /real timer/],
]) {
  test(`a file that fails to load says so in the first line: ${message}`, async (t) => {
    assert.match((await launch(t, source).read()).error, message);
  });
}

test("a file that does not serve when it runs for a client is an error", async (t) => {
  const child = launch(t, `${header} if (!net.hasServed) serve(() => {}); net.hasServed = true;`);
  await child.read();
  assert.match((await child.start()).error, /did not call serve/);
});

test("a misspelt member is an error", async (t) => {
  const child = launch(t, `${header} serve(() => ({ acquire() {}, release() {}, validUntill() {} }));`);
  await child.read();
  assert.match((await child.start()).error, /unknown member "validUntill"/);
});

test("an ES module gets the virtual functions by name", async (t) => {
  const child = launch(t, `import { serve } from ${JSON.stringify(require.resolve(adapter))};
    import { setTimeout } from "node:timers/promises";
    serve(() => ({ async acquire() { await setTimeout(7); missing(); }, release() {} }));`, "lock.mjs");
  await child.read();
  await child.start();
  assert.equal((await child.acquire()).wake_us, 7000);
  assert.match((await child.send("timer", {}, 7000)).error, /^lock\.mjs:3: ReferenceError/);
});

test("figures of CPU and memory follow only from virtual time", async (t) => {
  const figures = async (ballast, us) => {
    const child = await started(t, `async acquire() { globalThis.ballast = new Array(${ballast}).fill(1);
      const [os, v8, fs, hooks] = ["os", "v8", "fs/promises", "perf_hooks"].map(require);
      console.error(JSON.stringify([process.cpuUsage(), process.memoryUsage(), process.memoryUsage.rss(), process.resourceUsage(),
        os.cpus(), os.freemem(), os.loadavg(), v8.getHeapStatistics(), v8.getHeapSpaceStatistics(), performance.eventLoopUtilization(),
        hooks.monitorEventLoopDelay().mean, await fs.readFile("/proc/self/status", "utf8")])); }`);
    assert.deepEqual((await child.acquire({}, us)).actions, [returned("no")]);
    return JSON.parse((await child.finish()).stderr);
  };
  const early = await figures(1, 1e6);
  assert.deepEqual(await figures(1e6, 1e6), early);
  assert.ok((await figures(1, 2e6))[0].user > early[0].user);
});
