// Finds which tests each hook of node:test runs for. Its classes Test, Suite and TestHook are reached through their async resources.
"use strict";
const { AsyncResource, createHook } = require("node:async_hooks");
const { setImmediate, setTimeout } = require("node:timers");
const { untilDone } = require("../hooks/call");
const { warnOfCheck } = require("../hooks/teardown");
const { serve } = require("../isolation/background");
const { audienceOf, patienceMs, runHook } = require("../isolation/hooks");
const { beginTest, endFile, endTest } = require("../isolation/restoration");
const { warn } = require("../isolation/warnings");

/** @typedef {any} Test a test, a suite, a hook, or the root */

/** @type {Test[]} */
const created = [];
/** @type {Set<Test>} */
const applicationTests = new Set();
/** @type {WeakSet<Test>} those whose hooks stay real, even if an ordinary test skips itself later */
const servingOrdinary = new WeakSet();
/** @type {WeakMap<object, Test>} by the context that its hooks get */
const owners = new WeakMap();
/** @type {WeakMap<Test, {all: Promise<unknown>[], alone?: Promise<unknown>}>} what a concurrent suite has started */
const turns = new WeakMap();
const patched = new WeakSet();
const loadedAt = process.hrtime.bigint();
let isDeclaring = false;
/** @type {(value?: unknown) => void} */
let onDeclared = () => {};
const firstDeclared = new Promise((resolve) => (onDeclared = resolve));

/** @type {(test: Test) => Test[]} */
const lineageOf = (test) => (test ? [test, ...lineageOf(test.parent)] : []);
/** @param {Test} test */
const isTest = (test) => test.constructor.name === "Test" && Boolean(test.parent);
/** @param {Test} owner */
const hasApplicationTest = (owner) => [...applicationTests].some((test) => isTest(test) && lineageOf(test).includes(owner));

/** @param {Test} test */
function isLeftOut(test) {
  if (test.parent) test.applyFilters();
  return Boolean(test.parent && (test.skipped || test.filtered));
}

/** @type {(owner: Test) => import("../isolation/hooks").Audience} */
function audienceIn(owner) {
  if (isTest(owner)) return audienceOf(applicationTests.has(owner), false);
  const ordinary = created.filter((test) => isTest(test) && !applicationTests.has(test)).map(lineageOf);
  if (ordinary.some((lineage) => lineage.includes(owner) && !lineage.some(isLeftOut))) servingOrdinary.add(owner);
  // Node.js also runs the hooks of a suite whose tests are all skipped.
  const isNeedless = !servingOrdinary.has(owner) && (!owner.parent || audienceIn(lineageOf(owner).at(-1)) === "application");
  return audienceOf(hasApplicationTest(owner) || isNeedless, servingOrdinary.has(owner));
}

/** A `before` at the top of a file starts at once, when nobody knows yet which tests follow. */
async function awaitDeclarations() {
  /** @type {NodeJS.Timeout | undefined} in case they wait for the hook */
  let timer;
  const late = new Promise((resolve) => (timer = setTimeout(resolve, patienceMs)));
  await Promise.race([firstDeclared, late]);
  await new Promise((resolve) => setImmediate(resolve));
  for (const { buildSuite } of created) if (buildSuite) await Promise.race([buildSuite, late]);
  timer?.close();
}

/** @param {any} prototype of Test */
function patchHooks(prototype) {
  const { runInAsyncScope } = prototype;
  prototype.runInAsyncScope = function (/** @type {Function} */ hook, /** @type {object} */ context, /** @type {any[]} */ ...args) {
    const owner = this.constructor.name === "TestHook" && owners.get(context);
    if (!owner || (isTest(owner) && audienceIn(owner) === "ordinary")) return runInAsyncScope.call(this, hook, context, ...args);
    const [first, done] = args;
    const ended = runInAsyncScope.call(this, async () => {
      if (this.hookType === "before") await awaitDeclarations();
      const audience = audienceIn(owner);
      if (audience !== "ordinary" && this.hookType?.startsWith("after")) warnOfCheck(hook, `${this.hookType}()`, warn);
      const run = () => runHook(audience, () => (done ? untilDone((callback) => hook.call(context, first, callback)) : hook.apply(context, args)));
      await (audience === "application" ? run() : serve(run));
    });
    return done ? void ended.then(done, done) : ended;
  };
}

/** @param {any} prototype of Test */
function patchRun(prototype) {
  const { run, postRun } = prototype;
  prototype.postRun = function (/** @type {unknown[]} */ ...args) {
    if (isTest(this) && applicationTests.has(this)) endTest();
    return postRun.apply(this, args);
  };
  prototype.run = function (/** @type {unknown[]} */ ...args) {
    if (isTest(this) && applicationTests.has(this)) beginTest();
    const isOrdinary = isTest(this) && !applicationTests.has(this) && !isLeftOut(this);
    return isOrdinary ? serve(() => run.apply(this, args)) : run.apply(this, args);
  };
}

/**
 * In a concurrent suite, what has an application test runs alone.
 * @param {any} prototype of Test
 */
function patchStart(prototype) {
  const { start } = prototype;
  prototype.start = function () {
    const { parent } = this;
    if (parent?.constructor.name !== "Suite" || parent.concurrency === 1 || !hasApplicationTest(parent)) return start.call(this);
    const turn = turns.get(parent) ?? { all: [] };
    turns.set(parent, turn);
    const isAlone = hasApplicationTest(this);
    const ended = Promise.allSettled(isAlone ? turn.all : [turn.alone]).then(() => start.call(this));
    turn.all.push(ended);
    if (isAlone) turn.alone = ended;
    return ended;
  };
}

/** @type {(prototype: any) => void} of Test or of a class that extends it */
function patch(prototype) {
  if (patched.has(prototype)) return;
  patched.add(prototype);
  const { getRunArgs } = prototype;
  prototype.getRunArgs = function () {
    const args = getRunArgs.call(this);
    if (this.constructor.name !== "TestHook") owners.set(args.ctx, this);
    if (isTest(this) && !this.skipped && !applicationTests.has(this)) for (const owner of lineageOf(this)) servingOrdinary.add(owner);
    return args;
  };
  if (Object.getPrototypeOf(prototype) !== AsyncResource.prototype) return patch(Object.getPrototypeOf(prototype));
  patchHooks(prototype);
  patchRun(prototype);
  patchStart(prototype);
}

function guardHooks() {
  process.on("exit", endFile);
  createHook({
    init(id, type, trigger, /** @type {Test} */ resource) {
      if (type !== "Test" || !resource.getRunArgs) return;
      patch(Object.getPrototypeOf(resource));
      created.push(resource);
      if (isDeclaring) applicationTests.add(resource);
      queueMicrotask(() => resource.parent && onDeclared());
    },
  }).enable();
}

/** @type {<T>(declare: () => T) => T} */
function noteApplicationTest(declare) {
  isDeclaring = true;
  try {
    return declare();
  } finally {
    isDeclaring = false;
    /** @type {Test[]} */
    const hooks = lineageOf(created.findLast(isTest)).at(-1)?.hooks.before ?? [];
    if (hooks.some((hook) => hook.startTime && hook.startTime < loadedAt)) {
      warn("a before() has started before lockstep-adapter/test was imported, and can reach real servers. Import its file after the adapter");
    }
  }
}

module.exports = { guardHooks, noteApplicationTest };
