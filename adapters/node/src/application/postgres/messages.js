"use strict";

/** What a client may ask for in the place of a protocol version. The answer is a single byte. */
const encryptionCodes = [80877103, 80877104];

/** Splits one direction of PostgreSQL's wire protocol into messages. */
class MessageSplitter {
  #unread = Buffer.alloc(0);
  #hasTypes;

  /** @param {"client" | "server"} sender */
  constructor(sender) {
    this.#hasTypes = sender === "server";
  }

  /**
   * The types of the messages that are now complete: a letter, "encryption" or "startup".
   * @param {Buffer} bytes
   */
  *push(bytes) {
    this.#unread = Buffer.concat([this.#unread, bytes]);
    while (this.#unread.length >= 5) {
      const message = this.#unread;
      const size = this.#hasTypes ? 1 + message.readUInt32BE(1) : Math.max(8, message.readUInt32BE(0));
      if (message.length < size) return;
      this.#unread = message.subarray(size);
      if (this.#hasTypes) {
        yield String.fromCharCode(message[0]);
      } else {
        this.#hasTypes = !encryptionCodes.includes(message.readUInt32BE(4));
        yield this.#hasTypes ? "startup" : "encryption";
      }
    }
  }
}

/**
 * Whether a client's message is a Query or a Sync, either of which is answered up to a ReadyForQuery.
 * @param {string} type
 */
const endsStatement = (type) => type === "Q" || type === "S";

module.exports = { MessageSplitter, endsStatement };
