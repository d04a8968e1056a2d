// Plays the clients of a lock file.
"use strict";
const { Calls } = require("./calls");
const { describe, fail } = require("./errors");
const { EventLoop } = require("./event-loop");
const { Modules } = require("./modules");
const { Process, running } = require("./process");
const { Source, prepareSources } = require("./sources");
const { TracedProcess } = require("./stacks");

/** @typedef {import("./protocol").Event} Event */
/** @typedef {import("./api").Setup<unknown>} Setup */

/** The file that Node.js was started with. There is none with `node -e`. */
function findEntry() {
  try {
    return Source.of(require.resolve(process.argv[1]));
  } catch {
    return undefined;
  }
}

/**
 * Lockstep checks the names and values.
 * @param {import("./api").Terms} terms
 */
const inProtocol = ({ lossSignal, ...others }) => ({ loss_signal: lossSignal, ...others });

class Session {
  /** @type {Map<number, Calls>} */
  #calls = new Map();
  #entry;
  #setup;
  #options;

  /**
   * @param {Setup} setup
   * @param {import("./api").Options} options
   */
  constructor(setup, options) {
    this.#setup = setup;
    this.#options = options;
    this.#entry = options.shared === "all" ? undefined : findEntry();
  }

  async run() {
    if (this.#options.shared !== "all") await prepareSources(this.#options.shared);
    await new EventLoop(this).run(this.#entry && true);
  }

  /** @param {import("./protocol").Start} start */
  create(start) {
    return start.stacks ? new TracedProcess(start) : new Process(start);
  }

  reset() {
    this.#calls.clear();
  }

  /** @param {Event} event */
  handle(event) {
    switch (event.event) {
      case "start": {
        const served = this.#runLockFile(running.process);
        const { name, ttl_ms: ttlMs, nodes } = event;
        this.#calls.set(event.client, new Calls(running.process, async () => (await served)({ name, ttlMs, nodes })));
        return true;
      }
      case "acquire":
      case "release":
      case "extend":
        this.#calls.get(event.client)?.run(event);
        return true;
      default:
        return false;
    }
  }

  /** @param {Event} event */
  answer(event) {
    const answer = running.process.takeAnswer();
    if (event.event === "start") {
      if (running.process.onServe && !running.process.hasCrashed) fail("the file did not call serve() when it ran for a client");
      answer.key_prefix = this.#options.keyPrefix;
      answer.terms = this.#options.terms && inProtocol(this.#options.terms);
    }
    return answer;
  }

  /**
   * Evaluates the lock file anew, with all that it loads, until it calls serve().
   * @param {Process} client
   * @returns {Promise<Setup>}
   */
  #runLockFile(client) {
    return new Promise((resolve, reject) => {
      if (!this.#entry) return resolve(this.#setup);
      client.onServe = (setup) => {
        client.onServe = undefined;
        resolve(setup);
      };
      client.modules = new Modules(this.#entry);
      client.modules.start()?.catch(reject);
    }).catch((error) => fail(describe(error)));
  }
}

module.exports = { Session };
