// Finds which tests each hook of Jest runs for, in the state of jest-circus.
"use strict";
const { callAsJest } = require("../hooks/call");
const { wake } = require("../isolation/background");
const { audienceOf, patienceMs, runHook } = require("../isolation/hooks");
const { beginTest, endFile, endTest } = require("../isolation/restoration");
const { warn } = require("../isolation/warnings");
const { longestTimeout, replayTest } = require("./framework");

/** @typedef {{type: string, fn: Function, timeout?: number, asyncError: Error}} Hook */
/** @typedef {{name: string, fn?: Function, mode?: string, concurrent?: boolean, parent?: Entry, children?: Entry[], hooks?: Hook[]}} Entry a test or a block */

const stateKey = Object.getOwnPropertySymbols(globalThis).find(({ description }) => description === "JEST_STATE_SYMBOL");
/** @type {any} */
const state = stateKey && Reflect.get(globalThis, stateKey);
/** @type {WeakSet<Entry>} */
const applicationTests = new WeakSet();

/** @type {(entry: Entry) => Entry[]} */
const entriesOf = (entry) => [entry, ...(entry.children?.flatMap(entriesOf) ?? [])];
/** @type {(entry: Entry) => string[]} */
const namesOf = ({ name, parent }) => (parent ? [...namesOf(parent), name] : []);
/** @param {Entry | null} test */
const isOfLockstep = (test) => Boolean(test && (applicationTests.has(test) || test.name === replayTest));

/** @type {(entry: Entry) => boolean} */
function runsOrdinaryTest(entry) {
  if (entry.mode === "skip" || entry.mode === "todo") return false;
  if (entry.children) return entry.children.some(runsOrdinaryTest);
  if (isOfLockstep(entry) || (state.hasFocusedTests && entry.mode !== "only")) return false;
  return state.testNamePattern?.test(namesOf(entry).join(" ")) ?? true;
}

/** @type {(hook: Hook, block: Entry) => void} */
function guard(hook, block) {
  const { fn, timeout, type } = hook;
  const audience = () => (type.endsWith("All") ? audienceOf(true, runsOrdinaryTest(block)) : audienceOf(isOfLockstep(state.currentlyRunningTest), false));
  /** @this {unknown} */
  function guarded() {
    return runHook(audience(), () => callAsJest(fn, this));
  }
  Object.defineProperties(hook, {
    fn: { get: () => (audience() === "ordinary" ? fn : guarded) },
    timeout: { get: () => (audience() === "application" ? Math.min((timeout || state.testTimeout) + 2 * patienceMs, longestTimeout) : timeout) },
  });
}

/** @type {(owner: {fn?: Function}, isDue?: () => boolean) => void} */
function wakeFor(owner, isDue = () => true) {
  owner.fn &&= new Proxy(owner.fn, {
    apply(fn, self, args) {
      if (isDue()) wake();
      return Reflect.apply(fn, self, args);
    },
  });
}

/** @param {Hook} hook */
function isUsers({ asyncError }) {
  const caller = String(asyncError.stack).split("\n")[1] ?? "";
  return !caller.includes(__dirname) && !/\bjestAdapter \(/.test(caller);
}

/** @param {Hook[]} hooks of the file, with ours as the first. Jest reads them anew for each test */
function surroundHooks(hooks) {
  const [own] = hooks;
  hooks.unshift({ ...own, type: "beforeEach", fn: () => void (isOfLockstep(state.currentlyRunningTest) && beginTest()) });
  hooks.push({ ...own, type: "afterEach", fn: endTest });
}

/** @param {any} api Jest lists the file's afterAll hooks before it runs any hook, so ours must stay the last while others are declared */
function endAfterAll(api) {
  api.afterAll(endFile);
  const last = state.currentDescribeBlock.hooks.pop();
  const { hooks } = state.rootDescribeBlock;
  hooks.push(last);
  hooks.push = (/** @type {Hook} */ hook) => hooks.splice(hook.type === "afterAll" ? hooks.indexOf(last) : hooks.length, 0, hook);
}

/** @type {(api: any, version: () => string) => void} */
function guardHooks(api, version) {
  if (!state) return warn("hooks reach real servers, since Jest does not use its default testRunner");
  api.beforeAll(() => {
    const entries = entriesOf(state.rootDescribeBlock);
    for (const entry of entries.filter(runsOrdinaryTest)) {
      wakeFor(entry);
      for (const hook of entry.hooks?.filter(isUsers) ?? []) wakeFor(hook, () => !isOfLockstep(state.currentlyRunningTest));
    }
    const blocks = entries.filter((entry) => entry.hooks?.some(isUsers) && entriesOf(entry).some(isOfLockstep));
    for (const block of blocks) for (const hook of block.hooks?.filter(isUsers) ?? []) guard(hook, block);
    // Earlier versions may run a concurrent test beside any other of the file.
    for (const test of blocks.length > 0 ? entries : []) test.concurrent &&= version().localeCompare("30.5", "en", { numeric: true }) >= 0;
    surroundHooks(state.rootDescribeBlock.hooks);
  });
  state.rootDescribeBlock.hooks.unshift(state.currentDescribeBlock.hooks.pop()); // before those of the setup files
  endAfterAll(api);
}

/** @param {() => void} declare an application test */
function noteApplicationTest(declare) {
  declare();
  if (state) applicationTests.add(state.currentDescribeBlock.children.at(-1));
}

module.exports = { guardHooks, noteApplicationTest };
