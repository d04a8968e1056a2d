// Tells, in the test runner, which test or suite the running code belongs to.
"use strict";
const { AsyncResource, createHook, executionAsyncResource } = require("node:async_hooks");

/** @typedef {{name?: string, parent?: Context, isTodo?: boolean, expectFailure?: unknown}} Context */

/** @type {WeakMap<object, Context | undefined>} */
const contexts = new WeakMap();
const current = () => contexts.get(executionAsyncResource());

/** The context of an application test's body. */
class BodyContext extends AsyncResource {
  /** @param {(text: string) => never} refuse */
  constructor(refuse) {
    super("ApplicationTest");
    this.refuse = refuse;
  }
}

/** The context of a hook that runs for an application test. */
class HookContext extends AsyncResource {
  /** Whether the runner has gone on without it. */
  isAbandoned = false;

  /** @param {boolean} isIsolated false if it runs for an ordinary test too */
  constructor(isIsolated) {
    super("ApplicationHook");
    this.isIsolated = isIsolated;
  }
}

const contextTypes = new Set(["Test", "ApplicationTest", "ApplicationHook", "Runner"]);

/** In Vitest and Jest, the context of what the test file and its imports have started. */
const imports = {};

/**
 * The tests, suites and hooks of node:test are async resources of the type Test. Other runners give theirs no context.
 * @param {() => boolean} [isImporting]
 */
function trackContexts(isImporting) {
  return createHook({
    init(id, type, trigger, resource) {
      contexts.set(resource, contextTypes.has(type) ? resource : (current() ?? (isImporting?.() ? imports : undefined)));
    },
  }).enable();
}

const stemsFromImports = () => current() === imports;

/**
 * Runs the adapter's or the runner's own work, which has real sockets and timers as an ordinary test does.
 * @type {<T>(action: () => T) => T}
 */
const asRunner = (action) => new AsyncResource("Runner").runInAsyncScope(action);

function currentBody() {
  const context = current();
  return context instanceof BodyContext ? context : undefined;
}

function currentHook() {
  const context = current();
  return context instanceof HookContext ? context : undefined;
}

const isInOrdinaryTest = () => Boolean(current()) && !currentBody() && current()?.constructor.name !== "Suite";

/** The names of the enclosing suites, the outermost first. */
function currentSuites() {
  const names = [];
  for (let suite = current(); suite?.parent; suite = suite.parent) names.unshift(String(suite.name));
  return names;
}

/** @type {(context?: Context) => boolean} */
const mayFail = (context = current()) => Boolean(context?.isTodo || context?.expectFailure || (context?.parent && mayFail(context.parent)));

module.exports = { BodyContext, HookContext, asRunner, currentBody, currentHook, currentSuites, isInOrdinaryTest, mayFail, stemsFromImports, trackContexts };
