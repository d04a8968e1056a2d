// The event loop: one event, all that follows from it at that instant, one answer.
"use strict";
const { Calls } = require("./calls");
const { receive, send } = require("./channel");
const { fail } = require("./errors");
const { Process, loader, running } = require("./process");

/** @typedef {Parameters<typeof import("./api").serve<unknown>>} Arguments */

const maxTurns = 100000;

/** Waits until no callback is left to run. File operations take no virtual time: ioredis reads its package.json. */
async function settle() {
  for (let turns = 0; turns < maxTurns; ) {
    await new Promise((resolve) => setImmediate(resolve));
    const pending = process.getActiveResourcesInfo();
    if (pending.includes("Timeout")) fail("a real timer is running: load lockstep-adapter before any other module");
    if (pending.includes("Immediate")) turns++;
    else if (!pending.some((name) => name.startsWith("FSReq") || name.endsWith("CloseReq"))) return;
  }
  fail("the lock polls with setImmediate, during which virtual time stands still: wait with setTimeout");
}

class Session {
  /** @type {Map<number, {process: Process, calls: Calls}>} */
  #clients = new Map();
  #setup;
  #keyPrefix;

  /**
   * @param {Arguments[0]} setup
   * @param {string | undefined} keyPrefix
   */
  constructor(setup, keyPrefix) {
    this.#setup = setup;
    this.#keyPrefix = keyPrefix;
  }

  async run() {
    await settle();
    send({ protocol: 1 });
    for (let event; (event = receive()); ) send(await this.#answer(event));
    process.exit(0);
  }

  /**
   * @param {import("./protocol").Event} event
   * @returns {Promise<import("./protocol").Answer>}
   */
  async #answer(event) {
    if (event.event === "reset") {
      this.#clients.clear();
      running.process = loader;
      return {};
    }
    const client = this.#clients.get(event.client);
    const current = event.event === "start" ? new Process(event) : client?.process;
    if (!current) fail(`${event.event} for the unknown client ${event.client}`);
    running.process = current;
    current.wallUs = event.wall_us;
    current.timers.advanceTo(event.monotonic_us);

    switch (event.event) {
      case "start": {
        const setup = () => this.#setup({ name: event.name, ttlMs: event.ttl_ms, nodes: event.nodes });
        this.#clients.set(event.client, { process: current, calls: new Calls(current, setup) });
        break;
      }
      case "acquire":
      case "release":
      case "extend":
        client?.calls.run(event);
        break;
      case "timer":
        current.disturbed = true;
        while (current.timers.fireNext()) await settle();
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
        fail(`unknown event ${JSON.stringify(event)}: the adapter is older than Lockstep`);
    }
    if (event.event !== "timer") await settle();
    return {
      actions: current.actions.splice(0),
      wake_us: current.timers.earliestUs,
      key_prefix: event.event === "start" ? this.#keyPrefix : undefined,
    };
  }
}

module.exports = { Session };
