// Replaces the clocks and timers of Node.js by those of the running process. setImmediate and nextTick stay real.
"use strict";
const timersPromises = require("node:timers/promises");
const { promisify } = require("node:util");
const { install } = require("./fake-timers");
const { running } = require("./process");

/** @typedef {(...args: unknown[]) => void} Callback */

function installTimersAndDate() {
  // The installed globals, node:timers and node:timers/promises all forward to this clock's members.
  const clock = install({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "Date"] });
  /** @param {boolean} repeats */
  const add = (repeats) => (/** @type {Callback} */ callback, /** @type {unknown} */ delay, /** @type {unknown[]} */ ...args) =>
    running.process.timers.add(callback, delay, args, repeats);
  /** @param {NodeJS.Timeout} timeout */
  const clear = (timeout) => running.process.timers.clear(timeout);
  Object.assign(clock, { setTimeout: add(false), setInterval: add(true), clearTimeout: clear, clearInterval: clear });
  Object.defineProperty(clock, "now", { get: () => Math.floor(running.process.wallUs / 1000) });

  Object.defineProperty(setTimeout, promisify.custom, { value: timersPromises.setTimeout });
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
  process.uptime = () => nowUs() / 1e6;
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
