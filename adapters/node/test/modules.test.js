"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { adapter, header, launch } = require("./support");

const importServe = `import { serve } from ${JSON.stringify(require.resolve(adapter))};`;
const serving = (token, options = "{}") =>
  `serve(() => ({ acquire: async () => ${token}, release() {}, fencingToken: (token) => token }), ${options});`;

/** The fencing tokens of four acquires by two clients in turn, and of one in the next run. */
async function tokens(child, greeting = { protocol: 1, isolated: true }) {
  const token = async (client) => {
    const answer = await child.acquire({ client });
    return answer.error ?? answer.actions[0].fencing_token;
  };
  assert.deepEqual(await child.read(), greeting);
  for (const client of [1, 2]) assert.deepEqual(await child.start({ client }), { actions: [] });
  const found = [await token(1), await token(2), await token(1), await token(2)];
  await child.send("reset");
  await child.start();
  return [...found, await token(1)];
}

const counter = "let n = 0; exports.next = () => ++n;";
const libraries = {
  "node_modules/counter/package.json": `{"name": "counter"}`,
  "node_modules/counter/index.js": counter,
  "node_modules/esm/package.json": `{"type": "module", "exports": {"import": "./index.js"}}`,
  "node_modules/esm/index.js": "export let n = await 0; export const next = () => ++n;",
  "state.json": `{"n": 0}`,
};

for (const [what, name, source] of [
  ["the lock file's variables", "lock.js", `${header} let n = 0; if (require.main === module) ${serving("++n")}`],
  ["CommonJS modules", "lock.js", `${header} const { next } = require("counter"); ${serving("next()")}`],
  ["JSON modules", "lock.js", `${header} ${serving(`++require("./state").n`)}`],
  ["globals", "lock.js", `${header} global.n ??= 0; ${serving("++n")}`],
  ["symbols on globalThis", "lock.js", `${header} ${serving(`++(globalThis[Symbol.for("s")] ??= { n: 0 }).n`)}`],
  ["environment variables", "lock.js", `${header} ${serving(`(process.env.N = (process.env.N ?? "") + "x").length`)}`],
  ["listeners on process", "lock.js", `${header} ${serving(`process.on("exit", () => {}).listenerCount("exit")`)}`],
  ["modules from import()", "lock.js", `${header} ${serving(`(await import("esm")).next()`)}`],
  ["ES modules", "lock.mjs", `${importServe} import { n, next } from "esm"; ${serving("(next(), n)")}`],
  ["imported CommonJS modules", "lock.mjs", `${importServe} import all, { next } from "counter"; ${serving("all.next === next && next()")}`],
  ["modules from createRequire", "lock.mjs", `${importServe} import { createRequire } from "node:module";
    const require = createRequire(import.meta.url); ${serving(`require("counter").next()`)}`],
]) {
  test(`each client has its own: ${what}`, async (t) => {
    assert.deepEqual(await tokens(launch(t, source, name, libraries)), [1, 1, 2, 2, 1]);
  });
}

test("a shared package is evaluated once", async (t) => {
  const source = `${header} ${serving(`require("counter").next()`, `{ shared: ["counter"] }`)}`;
  assert.deepEqual(await tokens(launch(t, source, "lock.js", libraries)), [1, 2, 3, 4, 5]);
});

test("clients that share everything are not announced as isolated", async (t) => {
  const source = `${header} let n = 0; ${serving("++n", `{ shared: "all" }`)}`;
  assert.deepEqual(await tokens(launch(t, source), { protocol: 1 }), [1, 2, 3, 4, 5]);
});

test("a module that is deleted from require.cache is evaluated again", async (t) => {
  const source = `${header} ${serving(`(delete require.cache[require.resolve("counter")], require("counter").next())`)}`;
  assert.deepEqual(await tokens(launch(t, source, "lock.js", libraries)), [1, 1, 1, 1, 1]);
});

test("ES modules behave for a client as they do in Node.js", async (t) => {
  const child = launch(t, `#!/usr/bin/env node
    ${importServe}
    console.log(JSON.stringify([
      Object.entries(all).map(([name, value]) => name + ":" + (typeof value === "function" ? value() : JSON.stringify(value))).sort(),
      first, new Named().x, spaced, typeof this, import.meta.url, order,
    ]));
    import first, * as all from "./a.mjs";
    import Named, { "a b" as spaced, order } from "./b.mjs";
    ${serving(1)}`, "lock.mjs", {
    "a.mjs": `import { order } from "./b.mjs"
      export * from "./c.mjs"; export * as inner from "./c.mjs"; export { default as renamed } from "./c.mjs";
      export const { p, q: [r = 2, ...s], ...u } = { p: 1, q: [undefined, 3], v: 4 }, shadowed = "a"
      export function hoisted() { return "hoisted"; }
      order.push("a")
      export default (1, 2)`,
    "b.mjs": `import { hoisted } from "./a.mjs";
      export const order = [hoisted()];
      for await (const step of ["b"]) order.push(step);
      export default class Named { x = 5 }
      [1].forEach(() => {});
      export { order as "a b" };`,
    "c.mjs": `export const starred = 6, shadowed = "c"; export default function () { return 7; }`,
  });
  await child.read();
  assert.deepEqual(await child.start(), { actions: [] });
  const [native, rewritten] = (await child.finish()).stderr.trim().split("\n");
  assert.match(native, /"starred:6".*\["hoisted","b","a"\]/);
  assert.equal(rewritten, native);
});
