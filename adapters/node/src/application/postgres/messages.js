"use strict";

/** What a client may ask for in the place of a protocol version. The answer is a single byte. */
const encryptionCodes = [80877103, 80877104];
const [authenticationOk, emptyQuery, readyForQuery] = ["R\0\0\0\x08\0\0\0\0", "I\0\0\0\x04", "Z\0\0\0\x05I"];

/** Splits one direction of PostgreSQL's wire protocol into messages. */
class MessageSplitter {
  #unread = Buffer.alloc(0);
  #hasTypes;

  /** @param {"client" | "server"} sender */
  constructor(sender, isPastStartup = false) {
    this.#hasTypes = sender === "server" || isPastStartup;
  }

  /**
   * The types of the messages that are now complete: a letter, "encryption" or "startup".
   * @param {Buffer} bytes
   */
  *push(bytes) {
    for (const { type } of this.messages(bytes)) yield type;
  }

  /** @param {Buffer} bytes */
  *messages(bytes) {
    this.#unread = Buffer.concat([this.#unread, bytes]);
    while (this.#unread.length >= 5) {
      const message = this.#unread;
      const size = this.#hasTypes ? 1 + message.readUInt32BE(1) : Math.max(8, message.readUInt32BE(0));
      if (message.length < size) return;
      this.#unread = message.subarray(size);
      if (this.#hasTypes) {
        yield { type: String.fromCharCode(message[0]), message: message.subarray(0, size) };
      } else {
        this.#hasTypes = !encryptionCodes.includes(message.readUInt32BE(4));
        yield { type: this.#hasTypes ? "startup" : "encryption", message: message.subarray(0, size) };
      }
    }
  }
}

/**
 * Whether a client's message is a Query or a Sync, either of which is answered up to a ReadyForQuery.
 * @param {string} type
 */
const endsStatement = (type) => type === "Q" || type === "S";

module.exports = { MessageSplitter, authenticationOk, emptyQuery, endsStatement, readyForQuery };
