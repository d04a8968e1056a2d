"use strict";
const { VirtualSocket } = require("../../sockets");
const { issuer, traceCauses } = require("../causes");
const { refuseInHandler } = require("../http/handler");
const { lineOfStep } = require("../wrappers");
const { MessageSplitter, endsStatement } = require("./messages");

/** A connection to PostgreSQL, which knows the statements that it waits for. A notice or notification ends no wait. */
class PostgresSocket extends VirtualSocket {
  #sent = new MessageSplitter("client");
  #received = new MessageSplitter("server");
  #asksForEncryption = false;
  /** @type {import("../frames").Frame[] | undefined} of a statement that is sent in parts, as when its client first asks for the types */
  #unfinished;
  #process;

  /** @param {import("../process").ApplicationProcess} process */
  constructor(process) {
    super(process.hosts[0], 5432);
    this.#process = process;
    process.seenAt(issuer());
    traceCauses();
  }

  /** @type {VirtualSocket["_open"]} */
  _open(owner, socket) {
    owner.sockets.set(socket, this);
    owner.actions.push({ do: "connect", socket, host: this.remoteAddress, service: "postgres" });
  }

  /** @type {VirtualSocket["_send"]} */
  _send(socket, chunk) {
    const process = this.#process;
    refuseInHandler("SQL");
    if (process.isTentative && !process.sockets.has(socket)) return process.crash("its connection is still in use");
    const types = [...this.#sent.push(chunk)];
    // The stack of a batch belongs to only one of its statements.
    const frames = process.seenAt(types.slice(0, -1).some(endsStatement) ? [] : (this.#unfinished ?? issuer()));
    this.#unfinished = types.at(-1) === "H" && !types.includes("E") && types.includes("P") ? frames : undefined;
    for (const type of types) {
      this.#asksForEncryption = type === "encryption";
      if (type === "startup" || endsStatement(type)) this.waits.push({ frames });
      if (type === "Q" || type === "E") process.countRequest();
    }
    const [last, bytes, at] = [process.actions.at(-1), chunk.toString("latin1"), lineOfStep(frames)];
    if (last?.do === "write" && last.socket === socket && last.at === at) last.bytes += bytes;
    else process.actions.push({ do: "write", socket, bytes, at });
  }

  /** @param {string} bytes */
  onData(bytes) {
    this.#process.exchanges++;
    this.#process.seenAt(this.waits[0]?.frames ?? []);
    const types = this.#asksForEncryption ? [] : this.#received.push(Buffer.from(bytes, "latin1"));
    for (const type of types) if (type === "Z") this.waits.shift();
    super.onData(bytes);
    this.awaitsReply ||= this.waits.length > 0;
  }
}

module.exports = { PostgresSocket };
