// What the children of one search tell each other and the test runner: lines of JSON in a file without a name, which no signal can leave behind.
"use strict";
const { randomUUID } = require("node:crypto");
const { builtIn } = require("./runners/detect");

/** @type {typeof import("node:fs")} */
const { closeSync, fstatSync, openSync, readSync, readlinkSync, unlinkSync, writeSync } = builtIn("node:fs");
const { tmpdir } = builtIn("node:os");

/**
 * @typedef {object} Topics
 * @property {{at: string, message: string}} warning
 * @property {import("./files/uses").Use} file
 * @property {import("./hooks/recording").Entry[]} hooks
 * @property {import("./hooks/common-values").Sent} sent
 * @property {[string, import("./isolation/originals").Original][]} originals
 */

class Notes {
  /** @type {{[Topic in keyof Topics]: Topics[Topic][]}} */
  #known = { warning: [], file: [], hooks: [], sent: [], originals: [] };
  /** @type {Set<string>} */
  #lines = new Set();
  #offset = 0;
  #descriptor;

  /** @param {string} [address] of the test runner's. Without one, they are new */
  constructor(address) {
    const file = address ?? `${tmpdir()}/lockstep-${randomUUID()}`;
    this.#descriptor = openSync(file, address ? "a+" : "ax+", 0o600);
    if (!address) unlinkSync(file);
    this.address = address ?? `/proc/${readlinkSync("/proc/self")}/fd/${this.#descriptor}`;
  }

  /** @type {<Topic extends keyof Topics>(topic: Topic, note: Topics[Topic]) => void} */
  add(topic, note) {
    const line = JSON.stringify([topic, note]);
    if (this.#lines.has(line)) return;
    writeSync(this.#descriptor, `${line}\n`);
    this.all(topic);
  }

  /** @type {<Topic extends keyof Topics>(topic: Topic) => Topics[Topic][]} each once, in the order of their adding */
  all(topic) {
    const bytes = Buffer.alloc(fstatSync(this.#descriptor).size - this.#offset);
    readSync(this.#descriptor, bytes, 0, bytes.length, this.#offset);
    const end = bytes.lastIndexOf("\n") + 1;
    this.#offset += end;
    for (const line of bytes.toString("utf8", 0, end).split("\n")) {
      if (!line || this.#lines.has(line)) continue;
      this.#lines.add(line);
      const [name, note] = JSON.parse(line);
      Reflect.get(this.#known, name).push(note);
    }
    return this.#known[topic];
  }

  close() {
    closeSync(this.#descriptor);
  }
}

module.exports = { Notes };
