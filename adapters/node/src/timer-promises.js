// node:timers/promises and AbortSignal.timeout, on top of the simulated timers.
"use strict";
const timersPromises = require("node:timers/promises");
const { promisify } = require("node:util");

/** @typedef {{signal?: AbortSignal, ref?: boolean}} Options */

/** @param {AbortSignal} signal */
const abortError = ({ reason }) => Object.assign(new Error("The operation was aborted", { cause: reason }), { name: "AbortError", code: "ABORT_ERR" });

/**
 * @param {(end: () => void) => any} start
 * @param {(timer: any) => void} clear
 * @param {unknown} value
 * @param {Options} options
 */
function wait(start, clear, value, { signal, ref = true } = {}) {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) throw abortError(signal);
    const onAbort = () => {
      clear(timer);
      reject(signal && abortError(signal));
    };
    const timer = start(() => {
      signal?.removeEventListener("abort", onAbort);
      resolve(value);
    });
    if (!ref) timer.unref();
    signal?.addEventListener("abort", onAbort, { once: true });
  });
}

function installTimerPromises() {
  // As in Node.js, these do not follow a library that replaces the globals.
  const { setTimeout, setInterval, setImmediate, clearTimeout, clearImmediate } = globalThis;
  /** @type {(delay?: number, value?: unknown, options?: Options) => Promise<any>} */
  const timeout = (delay, value, options) => wait((end) => setTimeout(end, delay), clearTimeout, value, options);
  /** @type {(value?: unknown, options?: Options) => Promise<any>} */
  const immediate = (value, options) => wait(setImmediate, clearImmediate, value, options);
  /** @type {(delay?: number, value?: unknown, options?: Options) => AsyncGenerator<unknown>} */
  async function* interval(delay, value, { signal, ref = true } = {}) {
    let due = 0;
    let wake = () => {};
    const timer = setInterval(() => (due++, wake()), delay);
    if (!ref) timer.unref();
    try {
      for (; ; due--) {
        if (due === 0) await wait((end) => (wake = end), () => {}, undefined, { signal });
        else if (signal?.aborted) throw abortError(signal);
        yield value;
      }
    } finally {
      clearTimeout(timer);
    }
  }

  Object.assign(timersPromises, { setTimeout: timeout, setImmediate: immediate, setInterval: interval });
  Object.defineProperty(setTimeout, promisify.custom, { value: timeout });
  Object.defineProperty(setImmediate, promisify.custom, { value: immediate });
  timersPromises.scheduler.yield = () => immediate();
  timersPromises.scheduler.wait = (delay, options) => timeout(delay, undefined, options);
  AbortSignal.timeout = (delay) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError")), delay).unref();
    return controller.signal;
  };
}

module.exports = { installTimerPromises };
