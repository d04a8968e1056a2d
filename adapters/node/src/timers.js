"use strict";
const { AsyncResource } = require("node:async_hooks");

/** @param {unknown} callback */
function checkCallback(callback) {
  if (typeof callback === "function") return;
  throw Object.assign(new TypeError('The "callback" argument must be of type function'), { code: "ERR_INVALID_ARG_TYPE" });
}

class Timeout extends AsyncResource {
  dueUs = 0;
  isCleared = false;
  #hasRef = true;
  #timers;

  /**
   * @param {Timers} timers
   * @param {number} id
   * @param {number} delayUs
   * @param {() => void} fire
   */
  constructor(timers, id, delayUs, fire) {
    super("Timeout");
    this.#timers = timers;
    this.id = id;
    this.delayUs = delayUs;
    this.fire = fire;
  }

  refresh() {
    if (!this.isCleared) this.#timers.schedule(this);
    return this;
  }

  close() {
    this.#timers.clear(this);
    return this;
  }

  ref() {
    this.#hasRef = true;
    return this;
  }

  unref() {
    this.#hasRef = false;
    return this;
  }

  hasRef() {
    return this.#hasRef;
  }

  [Symbol.dispose]() {
    this.close();
  }

  [Symbol.toPrimitive]() {
    return this.id;
  }
}

/** The timers of one process, on its monotonic clock. Even their ids do not depend on other processes. */
class Timers {
  nowUs = 0;
  #created = 0;
  /** @type {Timeout[]} the earliest first */
  #pending = [];

  /**
   * As in Node.js, an interval counts from its last call: it does not catch up after a pause.
   * @param {(...args: unknown[]) => void} callback
   * @param {unknown} delay
   * @param {unknown[]} args
   * @param {boolean} repeats
   */
  add(callback, delay, args, repeats) {
    checkCallback(callback);
    const ms = Number(delay);
    /** @type {Timeout} */
    const timeout = new Timeout(this, ++this.#created, (ms >= 1 && ms < 2 ** 31 ? Math.trunc(ms) : 1) * 1000, () => {
      if (repeats) timeout.refresh();
      callback.apply(timeout, args);
    });
    return timeout.refresh();
  }

  /** @param {Timeout} timeout */
  schedule(timeout) {
    this.#remove(timeout);
    const dueUs = (timeout.dueUs = this.nowUs + timeout.delayUs);
    this.#pending.splice(this.#pending.findLastIndex((other) => other.dueUs <= dueUs) + 1, 0, timeout);
  }

  /** @param {unknown} which a timer or its id */
  clear(which) {
    const timeout = which instanceof Timeout ? which : which && this.#pending.find(({ id }) => id === Number(which));
    if (!(timeout instanceof Timeout)) return;
    timeout.isCleared = true;
    this.#remove(timeout);
  }

  /** @param {Timeout} timeout */
  #remove(timeout) {
    const index = this.#pending.indexOf(timeout);
    if (index >= 0) this.#pending.splice(index, 1);
  }

  /** @returns {readonly Timeout[]} */
  get pending() {
    return this.#pending;
  }

  get earliestUs() {
    return this.#pending.at(0)?.dueUs;
  }

  /** Fires the earliest timer if it is due, and says whether it was. */
  fireNext() {
    if ((this.earliestUs ?? Infinity) > this.nowUs) return false;
    const [timeout] = this.#pending.splice(0, 1);
    timeout.runInAsyncScope(timeout.fire);
    return true;
  }
}

module.exports = { Timeout, Timers, checkCallback };
