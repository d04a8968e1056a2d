"use strict";
const { createHash } = require("node:crypto");
const { Immediates } = require("./immediates");
const { running } = require("./running");
const { Timers } = require("./timers");

/** What the process of one client has for itself. */
class Process {
  timers = new Timers();
  immediates = new Immediates();
  wallUs = 0;
  /** @type {import("./protocol").Action[]} */
  actions = [];
  /** @type {Map<number, import("./sockets").VirtualSocket>} */
  sockets = new Map();
  socketsOpened = 0;
  /** @type {number | undefined} if set, this port leads to the first node whatever the host */
  portOfAnyHost;
  /** Whether a timer has fired or a connection has failed, either of which can explain an exception. */
  disturbed = false;
  hasReceived = false;
  hasCrashed = false;
  /** @type {import("./modules").Modules | undefined} */
  modules;
  /** @type {import("./globals").Globals | undefined} */
  globals;
  /** @type {((setup: import("./api").Setup<unknown>) => void) | undefined} */
  onServe;
  /** The calls of `randomBytes` so far. */
  draws = 0;
  /** @type {((size: number) => string | undefined) | undefined} replaces `nextDraw` for bytes that all processes get alike */
  commonDraw;
  /** @type {((bytes: Buffer) => void) | undefined} */
  onCommonDraw;
  /** Whether what would end the whole search ends only this process. */
  isTentative = false;

  /** @param {Pick<import("./protocol").Start, "name" | "seed" | "nodes">} start */
  constructor({ name, seed, nodes }) {
    this.name = name;
    this.seed = seed;
    this.hosts = nodes.map((node) => node.host);
  }

  /** @type {(report: import("./protocol").Report, error?: unknown) => void} */
  report(report) {
    this.actions.push(report);
  }

  /**
   * @param {number} socket
   * @param {string} bytes
   */
  write(socket, bytes) {
    const last = this.actions.at(-1);
    if (last?.do === "write" && last.socket === socket) last.bytes += bytes;
    else this.actions.push({ do: "write", socket, bytes });
  }

  /** @param {number} size */
  randomBytes(size) {
    const common = this.commonDraw?.(size);
    const bytes = createHash("shake128", { outputLength: size }).update(common ?? this.nextDraw()).digest();
    if (common) this.onCommonDraw?.(bytes);
    return bytes;
  }

  /** The text from which the next random bytes follow. */
  nextDraw() {
    return `${this.seed} ${this.draws++}`;
  }

  /**
   * Callbacks that Node.js has already queued still run, but their actions are dropped.
   * @param {string} reason
   */
  crash(reason) {
    if (this.hasCrashed) return;
    this.hasCrashed = true;
    this.actions.push({ do: "crash", reason: reason.replace(/\s*\n\s*/g, " ") });
  }

  /** @returns {import("./protocol").Answer} */
  takeAnswer() {
    const { actions } = this;
    this.actions = [];
    if (this.hasCrashed) return { actions: actions.slice(0, actions.findIndex((action) => action.do === "crash") + 1) };
    return { actions, wake_us: this.timers.earliestUs };
  }
}

/** Stands in while Node.js itself loads a file. Its timers never fire, and it has no nodes. */
const loader = new Process({ name: "localhost", seed: 0, nodes: [] });
running.process = loader;

module.exports = { Process, loader, running };
