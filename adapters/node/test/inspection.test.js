"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { Inspection } = require("../src/application/inspection");
const { addProbes } = require("../src/application/probes");
const { render } = require("../src/application/rendering");

const AsyncFunction = (async () => {}).constructor;

/** Runs a check in which `read(x)` gets x from the simulator. Gives its result, and "line values" with a "!" if that line is blind. */
async function inspect(check) {
  const { code, sites } = addProbes(check);
  const process = { exchanges: 0 };
  const probe = new Inspection(sites, process);
  const read = async (value) => (process.exchanges++, value);
  const result = await new AsyncFunction("$probe", "read", "require", code)(probe, read, require).catch((error) => error.name);
  probe.onResult(result);
  const actions = probe.takeActions(({ start }) => String(check.slice(0, start).split("\n").length));
  return { result, seen: actions.map(({ at, values, reads }) => `${at}${reads ? "" : "!"} ${values}`) };
}

const header = 'const assert = require("node:assert"); const n = await read(2); const fake = [1];\n';
const forms = {
  "assert.notEqual(read(2), 2)": ["2! <Promise>, 2"],
  "assert.ok(read(0))": ["2! true"],
  "await assert.doesNotReject(read(0))": ["2 <Promise>"],
  'assert.equal(n, 2, `a message ${fake}`)': ["2 2, 2"],
  "assert.strict.deepEqual(fake, [2])": ["2! [1], [2]"],
  'const { ok: holds } = require("assert/strict"); holds(fake)': ["2! true"],
  'var a = __toESM(require("node:assert")); (0, a.default)(n > 1); function __toESM(it) { return { default: it }; }': ["2 true (compares 2, 1)"],
  "assert(n > 1 &&\n fake.length < 2 && true)": ["2 true (compares 2, 1)", "3! true (compares 1, 2)"],
  "if (n < 1 ||\n !fake.includes(1)) throw new Error()": ["2 false (compares 2, 1)", "3! true (compares [1], 1)"],
  "if (n === 2) {} else assert.fail()": ["2 true (compares 2, 2)"],
  "const isFine = fake.length <= n;\nassert.equal(isFine, true)": ["3 true, true, (compares 1, 2)"],
  "const get = () => (fake.length > 0 ? n : 0);\nassert.equal(get(), 2)": ["3 2, 2"],
  "const same = (a) => { assert.equal(a, 1); };\nsame(fake[0])": ["2! 1, 1"],
  "{ const n = 1;\nassert.ok(n); }": ["3! true"],
  "const expect = () => ({ not: { toBe() {} } });\nexpect(fake).not.toBe(n)": ["3 [1], 2"],
  "const assertEmpty = () => {};\nassertEmpty()": ["3! "],
  "return n === 2 &&\n fake[0] === 0": ["2 true (compares 2, 2)", "3! false (compares 1, 0)"],
  "assert.equal(1 + 1, 2); assert.ok(true); return n": [],
};
for (const [check, expected] of Object.entries(forms)) {
  test(`reported: ${JSON.stringify(check)}`, async () => assert.deepEqual((await inspect(header + check)).seen, expected));
}

test("probes change no result", async () => {
  const check = `"use strict"
    const log = [], named = () => {}, none = undefined
    class A { #x = 1; static has(o) { return #x in o } get() { return(this.#x) } }
    class B extends A { constructor() { super(/* ( */) } get() { return super.get(...[],) + 1 } }
    function* steps() { log.push(yield 1) }
    const step = steps(); step.next(); step.next("sent")
    outer: for (const i of [1, 2]) try { if (i === 1) continue outer; else log.push(i) } catch {}
    switch (log.length) { case 2: log.push(none?.a().b(), (() => ({ a: 1 }))().a, (log.length, "last")) }
    ;[new (class { a = 3 })().a].forEach((a) => log.push(a))
    return [log, named.name, A.has(new B()), new B().get()]`;
  assert.deepEqual((await inspect(check)).result, [["sent", 2, undefined, 1, "last", 3], "named", true, 2]);
});

test("data is rendered by value, and anything else without running its code", () => {
  const circle = [];
  circle.push(circle);
  const trap = () => assert.fail("it ran");
  const others = [new (class Mailer {})(), Object.defineProperty({}, "a", { get: trap }), new Proxy({}, { ownKeys: trap }), { send: trap }];
  assert.equal(render(others), "[<Mailer>, <Object>, <Proxy>, <Object>]");
  assert.equal(
    render({ b: new Set([2n, 1n]), a: new Map([["k", new Date(5)]]), c: Buffer.from([255]), circle }),
    '{a: Map {"k" => Date(5)}, b: Set {1n, 2n}, c: Buffer(ff), circle: [...]}',
  );
  const [long, other] = ["a", "b"].map((last) => render("x".repeat(1000) + last));
  assert.ok(long.length < 200 && long !== other);
});
