// Replaces the clocks and timers of Node.js by those of the running process. nextTick stays real.
"use strict";
const os = require("node:os");
const { dependency } = require("./dependencies");
const { Immediate } = require("./immediates");
const { loader, running } = require("./process");
const { installTimerPromises } = require("./timer-promises");
const { checkCallback } = require("./timers");

/** @typedef {(...args: unknown[]) => void} Callback */

/** @type {typeof import("@sinonjs/fake-timers")} */
const { install } = dependency("@sinonjs/fake-timers");
const real = { setImmediate, clearImmediate };
const wallMs = () => Math.floor(running.process.wallUs / 1000);

const immediates = {
  /** @type {(callback: Callback, ...args: unknown[]) => unknown} */
  setImmediate(callback, ...args) {
    if (running.process === loader) return real.setImmediate(callback, ...args);
    checkCallback(callback);
    return running.process.immediates.add(() => callback(...args));
  },
  /** @param {Immediate | NodeJS.Immediate} immediate */
  clearImmediate(immediate) {
    if (immediate instanceof Immediate) immediate.callback = undefined;
    else real.clearImmediate(immediate);
  },
};

function installTimers() {
  // The installed globals and node:timers forward to this clock's members.
  const clock = install({
    toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "setImmediate", "clearImmediate", "Temporal"],
    ignoreMissingTimers: true,
  });
  /** @param {boolean} repeats */
  const add = (repeats) => (/** @type {Callback} */ callback, /** @type {unknown} */ delay, /** @type {unknown[]} */ ...args) =>
    running.process.timers.add(callback, delay, args, repeats);
  /** @param {NodeJS.Timeout} timeout */
  const clear = (timeout) => running.process.timers.clear(timeout);
  Object.assign(clock, { setTimeout: add(false), setInterval: add(true), clearTimeout: clear, clearInterval: clear }, immediates);
  Object.defineProperty(clock, "now", { get: wallMs });
}

/** Dates stay those of the engine, so that they equal the ones that Node.js creates. */
function installDate() {
  Date.now = wallMs;
  globalThis.Date = Date.prototype.constructor = new Proxy(Date, {
    apply: (Native) => new Native(wallMs()).toString(),
    construct: (Native, args, newTarget) => Reflect.construct(Native, args.length > 0 ? args : [wallMs()], newTarget),
  });
  const { prototype } = Intl.DateTimeFormat;
  const { formatToParts } = prototype;
  const { get: formatOf } = /** @type {{get(): (date: unknown) => string}} */ (Object.getOwnPropertyDescriptor(prototype, "format"));
  prototype.formatToParts = function (date = wallMs()) {
    return formatToParts.call(this, date);
  };
  Object.defineProperty(prototype, "format", {
    get() {
      return (date = wallMs()) => formatOf.call(this)(date);
    },
  });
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
  installTimers();
  installTimerPromises();
  installDate();
  installMonotonicClocks();
}

module.exports = { installTime };
