"use strict";
const { createHash } = require("node:crypto");
const { Timers } = require("./timers");

/** What one simulated process has for itself: clocks, random numbers and sockets. */
class Process {
  timers = new Timers();
  wallUs = 0;
  /** @type {import("./protocol").Action[]} */
  actions = [];
  /** @type {Map<number, import("./sockets").VirtualSocket>} */
  sockets = new Map();
  socketsOpened = 0;
  /** Whether a timer has fired or a connection has failed, either of which can explain an exception. */
  disturbed = false;
  #draws = 0;

  /** @param {Pick<import("./protocol").Start, "name" | "seed" | "nodes">} start */
  constructor({ name, seed, nodes }) {
    this.name = name;
    this.seed = seed;
    this.hosts = nodes.map((node) => node.host);
  }

  /** @param {number} size */
  randomBytes(size) {
    return createHash("shake128", { outputLength: size }).update(`${this.seed} ${this.#draws++}`).digest();
  }
}

/** Stands in while the user's file is loaded. Its timers never fire, and it has no nodes. */
const loader = new Process({ name: "localhost", seed: 0, nodes: [] });

/** The process whose event is being handled. */
const running = { process: loader };

module.exports = { Process, loader, running };
