// Tells, in the test runner, which test or suite of node:test the running code belongs to.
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

/** Tests, suites and hooks are async resources of the type Test. */
function trackContexts() {
  createHook({
    init: (id, type, trigger, resource) => void contexts.set(resource, type === "Test" || type === "ApplicationTest" ? resource : current()),
  }).enable();
}

function currentBody() {
  const context = current();
  return context instanceof BodyContext ? context : undefined;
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

module.exports = { BodyContext, currentBody, currentSuites, isInOrdinaryTest, mayFail, trackContexts };
