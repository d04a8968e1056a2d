// A process that tells which lines of the lock have sent each command.
"use strict";
const { observeClients } = require("./application/clients");
const { framesOutside, lineOf } = require("./application/frames");
const { CommandSplitter } = require("./application/resp");
const { Process, running } = require("./process");
const { redisClients } = require("./sources");

/** @typedef {import("./application/frames").Frame} Frame */

const lockFrames = () => (running.process instanceof TracedProcess ? framesOutside(redisClients) : []);

/** A client may send a script by its text or by its hash. */
const kindOf = (/** @type {unknown} */ name) => String(name).toUpperCase().replace("EVALSHA", "EVAL");

let isObserving = false;

class TracedProcess extends Process {
  /** @type {{kind: string, frames: Frame[]}[]} */
  #unsent = [];
  /** @type {CommandSplitter[]} by socket */
  #splitters = [];

  /** @param {import("./protocol").Start} start */
  constructor(start) {
    super(start);
    if (isObserving) return;
    isObserving = true;
    observeClients({
      frames: lockFrames,
      issued([name], frames) {
        if (running.process instanceof TracedProcess) running.process.#unsent.push({ kind: kindOf(name), frames });
      },
    });
  }

  /** @type {Process["write"]} */
  write(socket, written) {
    const callers = lockFrames();
    for (const { args, bytes } of (this.#splitters[socket] ??= new CommandSplitter()).push(written)) {
      const fitting = this.#unsent.filter(({ kind }) => kind === kindOf(args[0]));
      // Older ones may still wait for the connection to another node.
      const issued = fitting.at(callers.length > 0 ? -1 : 0);
      this.#unsent = this.#unsent.filter((command) => command !== issued);
      const stack = (issued?.frames ?? callers).map((frame) => lineOf([frame]).replace(/.*node_modules\//, ""));
      this.actions.push({ do: "write", socket, bytes, stack: [...new Set(stack)] });
    }
  }
}

module.exports = { TracedProcess };
