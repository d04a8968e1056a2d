// In the test runner, the timers of the background fire while it is awake. Those that an application test leaves behind never do.
"use strict";
const { EventEmitter, on } = require("node:events");
const timers = require("node:timers");
const timersPromises = require("node:timers/promises");
const { promisify } = require("node:util");
const { currentHook } = require("../test-context");
const { isAwake, isBackground, isCalledByTest, isLoading, isOrdinary, loosen, soonWhenAwake } = require("./background");

/** @typedef {(callback: Function) => NodeJS.Timeout} Start */

const { setImmediate } = timers;
const isReal = () => isOrdinary() && !currentHook()?.isAbandoned;
/** Tells the next round of a loop in the test file from a top-level await. */
let hasJustFired = false;

/** @type {(start: Start, callback: Function) => NodeJS.Timeout} */
function startTimeout(start, callback) {
  const isOfBackground = isBackground();
  if (!currentHook() && !(isOfBackground && hasJustFired) && !isLoading() && isCalledByTest()) return start(callback);
  if (!isOfBackground) return start(callback).close();
  const timer = start((/** @type {unknown[]} */ ...args) => {
    if (isLoading()) return callback.apply(timer, args); // A top-level await may need it.
    if (!isAwake()) return soonWhenAwake(() => Reflect.get(timer, "_onTimeout")?.(...args)); // null once it is cleared
    hasJustFired = true;
    setImmediate(() => (hasJustFired = false));
    return callback.apply(timer, args);
  });
  return loosen(timer, isLoading);
}

/** @type {(start: Start, callback: Function) => NodeJS.Timeout} */
function startInterval(start, callback) {
  const timer = start((/** @type {unknown[]} */ ...args) => isAwake() && callback.apply(timer, args));
  return isBackground() ? loosen(timer) : timer.close();
}

/**
 * @param {Function} start setTimeout or setInterval
 * @param {number} [delay]
 * @param {unknown} [value]
 * @param {import("node:timers").TimerOptions} [options]
 */
async function* ticksOf(start, delay, value, { signal, ref = true } = {}) {
  const emitter = new EventEmitter();
  const ticks = on(emitter, "tick", { signal });
  const timer = start(() => emitter.emit("tick", value), delay);
  if (!ref) timer.unref();
  try {
    for await (const [tick] of ticks) yield tick;
  } finally {
    timer.close();
  }
}

/** @param {any[]} args */
async function sleep(...args) {
  for await (const value of ticksOf(timers.setTimeout, ...args)) return value;
}

function guardTimers() {
  const { setTimeout: realSleep, setInterval: realTicks } = timersPromises;
  Object.assign(timersPromises, {
    setTimeout: (/** @type {any[]} */ ...args) => (isReal() ? realSleep(...args) : sleep(...args)),
    setInterval: (/** @type {any[]} */ ...args) => (isReal() ? realTicks(...args) : ticksOf(timers.setInterval, ...args)),
  });
  for (const owner of /** @type {any[]} */ ([globalThis, timers])) {
    for (const [name, startGuarded] of Object.entries({ setTimeout: startTimeout, setInterval: startInterval })) {
      const original = owner[name];
      owner[name] = (/** @type {Function} */ callback, /** @type {unknown[]} */ ...rest) =>
        isReal() || typeof callback !== "function" ? original(callback, ...rest) : startGuarded((given) => original(given, ...rest), callback);
    }
    Object.defineProperty(owner.setTimeout, promisify.custom, { value: timersPromises.setTimeout });
  }
}

module.exports = { guardTimers };
