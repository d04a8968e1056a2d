// Stands in for Vitest or Jest in a simulated process. Matchers and mock functions are the runner's own.
"use strict";
const { refuse, wording } = require("../../errors");
const { Source, useToolchain } = require("../../sources");
const { connectToCompiler } = require("./compiler-client");
const { watched } = require("./expect");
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
 * A hook that only tidies up is harmless. Any other would prepare or check the wrong process.
 * @param {CurrentCollector} collector
 */
function hooks(collector) {
  /** @param {string} name */
  const hook = (name) => (/** @type {Function} */ action) => {
    const isAfter = name.startsWith("after");
    if (isAfter && !/\b(expect|assert)/.test(String(action))) return;
    collector().onHook(
      `${wording.place()}${name}() does not run in the simulated processes: move its code into ` +
        `${isAfter ? "sim.atEnd()" : "sim.setup() or the test's body"}, or the hook into a describe() without application tests`,
    );
  };
  return Object.fromEntries(["before", "after", "around"].flatMap((when) => [`${when}All`, `${when}Each`]).map((name) => [name, hook(name)]));
}

/** @type {(name: string, mocker: any, others: object) => object} `vi` or `jest` */
function utilities(name, mocker, others) {
  /** @type {Record<string | symbol, unknown>} */
  const known = { mocked: (/** @type {unknown} */ value) => value, ...others };
  for (const method of ["fn", "spyOn", "isMockFunction"]) known[method] = mocker[method].bind(mocker);
  /** @param {string} method */
  const refusal = (method) => () => {
    let advice = "leave it out of files with application tests";
    if (/^(do|unstable_|set)?mock/i.test(method)) advice = "keep the real module, and use sim.http(), sim.postgresUrl or sim.recorder() for its effects";
    if (/Time|^wait/.test(method)) advice = "time is simulated already, so use setTimeout";
    refuse(`${name}.${method}() is not simulated: ${advice}`);
  };
  return new Proxy(known, { get: (_, key) => known[key] ?? (typeof key === "string" ? refusal(key) : undefined) });
}

/** @param {string} file @param {CurrentCollector} collector */
async function vitest(file, collector) {
  // Before version 4, Vitest reads its worker's state when it loads.
  Object.defineProperty(globalThis, "__vitest_worker__", { value: { filepath: file, config: {}, environment: { name: "node" } } });
  const { assert, chai, expect, expectTypeOf, assertType, vi: mocker } = await importPackage(file, "vitest");
  const describe = describer((declare) => collector().defer(declare));
  const vi = utilities("vi", mocker, {
    setConfig() {},
    hoisted: (/** @type {Function} */ create) => create(),
    stubEnv: (/** @type {string} */ name, /** @type {string} */ value) => (value === undefined ? delete process.env[name] : (process.env[name] = value)),
  });
  const api = { assert: watched(assert, file), assertType, chai, describe, expect: watched(expect, file), expectTypeOf, suite: describe, vi, vitest: vi };
  return { module: "vitest", mocker, api };
}

/** @param {string} file @param {CurrentCollector} collector */
function jest(file, collector) {
  const { expect } = requirePackage(file, "jest", "@jest/core", "jest-snapshot", "expect");
  const mocker = new (requirePackage(file, "jest", "@jest/core", "jest-runtime", "jest-mock").ModuleMocker)(globalThis);
  const describe = describer((declare) => collector().enter(declare));
  const aliases = { fdescribe: describe, xdescribe: describe, fit: ignored, xit: ignored, xtest: ignored };
  const api = { describe, expect: watched(expect, file), jest: utilities("jest", mocker, { setTimeout() {}, retryTimes() {} }), ...aliases };
  return { module: "@jest/globals", mocker, api };
}

/**
 * To be called before the simulation takes over the process.
 * @param {NonNullable<import("../launch").Selection["runner"]>} runner
 * @param {string} file
 * @param {CurrentCollector} collector
 * @returns {Promise<() => void>} forgets the mocks of a run
 */
async function installStandIn({ name, compiler, globals }, file, collector) {
  const { module, mocker, api } = await (name === "Vitest" ? vitest : jest)(file, collector);
  const exports = { ...api, ...hooks(collector), test: ignored, it: ignored };
  Source.of(module).substitute(exports);
  useToolchain(connectToCompiler(compiler, [module]));
  for (const [key, value] of globals ? Object.entries(exports) : []) Object.defineProperty(globalThis, key, { value, writable: true, configurable: true });
  return () => mocker.restoreAllMocks();
}

module.exports = { installStandIn };
