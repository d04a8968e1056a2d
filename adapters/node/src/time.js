// Replaces the clocks and timers of Node.js by those of the running process. nextTick stays real.
"use strict";
const os = require("node:os");
const timersPromises = require("node:timers/promises");
const { promisify } = require("node:util");
const { dependency } = require("./dependencies");
const { Immediate } = require("./immediates");
const { loader, running } = require("./process");

/** @typedef {(...args: unknown[]) => void} Callback */

/** @type {typeof import("@sinonjs/fake-timers")} */
const { install } = dependency("@sinonjs/fake-timers");
const real = { setImmediate, clearImmediate };

const immediates = {
  /** @type {(callback: Callback, ...args: unknown[]) => unknown} */
  setImmediate(callback, ...args) {
    if (running.process === loader) return real.setImmediate(callback, ...args);
    if (typeof callback !== "function") throw new TypeError("The callback of an immediate must be a function");
    return running.process.immediates.add(() => callback(...args));
  },
  /** @param {Immediate | NodeJS.Immediate} immediate */
  clearImmediate(immediate) {
    if (immediate instanceof Immediate) immediate.callback = undefined;
    else real.clearImmediate(immediate);
  },
};

function installTimersAndDate() {
  // The installed globals, node:timers and node:timers/promises all forward to this clock's members.
  const clock = install({
    toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "setImmediate", "clearImmediate", "Date"],
  });
  /** @param {boolean} repeats */
  const add = (repeats) => (/** @type {Callback} */ callback, /** @type {unknown} */ delay, /** @type {unknown[]} */ ...args) =>
    running.process.timers.add(callback, delay, args, repeats);
  /** @param {NodeJS.Timeout} timeout */
  const clear = (timeout) => running.process.timers.clear(timeout);
  Object.assign(clock, { setTimeout: add(false), setInterval: add(true), clearTimeout: clear, clearInterval: clear }, immediates);
  Object.defineProperty(clock, "now", { get: () => Math.floor(running.process.wallUs / 1000) });

  Object.defineProperty(setTimeout, promisify.custom, { value: timersPromises.setTimeout });
  Object.defineProperty(setImmediate, promisify.custom, { value: timersPromises.setImmediate });
  timersPromises.scheduler.yield = () => timersPromises.setImmediate();
  timersPromises.scheduler.wait = (delay, options) => timersPromises.setTimeout(delay, undefined, options);
  AbortSignal.timeout = (delay) => {
    const controller = new AbortController();
    const reason = Object.assign(new Error("The operation timed out"), { name: "TimeoutError" });
    setTimeout(() => controller.abort(reason), delay);
    return controller.signal;
  };
}

function installMonotonicClocks() {
  const nowUs = () => running.process.timers.nowUs;
  /** @type {(since?: [number, number]) => [number, number]} */
  const hrtime = ([seconds, nanoseconds] = [0, 0]) => {
    const us = nowUs() - seconds * 1e6 - nanoseconds / 1000;
    return [Math.floor(us / 1e6), (us % 1e6) * 1000];
  };
  process.hrtime = Object.assign(hrtime, { bigint: () => BigInt(nowUs()) * 1000n });
  process.uptime = os.uptime = () => nowUs() / 1e6;
  Object.defineProperties(performance, {
    now: { value: () => nowUs() / 1000 },
    timeOrigin: { get: () => (running.process.wallUs - nowUs()) / 1000 },
  });
}

function installTime() {
  installTimersAndDate();
  installMonotonicClocks();
}

module.exports = { installTime };
