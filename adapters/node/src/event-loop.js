// The event loop: one event, all that follows from it at that instant, one answer.
"use strict";
const { isAddonWorking } = require("./addons");
const { exit, receive, send } = require("./channel");
const { fail, wording } = require("./errors");
const { disableStorages, switchTo } = require("./globals");
const { loader, running } = require("./process");

/** @typedef {import("./protocol").Event} Event */
/** @typedef {import("./process").Process} Process */
/**
 * What differs between a lock file and an application test.
 * @typedef {object} Handler
 * @property {(start: import("./protocol").Start) => Process} create
 * @property {(event: Event) => boolean} handle an event that is not for a timer or socket; false if it is unknown
 * @property {(event: Event) => import("./protocol").Answer} answer
 * @property {() => void} reset
 * @property {(event: Event) => Event[]} [expand] the events to handle for this one. Only the last one is answered
 */

const realSetImmediate = setImmediate;
/** Runs promise reactions and nextTick callbacks, for a twentieth of the cost of a turn of the real event loop. */
const runTicks = /** @type {{_tickCallback(): void}} */ (/** @type {unknown} */ (process))._tickCallback;
const maxImmediates = 100000;
/** The garbage collector has tasks that wait for the real event loop. */
const eventsPerTurn = 200;

/** Waits for whatever the lock file began when Node.js loaded it. */
async function loaded() {
  for (let turns = 0; turns < maxImmediates; turns++) {
    await new Promise((resolve) => realSetImmediate(resolve));
    const pending = process.getActiveResourcesInfo();
    if (pending.includes("Timeout")) fail("a real timer is running: load lockstep-adapter before any other module");
    if (!pending.some((name) => /^(Immediate|FSReq)|CloseReq$/.test(name))) return;
  }
}

class EventLoop {
  /** @type {Map<number, Process>} */
  #clients = new Map();
  /** @type {Event | undefined} the event that is not answered yet */
  #event;
  /** @type {Event[]} the last is the one that was received */
  #queue = [];
  #immediatesRun = 0;
  #handler;

  /** @param {Handler} handler */
  constructor(handler) {
    this.#handler = handler;
  }

  /** @param {true | undefined} isolated */
  async run(isolated) {
    await loaded();
    send({ protocol: 1, isolated });
    realSetImmediate(this.#turn);
  }

  /** An uncaught exception ends a turn, as it does in any program. The next one goes on with the same event. */
  #turn = () => {
    realSetImmediate(this.#turn);
    for (let count = 0; count < eventsPerTurn; count++) {
      if (!this.#event) {
        this.#event = this.#next();
        this.#immediatesRun = 0;
        this.#begin(this.#event);
      }
      if (!this.#settle()) return;
      const answer = this.#event.event === "reset" ? {} : this.#handler.answer(this.#event);
      this.#event = undefined;
      if (this.#queue.length === 0) send(answer);
    }
  };

  #next() {
    if (this.#queue.length === 0) {
      const event = receive() ?? exit(0);
      this.#queue = this.#handler.expand?.(event) ?? [event];
    }
    return /** @type {Event} */ (this.#queue.shift());
  }

  /** Runs all that is left to do at this instant. False if real work must end first. */
  #settle() {
    const current = running.process;
    const { immediates, timers } = current;
    for (runTicks(); !current.hasCrashed; runTicks()) {
      if (isAddonWorking()) return false;
      if (immediates.queue.length > 0) {
        if (!immediates.queue[0].isReady) return false;
        if (++this.#immediatesRun > maxImmediates) {
          fail(`${wording.subject} polls with setImmediate, during which virtual time stands still: wait with setTimeout`);
        }
        immediates.runNext();
      } else if (this.#event?.event !== "timer" || !timers.fireNext()) {
        break;
      }
    }
    return !isAddonWorking();
  }

  /** @param {Event} event */
  #begin(event) {
    if (event.event === "reset") {
      this.#clients.clear();
      this.#handler.reset();
      disableStorages();
      switchTo(loader);
      return;
    }
    if (event.event === "start") this.#clients.set(event.client, this.#handler.create(event));
    const current = this.#clients.get(event.client) ?? fail(`${event.event} for the unknown client ${event.client}`);
    switchTo(current);
    current.wallUs = event.wall_us;
    current.timers.nowUs = event.monotonic_us;

    switch (event.event) {
      case "timer":
        current.disturbed = true;
        break;
      case "connected":
        current.sockets.get(event.socket)?.onConnected();
        break;
      case "data":
        current.sockets.get(event.socket)?.onData(event.bytes);
        break;
      case "closed":
        current.disturbed = true;
        current.sockets.get(event.socket)?.onClosed();
        break;
      default:
        if (!this.#handler.handle(event)) fail(`unknown event ${JSON.stringify(event)}: the adapter is older than Lockstep`);
    }
  }
}

module.exports = { EventLoop };
