// Stands in for node:test and lockstep-adapter/test in a simulated process, where only the selected test runs.
"use strict";
const nodeTest = require("node:test");
const { refuse } = require("../errors");
const { keepForProcess } = require("../globals");
const { Source } = require("../sources");
const { untilDone } = require("./hooks/call");

/** @param {(...args: any[]) => void} declare */
function withVariants(declare) {
  const variant = async (/** @type {unknown[]} */ ...args) => declare(...args);
  return Object.assign(variant, { expectFailure: variant, only: variant, skip: variant, todo: variant });
}

/** @param {() => import("./collector").Collector} collector of the running process */
function installDeclarations(collector) {
  const test = withVariants((name, ...rest) => collector().onTest(name, rest.findLast((arg) => typeof arg === "function")));
  /** @param {any[]} args */
  const enter = (...args) => {
    const declare = args.at(-1);
    if (typeof declare !== "function" || args.some((options) => options?.skip)) return;
    const name = (typeof args[0] === "string" && args[0]) || declare.name || "<anonymous>";
    collector().onNodeSuite(name, declare);
  };
  const ignore = withVariants(() => {});
  const describe = Object.assign(withVariants(enter), { skip: ignore });
  for (const name of ["test", "it", "after", "afterEach"]) Object.assign(ignore, { [name]: ignore });
  const { mock, snapshot, assert } = nodeTest;
  /** @param {"beforeAll" | "beforeEach"} kind */
  const hook = (kind) => (/** @type {Function} */ action) =>
    collector().onHook(kind, (name) => {
      const context = { name, mock, signal: new AbortController().signal, after() {}, diagnostic() {} };
      return action.length > 1 ? untilDone((done) => action(context, done)) : action(context);
    });
  Object.assign(ignore, { before: hook("beforeAll"), beforeEach: hook("beforeEach") });
  mock.method = new Proxy(mock.method, { apply: (method, _, [owner, key, ...rest]) => Reflect.apply(method, mock, [keepForProcess(owner, key), key, ...rest]) });
  Object.defineProperty(mock, "timers", { get: () => refuse("mock.timers is not allowed: time is simulated already") });
  Object.defineProperty(mock, "module", { value: () => refuse("mock.module is not simulated: pass the application its recorder") });
  Source.of("node:test").substitute(Object.assign(ignore, { describe, suite: describe, mock, snapshot, assert }));
  Source.of(require.resolve("./runner")).substitute({ test });
}

module.exports = { installDeclarations };
