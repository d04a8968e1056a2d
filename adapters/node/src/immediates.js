"use strict";
const { AsyncResource } = require("node:async_hooks");

class Immediate extends AsyncResource {
  isReady = true;
  #hasRef = true;

  /** @param {(() => void) | undefined} callback */
  constructor(callback) {
    super("Immediate");
    this.callback = callback;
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
    this.callback = undefined;
  }
}

/** What one process runs at the current instant, after its promises and ticks. */
class Immediates {
  /** @type {Immediate[]} */
  queue = [];

  /** @param {() => void} callback */
  add(callback) {
    const immediate = new Immediate(callback);
    this.queue.push(immediate);
    return immediate;
  }

  /**
   * Gives real work a place in the queue, so that it does not matter how long it takes.
   * @template T
   * @param {Promise<T>} work
   * @returns {Promise<T>}
   */
  inTurn(work) {
    return new Promise((resolve) => {
      const immediate = this.add(() => resolve(work));
      immediate.isReady = false;
      const ready = () => (immediate.isReady = true);
      work.then(ready, ready);
    });
  }

  runNext() {
    const immediate = this.queue.shift();
    if (immediate?.callback) immediate.runInAsyncScope(immediate.callback);
  }
}

module.exports = { Immediate, Immediates };
