"use strict";
const { isGeneratorFunction } = require("node:util/types");

/** @type {(hook: (done: (error?: unknown) => void) => unknown) => Promise<void>} */
const untilDone = (hook) => new Promise((resolve, reject) => void hook((error) => (error ? reject(error) : resolve())));

/**
 * Jest takes a function with a callback, a generator of promises, or any other.
 * @type {(hook: Function, self: unknown) => Promise<unknown>}
 */
async function callAsJest(hook, self) {
  if (hook.length > 0) return untilDone((done) => hook.call(self, done));
  const result = hook.call(self);
  if (!isGeneratorFunction(hook)) return result;
  let step = result.next();
  while (!step.done) {
    const awaited = Array.isArray(step.value) ? Promise.all(step.value) : Promise.resolve(step.value);
    step = await awaited.then((value) => result.next(value), (error) => result.throw(error));
  }
  return step.value;
}

module.exports = { callAsJest, untilDone };
