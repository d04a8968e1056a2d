// Turns a library's using(callback) into an acquire and a release: the callback lasts from one to the other.
"use strict";
const { fail } = require("./errors");

/** @typedef {{handle: unknown, signal: AbortSignal | undefined, leave(): Promise<unknown>}} Scope */

/**
 * By its shape, since some libraries bring their own class.
 * @param {any} value
 * @returns {value is AbortSignal}
 */
const isSignal = (value) => typeof value?.aborted === "boolean" && typeof value.addEventListener === "function";

/**
 * @param {(work: import("./api").Work<unknown>) => unknown} using
 * @param {(error?: unknown) => void} lost called if the signal aborts, or `using` ends before its callback
 * @returns {Promise<Scope | undefined>} undefined if the lock is refused
 */
function enter(using, lost) {
  return new Promise((resolve, reject) => {
    let hasEntered = false;
    let isRefused = false;
    /** @type {import("./api").Work<unknown>} */
    const work = (...args) => {
      if (isRefused) fail("using ended before it called its callback: await the library's promise");
      const signal = args.find(isSignal);
      if (signal?.aborted) return Promise.resolve();
      hasEntered = true;
      signal?.addEventListener("abort", () => lost());
      const handle = args.find((arg) => arg !== signal);
      return new Promise((end) => resolve({ handle, signal, leave: () => (end(), ended) }));
    };
    const ended = Promise.resolve(using(work) ?? fail("using must return the library's promise"));
    ended.then(
      () => {
        isRefused = !hasEntered;
        if (hasEntered) lost();
        else resolve(undefined);
      },
      (error) => (hasEntered ? lost(error) : reject(error)),
    );
  });
}

module.exports = { enter };
