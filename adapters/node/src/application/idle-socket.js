// Connections in the test runner. They lead nowhere, but let a client connect and quit.
"use strict";
const { Duplex } = require("node:stream");
const { setImmediate } = require("node:timers");
const { MessageSplitter, authenticationOk, emptyQuery, endsStatement, readyForQuery } = require("./postgres/messages");
const { CommandSplitter, connectionCommands, connectionReplies } = require("./resp");

class IdleSocket extends Duplex {
  connecting = true;

  /**
   * @param {() => boolean} isAwaited whether a top-level await or a hook may need a reply, which is then empty
   * @param {(what: string) => void} onRequest may refuse it, by throwing
   */
  constructor(isAwaited, onRequest) {
    super({ allowHalfOpen: false });
    this.isAwaited = isAwaited;
    this.onRequest = onRequest;
    for (const name of ["setTimeout", "setNoDelay", "setKeepAlive", "ref", "unref"]) Object.assign(this, { [name]: () => this });
    setImmediate(() => {
      this.connecting = false;
      if (!this.destroyed) this.emit("connect");
    });
  }

  /** @type {(chunk: Buffer) => void} */
  receive() {}

  _read() {}

  /** @type {Duplex["_write"]} */
  _write(chunk, encoding, done) {
    try {
      this.receive(chunk);
    } catch {
      // The test has failed with that error. Given to the client too, it might end the whole runner.
    }
    done();
  }

  /** @type {Duplex["_final"]} */
  _final(done) {
    this.push(null);
    done();
  }
}

class IdleRedis extends IdleSocket {
  #splitter = new CommandSplitter();
  /** @type {string[]} */
  #unanswered = [];

  /** @param {Buffer} chunk */
  receive(chunk) {
    const names = Array.from(this.#splitter.push(chunk.toString("latin1")), ({ args }) => String(args[0]).toUpperCase());
    this.#unanswered.push(...names);
    setImmediate(() => this.#answer());
    for (const name of names) if (!connectionCommands.has(name)) this.onRequest(`the command ${name}`);
  }

  #answer() {
    const names = this.#unanswered;
    while (this.writable && names.length > 0 && (connectionCommands.has(names[0]) || this.isAwaited() || names.includes("QUIT"))) {
      const [name] = names.splice(0, 1);
      this.push(connectionReplies[name] ?? (connectionCommands.has(name) ? "+OK\r\n" : "$-1\r\n"));
    }
  }
}

class IdlePostgres extends IdleSocket {
  #splitter = new MessageSplitter("client");

  /** @param {Buffer} chunk */
  receive(chunk) {
    const reply = (/** @type {string} */ bytes) => setImmediate(() => this.writable && this.push(bytes));
    for (const type of this.#splitter.push(chunk)) {
      if (type === "encryption") reply("N");
      else if (type === "startup") reply(authenticationOk + readyForQuery);
      else if (type !== "X" && !this.isAwaited()) this.onRequest("SQL");
      else if (endsStatement(type)) reply(emptyQuery + readyForQuery);
    }
  }
}

module.exports = { IdlePostgres, IdleRedis };
