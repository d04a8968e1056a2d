"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { randomUUID } = require("node:crypto");
const { once } = require("node:events");
const { json } = require("node:stream/consumers");
const { BankApi, exhaustive, fails, isRefused, marked } = require("./support");

const few = { faults: "", maxRuns: 3, caveats: ["untried_races"] };
const url = "https://bank.invalid/charges";
const pay = async (body) => (await fetch(url, { method: "POST", headers: { "Idempotency-Key": "a" }, body })).text();

const clients = {
  async fetch(timeout) {
    const response = await fetch(url, { method: "POST", body: '{"order":1}', signal: AbortSignal.timeout(timeout) }); // fetch
    return response.json();
  },
  async axios(timeout) {
    return (await require("axios").post(url, { order: 1 }, { timeout })).data; // axios
  },
  async http(timeout) {
    const request = require("node:http").request("http://bank.invalid:8080/charges", { method: "POST", timeout }); // http
    request.on("timeout", () => request.destroy()).write('{"order":');
    return json((await once(request.end("1}"), "response"))[0]);
  },
};

test("each client's request is a step with its line", async (sim) => {
  const bank = sim.http("bank.invalid", ({ json }) => json);
  sim.processes(async () => {
    for (const post of Object.values(clients)) assert.deepEqual(await post(1000), { order: 1 });
  });
  sim.atEnd(async () => assert.equal((await bank.calls()).length, 0));
  await fails(sim.explore(few), "3 !== 0", 'POST /charges {"order":1}', ...Object.keys(clients).map((name) => marked(__filename, name)));
});

test("timeouts are in virtual time, and undo no effect", async (sim) => {
  const bank = sim.http("bank.invalid", { takes: "60s" });
  sim.processes(async () => {
    for (const post of Object.values(clients)) {
      const start = Date.now();
      await assert.rejects(post(20000));
      assert.equal(Date.now() - start, 20000);
    }
  });
  sim.atEnd(async () => assert.equal((await bank.log()).length, 3));
  await sim.explore(few);
});

test("requests and responses", async (sim) => {
  const answers = { "/text": "é", "/gone": 410, "/empty": 204, "/own": new Response("a", { status: 201 }), "/moved": Response.redirect(url, 303) };
  const bank = sim.http("bank.invalid", async ({ path }) => answers[path]);
  sim.http("bank.invalid:81", (request) => request);
  sim.processes(async () => {
    const responses = await Promise.all([...Object.keys(answers), "/own"].map((path) => fetch(new URL(path, url), { method: "POST" })));
    const texts = await Promise.all(responses.map(async (response) => `${response.status} ${await response.text()}`));
    assert.deepEqual(texts, ["200 é", "410 {}", "204 ", "201 a", "200 {}", "201 a"]);
    const body = "é".repeat(100000);
    const { headers, ...echo } = await (await fetch("http://bank.invalid:81/a?b=c+d", { method: "PUT", headers: { "X-A": "1" }, body })).json();
    assert.deepEqual([echo, headers["x-a"]], [{ method: "PUT", path: "/a", query: { b: "c d" }, body, number: 1 }, "1"]);
  });
  sim.atEnd(async () => assert.equal((await bank.calls()).find(({ path }) => path === "/charges").method, "GET"));
  await sim.explore(few);
});

test("a key counts only with idempotent, and its repeat gets the same response", async (sim) => {
  const bank = sim.http("bank.invalid", async () => `${(await bank.calls()).length} ${randomUUID()}`, { idempotent: true });
  const mail = sim.http("mail.invalid");
  const headers = { "Idempotency-Key": "a" };
  sim.setup(() => fetch(url));
  sim.processes(async () => fetch("http://mail.invalid", { method: "POST", headers, body: await (await fetch(url, { headers })).text() }), { count: 2 });
  sim.atEnd(async () => {
    const [first, second] = await mail.calls();
    assert.match(first.body, /^1 /);
    assert.deepEqual([second.body, second.number, (await bank.calls()).length], [first.body, 2, 2]);
  });
  await sim.explore(few);
});

for (const failure of [true, 503]) {
  test(`a retry after fails: ${failure} charges twice`, failure === true ? {} : exhaustive, async (sim) => {
    const bank = sim.http("bank.invalid", undefined, { fails: failure });
    sim.processes(async () => {
      const outcome = await fetch(url).then(({ status }) => status, ({ cause }) => cause.code === "UND_ERR_SOCKET");
      if (outcome === failure) await fetch(url);
    });
    sim.atEnd(async () => assert.equal((await bank.calls()).length, 1));
    await fails(sim.explore({ faults: "" }), "2 !== 1");
  });
}

test("a repeated key is answered from the first request, and the report has the response", async (sim) => {
  sim.http("bank.invalid", ({ body }) => `paid ${body}`, { idempotent: true });
  sim.processes(async () => assert.fail(`${await pay("5")}, ${await pay("5")}`));
  await fails(sim.explore(few), "paid 5, paid 5", "200 paid 5");
});

test("a repeated key with another request gets 400, and an empty key is none", async (sim) => {
  const bank = sim.http("bank.invalid", { idempotent: true });
  const send = (key, { to = url, ...rest } = {}) => fetch(to, { method: "POST", headers: { "Idempotency-Key": key }, body: "5", ...rest });
  sim.processes(async () => {
    const body = new FormData();
    body.set("amount", "5");
    for (const request of [["a"], ["a"], [""], [""], ["b", { body }], ["b", { body }]]) assert.equal((await send(...request)).status, 200);
    for (const change of [{ body: "7" }, { method: "PUT" }, { to: `${url}/1` }, { to: `${url}?a` }]) {
      const response = await send("a", change);
      assert.deepEqual([response.status, (await response.json()).error.type], [400, "idempotency_error"]);
    }
  });
  sim.atEnd(async () => assert.equal((await bank.calls()).length, 4));
  await sim.explore(few);
});

test("a request from deep inside a package has its true line, or none", async (sim) => {
  const code = "const post = (depth) => (depth > 0 ? post(depth - 1) : new Promise((resolve) => setImmediate(() => resolve(fetch(url))))); return post(depth)";
  const sdk = require("node:vm").compileFunction(code, ["url", "depth"], { filename: "/node_modules/sdk/index.js" });
  sim.http("bank.invalid");
  sim.processes(async () => {
    await null; // earlier
    await sdk(url, 100);
    await sdk(url, 15); // deep
    assert.fail();
  });
  const search = sim.explore(few);
  await fails(search, marked(__filename, "deep"));
  await assert.rejects(search, ({ message }) => !message.includes(marked(__filename, "earlier")));
});

test("a repeated key that gets 503 again is refused", async (sim) => {
  sim.http("bank.invalid", ({ number }) => (number === 1 ? 503 : 200), { idempotent: true });
  sim.processes(() => pay("5").then(() => pay("5")));
  await isRefused(sim.explore(few), "{ fails: 503 }");
});

test("the fault disconnect closes a connection", async (sim) => {
  sim.http("bank.invalid");
  sim.processes(() => fetch(url).catch(() => assert.fail("it was closed")));
  await fails(sim.explore({ faults: "disconnect" }), "it was closed");
});

test("a handler's exception gives no verdict", async (sim) => {
  sim.http("bank.invalid", ({ json }) => json.order); // throws
  sim.processes(() => fetch(url).catch(() => {}));
  await isRefused(sim.explore(few), "TypeError", "in the handler of bank.invalid", marked(__filename, "throws"));
});

test("a handler's assertion fails the test", async (sim) => {
  sim.http("bank.invalid", assert.ifError);
  sim.processes(() => fetch(url).catch(() => {}));
  await fails(sim.explore(few), "AssertionError");
});

for (const [refusal, create] of Object.entries({
  'changes "count"': (sim, count = 0) => () => ({ id: ++count }),
  'changes "api.paths"': (sim, api = new BankApi()) => (request) => api.handle(request),
  "uses Redis": (sim) => () => sim.redis.get("a"),
  "uses SQL": () => () => new (require("pg").Pool)().query("SELECT 1"),
  "uses the recorder": (sim) => sim.recorder().record,
})) {
  test(`a handler that ${refusal} is refused`, refusal.includes("api") ? {} : exhaustive, async (sim) => {
    sim.http("bank.invalid", create(sim));
    sim.processes(() => fetch(url));
    await isRefused(sim.explore(few), refusal, "request.number");
  });
}

test("another port is refused", exhaustive, async (sim) => {
  sim.http("bank.invalid:80");
  sim.processes(() => clients.axios(1000).catch(() => {}));
  await isRefused(sim.explore(few), marked(__filename, "axios"), 'sim.http("bank.invalid")');
});
