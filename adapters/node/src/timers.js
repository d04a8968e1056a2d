"use strict";
const { dependency } = require("./dependencies");

/** @type {typeof import("@sinonjs/fake-timers")} */
const { createClock } = dependency("@sinonjs/fake-timers");

/** @typedef {NodeJS.Timeout} Timeout */

/** The timers of one process, on its monotonic clock. */
class Timers {
  #clock = createClock(0);
  nowUs = 0;

  /**
   * As in Node.js, an interval counts from its last call: it does not catch up after a pause.
   * @param {(...args: unknown[]) => void} callback
   * @param {unknown} delay
   * @param {unknown[]} args
   * @param {boolean} repeats
   */
  add(callback, delay, args, repeats) {
    if (typeof callback !== "function") throw new TypeError("The callback of a timer must be a function");
    const ms = Number(delay);
    const fire = () => {
      this.advanceTo(this.nowUs); // next() has set the clock back to when the timer was due
      if (repeats) timeout.refresh();
      callback.apply(timeout, args);
    };
    const timeout = /** @type {Timeout} */ (this.#clock.setTimeout(fire, ms >= 1 && ms < 2 ** 31 ? ms : 1));
    return timeout;
  }

  /** @param {Timeout | undefined} timeout */
  clear(timeout) {
    this.#clock.clearTimeout(/** @type {never} */ (timeout));
  }

  /**
   * Moves the clock without firing anything.
   * @param {number} us
   */
  advanceTo(us) {
    this.nowUs = us;
    this.#clock.now = us / 1000;
  }

  get earliestUs() {
    const due = this.#clock.timerHeap?.peek()?.callAt;
    return due === undefined ? undefined : Math.round(due * 1000);
  }

  /** Fires the earliest timer if it is due, and says whether it was. */
  fireNext() {
    if ((this.earliestUs ?? Infinity) > this.nowUs) return false;
    this.#clock.next();
    return true;
  }
}

module.exports = { Timers };
