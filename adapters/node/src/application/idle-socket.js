"use strict";
const { Duplex } = require("node:stream");
const { CommandSplitter, connectionCommands } = require("./resp");

/** @type {Record<string, string>} */
const replies = { HELLO: "%1\r\n+proto\r\n:3\r\n", INFO: "$19\r\nredis_version:7.4.0\r\n", PING: "+PONG\r\n" };

/** A connection in the test runner. It leads nowhere, but lets a client connect and quit. */
class IdleSocket extends Duplex {
  connecting = true;
  #splitter = new CommandSplitter();
  /** @type {string[]} */
  #unanswered = [];
  #isLoading;

  /** @param {() => boolean} isLoading whether a top-level await may need a reply, which is then nil */
  constructor(isLoading) {
    super({ allowHalfOpen: false });
    this.#isLoading = isLoading;
    for (const name of ["setTimeout", "setNoDelay", "setKeepAlive", "ref", "unref"]) Object.assign(this, { [name]: () => this });
    setImmediate(() => {
      this.connecting = false;
      if (!this.destroyed) this.emit("connect");
    });
  }

  _read() {}

  /** @type {Duplex["_write"]} */
  _write(chunk, encoding, done) {
    for (const { args } of this.#splitter.push(chunk.toString("latin1"))) this.#unanswered.push(String(args[0]).toUpperCase());
    setImmediate(() => this.#answer());
    done();
  }

  /** @type {Duplex["_final"]} */
  _final(done) {
    this.push(null);
    done();
  }

  #answer() {
    const names = this.#unanswered;
    while (this.writable && names.length > 0 && (connectionCommands.has(names[0]) || this.#isLoading() || names.includes("QUIT"))) {
      const [name] = names.splice(0, 1);
      this.push(replies[name] ?? (connectionCommands.has(name) ? "+OK\r\n" : "$-1\r\n"));
    }
  }
}

module.exports = { IdleSocket };
