// Finds which tests each hook of Vitest runs for. A fixture runs within the hook that asks for it.
"use strict";
const { AsyncResource } = require("node:async_hooks");
const { warnOfCheck } = require("../hooks/teardown");
const { wake } = require("../isolation/background");
const { audienceOf, runHook, runIsolated } = require("../isolation/hooks");
const { beginTest, endFile, endTest } = require("../isolation/restoration");
const { warn } = require("../isolation/warnings");
const { HookContext, asRunner } = require("../test-context");
const { replayTest } = require("./framework");

/** @typedef {{name: string, mode: string, concurrent?: boolean, tasks?: Task[], result?: {state: string}}} Task a test, a suite or a file */
/** @typedef {import("../isolation/hooks").Audience} Audience */

/** @type {WeakSet<Task>} */
const applicationTests = new WeakSet();

/** @type {(task: Task) => Task[]} */
const testsOf = (task) => task.tasks?.flatMap(testsOf) ?? [task];

/** @type {(task: Task) => boolean} */
function runsOrdinaryTest(task) {
  if (task.mode === "skip" || task.mode === "todo") return false;
  return task.tasks?.some(runsOrdinaryTest) ?? (!applicationTests.has(task) && task.name !== replayTest);
}

/**
 * Vitest keeps hooks and test functions in WeakMaps. Its accessors differ between versions, and some cannot be loaded synchronously.
 * @param {"get" | "set"} method
 * @param {() => void} action
 */
function weakMapUses(method, action) {
  /** @type {{map: WeakMap<any, any>, key: any}[]} */
  const uses = [];
  const original = WeakMap.prototype[method];
  WeakMap.prototype[method] = function (/** @type {unknown[]} */ ...args) {
    uses.push({ map: this, key: args[0] });
    return Reflect.apply(original, this, args);
  };
  try {
    action();
  } finally {
    Object.assign(WeakMap.prototype, { [method]: original });
  }
  return uses;
}

/** @returns {never} */
function refuseVersion() {
  throw new Error("the hooks of this version of Vitest cannot be kept from real servers: use version 3 to 5, or node --test");
}

/** @type {(owner: object, name: string, listener: (value: any) => void) => void} */
function onAssigned(owner, name, listener) {
  let value = Reflect.get(owner, name);
  const set = (/** @type {unknown} */ given) => listener((value = given));
  Object.defineProperty(owner, name, { configurable: true, enumerable: true, get: () => value, set });
}

/** @type {(result: object, listener: () => void) => void} a task gets its duration after its last hook */
const onEnded = (result, listener) => onAssigned(result, "duration", listener);

/** @type {(audience: Audience, hook: () => unknown) => Promise<unknown>} */
async function runWithCleanup(audience, hook) {
  const cleanup = await runHook(audience, hook);
  if (typeof cleanup === "function") warnOfCheck(cleanup, "the function that a hook returns", warn);
  return typeof cleanup === "function" ? () => runHook(audience, () => cleanup()) : cleanup;
}

/**
 * Isolates the two halves of an aroundEach or aroundAll.
 * @type {(hook: (run: () => Promise<void>) => unknown, run: () => Promise<void>) => Promise<void>}
 */
async function runAround(hook, run) {
  const context = new HookContext(true);
  /** @type {unknown} */
  let ended;
  /** @type {{run: typeof run, resume: () => void} | undefined} */
  let middle;
  const firstHalf = () =>
    new Promise((resolve, reject) => {
      ended = hook(() => new Promise((resume) => resolve((middle = { run: AsyncResource.bind(() => asRunner(run)), resume }))));
      Promise.resolve(ended).then(resolve, reject);
    });
  await runIsolated(firstHalf, context);
  if (!middle) return run();
  await middle.run();
  await runIsolated(() => {
    middle?.resume();
    return ended;
  }, context);
}

/** @type {(hook: Function, kind: string, ofSuite: Audience) => Function} */
function guarded(hook, kind, ofSuite) {
  const isAround = kind.startsWith("around");
  const wrapper = (/** @type {any[]} */ ...args) => {
    const test = kind.endsWith("Each") && args[isAround ? 1 : 0].task;
    const audience = test ? audienceOf(applicationTests.has(test) || test.name === replayTest, false) : ofSuite;
    if (audience === "ordinary") return hook(...args);
    if (!isAround) return runWithCleanup(audience, () => hook(...args));
    const [run, ...rest] = args;
    if (audience === "both") return runHook(audience, () => hook(() => asRunner(run), ...rest));
    return runAround((inner) => hook(inner, ...rest), run);
  };
  return Object.assign(wrapper, hook); // with its timeouts
}

/** @param {Task} task without application tests. It gets a result before its first hook */
function wakeFor(task) {
  const onResult = () => void (task.result?.state === "run" && runsOrdinaryTest(task) && wake());
  if (task.result?.state === "run") onResult();
  else onAssigned(task, "result", onResult);
}

/** @type {(task: Task, hooks: WeakMap<Task, Record<string, Function[]>>) => void} */
function guardTask(task, hooks) {
  if (!testsOf(task).some((test) => applicationTests.has(test) || test.name === replayTest)) return wakeFor(task);
  task.concurrent = false;
  if (task.tasks) {
    const audience = audienceOf(true, runsOrdinaryTest(task));
    for (const [kind, list] of Object.entries(hooks.get(task) ?? {})) list.forEach((hook, index) => (list[index] = guarded(hook, kind, audience)));
    for (const child of task.tasks) guardTask(child, hooks);
    return;
  }
  onAssigned(task, "result", (result) => {
    if (result?.state !== "run") return endTest(); // A hook has skipped it.
    beginTest();
    onEnded(result, endTest);
  });
  for (const name of ["onFinished", "onFailed"]) {
    onAssigned(task, name, (list) => {
      if (list) list.push = (/** @type {Function} */ hook) => Array.prototype.push.call(list, (/** @type {unknown} */ context) => runIsolated(() => hook(context)));
    });
  }
}

/** @type {(api: any, file: Task) => void} */
function guardHooks(api, file) {
  const use = weakMapUses("get", () => api.beforeAll(() => {})).find(({ map, key }) => Array.isArray(map.get(key)?.beforeAll));
  if (!use || !file?.tasks) refuseVersion();
  // The file gets a result when its tests have been collected and filtered, before its first hook.
  onAssigned(file, "result", (result) => {
    if (result?.state !== "run") return;
    onEnded(result, endFile);
    guardTask(file, use.map);
  });
}

/** @param {() => void} declare an application test */
function noteApplicationTest(declare) {
  applicationTests.add(weakMapUses("set", declare).find(({ key }) => key.type === "test")?.key ?? refuseVersion());
}

module.exports = { guardHooks, noteApplicationTest };
