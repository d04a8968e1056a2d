// Follows what a client has sent on one connection, to bring a new connection into the same state.
"use strict";
const { MessageSplitter, endsStatement } = require("../postgres/messages");
const { CommandSplitter } = require("../resp");

const sync = "S\0\0\0\x04";
const marker = "lockstep-reconnected";

class RedisSession {
  isListening = false;
  isInTransaction = false;
  #settings = "";
  #received = "";
  #splitter = new CommandSplitter();

  /**
   * @param {string} bytes
   * @returns {string[]} the requests, without the names that a client gives to its own things
   */
  onSent(bytes) {
    return [...this.#splitter.push(bytes)].map((command) => {
      const name = String(command.args[0]).toUpperCase();
      if (/^(AUTH|CLIENT|HELLO|SELECT|\w*SUBSCRIBE)$/.test(name)) this.#settings += command.bytes;
      this.isListening ||= name.endsWith("SUBSCRIBE");
      if (/^(MULTI|EXEC|DISCARD)$/.test(name)) this.isInTransaction = name === "MULTI";
      return name === "CLIENT" ? name : command.args.join(" ");
    });
  }

  onReceived() {}

  preamble() {
    return `${this.#settings}*2\r\n$4\r\nPING\r\n$${marker.length}\r\n${marker}\r\n`;
  }

  /** @type {(bytes: string) => string | undefined} what follows the preamble's replies, once they are complete */
  skipReplies(bytes) {
    return (this.#received += bytes).split(`${marker}\r\n`)[1];
  }
}

class PostgresSession {
  isListening = false;
  isInTransaction = false;
  /** @type {string[]} each is answered up to a ReadyForQuery */
  #settings = [];
  /** @type {Map<string, string>} by name */
  #prepared = new Map();
  #unanswered = 0;
  #request = "";
  #isSetting = false;
  #sent = new MessageSplitter("client");
  #received = new MessageSplitter("server");

  /** @type {RedisSession["onSent"]} */
  onSent(bytes) {
    return [...this.#sent.messages(Buffer.from(bytes, "latin1"))].map(({ type, message }) => {
      const whole = message.toString("latin1");
      if (type === "startup") this.#settings.push(whole);
      if (type.length > 1) return type;
      const [first, second, ...rest] = whole.slice(5).split("\0");
      const sql = type === "Q" ? first : type === "P" ? second : "";
      this.isListening ||= /^\s*LISTEN\b/i.test(sql);
      this.#isSetting ||= /^(\s*(SET(?!\s+(LOCAL|TRANSACTION|CONSTRAINTS))|RESET|(UN)?LISTEN|SELECT\s+set_config)\b[^;]*(;|$))+\s*$/i.test(sql);
      if (type === "P" && first && !this.#isSetting) this.#prepared.set(first, whole + sync);
      if (type === "C" && first[0] === "S") this.#prepared.delete(first.slice(1));
      this.#request += whole;
      if (endsStatement(type)) {
        if (this.#isSetting) this.#settings.push(this.#request);
        [this.#request, this.#isSetting] = ["", false];
      }
      return sql || (type === "B" ? rest.join("\0") : type);
    });
  }

  /** @param {string} bytes */
  onReceived(bytes) {
    if (bytes.slice(-6, -1) === "Z\0\0\0\x05") this.isInTransaction = !bytes.endsWith("I");
  }

  preamble() {
    this.#unanswered = this.#settings.length + this.#prepared.size;
    return [...this.#settings, ...this.#prepared.values()].join("");
  }

  /** @type {RedisSession["skipReplies"]} */
  skipReplies(bytes) {
    let rest = "";
    for (const { type, message } of this.#received.messages(Buffer.from(bytes, "latin1"))) {
      if (this.#unanswered === 0) rest += message.toString("latin1");
      else if (type === "Z") this.#unanswered--;
    }
    return this.#unanswered === 0 ? rest : undefined;
  }
}

module.exports = { PostgresSession, RedisSession };
