// Stands in for Vitest or Jest in a simulated process. Matchers and mock functions are the runner's own.
"use strict";
const { wording } = require("../../errors");
const { Source, useToolchain } = require("../../sources");
const { callAsJest } = require("../hooks/call");
const { warnOfCheck } = require("../hooks/teardown");
const { connectToCompiler } = require("./compiler-client");
const { watched } = require("./expect");
const { hoistMocks } = require("./hoisting");
const { createJest, createVi } = require("./mockers");
const { importPackage, requirePackage } = require("./project");

/** @typedef {() => import("../collector").Collector} CurrentCollector */

/** @type {any} an ordinary test, with any modifiers */
const ignored = new Proxy(() => {}, { get: (_, key) => (typeof key === "symbol" || key === "then" ? undefined : ignored), apply: () => ignored });

/**
 * The cases of `each`: an array, or a template with a heading.
 * @type {(table: any, ...cells: unknown[]) => unknown[]}
 */
function casesOf(table, ...cells) {
  if (!table.raw) return table;
  const names = String(table[0]).replace(/\s/g, "").split("|");
  const row = (/** @type {number} */ index) => Object.fromEntries(names.map((name, column) => [name, cells[index * names.length + column]]));
  return Array.from({ length: cells.length / names.length }, (_, index) => row(index));
}

/**
 * Both runners collect skipped suites too.
 * @param {(declare: () => unknown) => void} onSuite
 */
function describer(onSuite) {
  /** @param {unknown[][]} cases */
  const withCases = (cases) => (/** @type {unknown} */ name, /** @type {any[]} */ ...rest) => {
    const declare = rest.find((arg) => typeof arg === "function");
    for (const args of declare ? cases : []) onSuite(() => declare(...args));
  };
  const describe = withCases([[ignored]]);
  for (const name of ["only", "skip", "todo", "concurrent", "sequential", "shuffle"]) Object.assign(describe, { [name]: describe });
  return Object.assign(describe, {
    skipIf: () => describe,
    runIf: () => describe,
    for: (/** @type {[unknown]} */ ...table) => withCases(casesOf(...table).map((item) => [item])),
    each(/** @type {[unknown]} */ ...table) {
      const cases = casesOf(...table);
      return withCases(cases.every(Array.isArray) ? cases : cases.map((item) => [item]));
    },
  });
}

/**
 * A hook that only tidies up is not needed. One that checks would look at the wrong process.
 * @param {CurrentCollector} collector
 * @param {(hook: Function, name: string) => unknown} call
 */
function hooks(collector, call) {
  /** @param {string} name */
  const hook = (name) => (/** @type {Function} */ action) => {
    if (name === "beforeAll" || name === "beforeEach") return collector().onHook(name, (test) => call(action, test));
    const isAfter = name.startsWith("after");
    if (isAfter && !/\b(expect|assert)/.test(String(action))) return warnOfCheck(action, `${name}()`, collector().warnSuite);
    collector().refuseSuite(
      `${wording.place()}${name}() does not run in the simulated processes: move its code into ` +
        `${isAfter ? "sim.atEnd()" : "beforeEach()"}, or the hook into a describe() without application tests`,
    );
  };
  return Object.fromEntries(["before", "after", "around"].flatMap((when) => [`${when}All`, `${when}Each`]).map((name) => [name, hook(name)]));
}

/** @param {string} file @param {CurrentCollector} collector */
async function vitest(file, collector) {
  // Before version 4, Vitest reads its worker's state when it loads.
  Object.defineProperty(globalThis, "__vitest_worker__", { value: { filepath: file, config: {}, environment: { name: "node" } } });
  const { assert, chai, expect, expectTypeOf, assertType, vi: mocker } = await importPackage(file, "vitest");
  const describe = describer((declare) => collector().defer(declare));
  const vi = await createVi(file, mocker);
  const api = { assert: watched(assert, file), assertType, chai, describe, expect: watched(expect, file), expectTypeOf, suite: describe, vi, vitest: vi };
  const afterTest = { onTestFinished: (/** @type {Function} */ action) => warnOfCheck(action, "onTestFinished()", collector().warn), onTestFailed() {} };
  /** @type {(hook: Function, name: string) => unknown} */
  const call = (hook, name) => hook({ task: { name, meta: {} }, expect: api.expect, signal: new AbortController().signal, ...afterTest });
  return { module: "vitest", mocker: vi, api: { ...api, ...afterTest, ...hooks(collector, call) }, reset: () => mocker.restoreAllMocks() };
}

/** @param {string} file @param {CurrentCollector} collector */
function jest(file, collector) {
  const { expect } = requirePackage(file, "jest", "@jest/core", "jest-snapshot", "expect");
  const mocker = createJest(file);
  const describe = describer((declare) => collector().enter(declare));
  const aliases = { fdescribe: describe, xdescribe: describe, fit: ignored, xit: ignored, xtest: ignored };
  const api = { describe, expect: watched(expect, file), jest: mocker, ...aliases, ...hooks(collector, (hook) => callAsJest(hook, {})) };
  return { module: "@jest/globals", mocker, api, reset() {} };
}

/**
 * To be called before the simulation takes over the process.
 * @param {NonNullable<import("../launch").Selection["runner"]>} runner
 * @param {string} file
 * @param {CurrentCollector} collector
 * @returns {Promise<() => void>} forgets the mocks of a run
 */
async function installStandIn({ name, compiler, globals }, file, collector) {
  const { module, mocker, api, reset } = await (name === "Vitest" ? vitest : jest)(file, collector);
  const exports = { ...api, test: ignored, it: ignored };
  Source.of(module).substitute(exports);
  useToolchain({ ...connectToCompiler(compiler, [module]), hoist: hoistMocks });
  Object.defineProperty(globalThis, "$mocker", { value: mocker });
  for (const [key, value] of globals ? Object.entries(exports) : []) Object.defineProperty(globalThis, key, { value, writable: true, configurable: true });
  return reset;
}

module.exports = { installStandIn };
