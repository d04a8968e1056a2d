"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { returned, started } = require("./support");

/** A lock whose library runs this code, on its line 1, to acquire the lock "job". */
const withLibrary = (t, code) =>
  started(t, `acquire: (name) => name !== "job" || new Promise(() => require("library")(client))`, {
    "node_modules/library/index.js": `module.exports = (client) => setImmediate(() => { ${code} });`,
  });

const write = `require("net").connect(client.nodes[0])`;

for (const [code, reason] of [
  [`Promise.reject(new Error("two\\nlines"))`, "Error: two lines (an unhandled rejection)"],
  [`process.nextTick(() => { throw new RangeError("tick"); })`, "RangeError: tick (an uncaught exception)"],
  [`new (require("events"))().emit("error", new Error("unheard"))`, "Error: unheard (an uncaught exception)"],
  [`try { process.exit(3); } catch { ${write}; }`, "process.exit(3)"],
  [`process.abort()`, "process.abort()"],
]) {
  test(`${code} ends only its own client`, async (t) => {
    const child = await withLibrary(t, `${write}; setTimeout(() => {}, 5); setImmediate(() => ${write}); ${code}`);
    for (const client of [2, 3]) {
      await child.start({ client });
      assert.deepEqual(await child.acquire({ client }), {
        actions: [
          { do: "connect", socket: 1, host: "n1" },
          { do: "crash", reason: `node_modules/library/index.js:1: ${reason}` },
        ],
      });
    }
    assert.deepEqual((await child.acquire({ lock: "other" })).actions, [returned("yes")]);
    assert.equal((await child.finish()).status, 0);
  });
}

for (const [event, code] of [["uncaughtException", "throw new Error()"], ["unhandledRejection", "Promise.reject(new Error())"]]) {
  test(`a listener for ${event} saves its own client and no other`, async (t) => {
    const child = await withLibrary(t, `if (client.name === "alice") process.on("${event}", () => ${write}); ${code};`);
    await child.start({ client: 2, name: "bob" });
    assert.deepEqual((await child.acquire()).actions.map((action) => action.do), ["connect"]);
    assert.deepEqual((await child.acquire({ client: 2 })).actions.map((action) => action.do), ["crash"]);
  });
}

test("an uncaught bug of the lock file is an error, and no crash", async (t) => {
  const child = await started(t, `acquire: () => setImmediate(() => null.x)`);
  assert.match((await child.acquire()).error, /^lock\.js:2: TypeError/);
});

test("a failed assertion in a call is a crash only after the client's first reply", async (t) => {
  const reply = `new Promise((resolve) => ${write}.on("data", resolve))`;
  const child = await started(t, `async acquire(name) { if (name === "job") await ${reply}; require("assert").fail("odd"); }`);
  await child.acquire();
  await child.send("connected", { socket: 1 });
  const { actions } = await child.send("data", { socket: 1, bytes: "+OK\r\n" });
  assert.deepEqual(actions, [{ do: "crash", reason: "lock.js:2: AssertionError [ERR_ASSERTION]: odd" }]);
  await child.start({ client: 2 });
  assert.match((await child.acquire({ client: 2, lock: "other" })).error, /odd/);
});
