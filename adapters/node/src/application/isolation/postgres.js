// Answers each statement of an import or an isolated hook as PostgreSQL answers an empty one.
"use strict";
const { MessageSplitter, authenticationOk, emptyQuery, endsStatement, readyForQuery } = require("../postgres/messages");

/** @typedef {import("./protocol").Protocol} Protocol */

/** @type {(type: string, content: string) => string} of at most 251 bytes */
const shortMessage = (type, content) => `${type}\0\0\0${String.fromCharCode(4 + content.length)}${content}`;

const errorResponse = shortMessage("E", "SERROR\0C0A000\0Monly ordinary tests and their hooks reach a server\0\0");
/** Knex does not finish connecting without this one row of text. */
const versionResult = [
  shortMessage("T", "\0\x01version\0\0\0\0\0\0\0\0\0\0\x19\xff\xff\xff\xff\xff\xff\0\0"),
  shortMessage("D", "\0\x01\0\0\0\x0fPostgreSQL 15.0"),
  shortMessage("C", "SELECT 1\0"),
].join("");
/** postgres.js asks for them once for each connection, and leaves an error unhandled, which would fail the whole run. */
const arrayTypes = /\btyparray\s+from pg_catalog\.pg_type\b/;
const transactionBounds = /(?:^|;)\s*(?:(BEGIN|START)|COMMIT|ABORT|END(?=\s*;?\s*$)|ROLLBACK(?!\s+TO))\b/gi;
const settings = /^\s*((SET\s+(?!LOCAL|TRANSACTION|CONSTRAINTS)[^;]*|SELECT\s+set_config\([^;()]*\)\s*)(;\s*|$))+$/i;

/** @param {string} bytes */
const isStartup = (bytes) => bytes.startsWith("\0\0") && ["\0\x03", "\x04\xd2"].includes(bytes.slice(4, 6));

/** @implements {Protocol} */
class Postgres {
  name = "SQL";
  isInTransaction = false;
  #splitter;
  /** After an error, a server is silent until the next Sync. */
  #hasFailed = false;

  /** @param {string} bytes */
  static begins = (bytes) => isStartup(bytes) || (/^[QPBDECHSXp]\0[^]{3}/.test(bytes) && Buffer.from(bytes.slice(1, 5), "latin1").readUInt32BE() < bytes.length);

  /** @param {string} first the bytes from which on it follows a connection */
  constructor(first) {
    this.#splitter = new MessageSplitter("client", !isStartup(first));
  }

  /** @param {string} bytes */
  split(bytes, mayFail = true) {
    return Array.from(this.#splitter.messages(Buffer.from(bytes, "latin1")), ({ type, message }) => this.#request(type, message.toString("latin1"), mayFail));
  }

  /** @type {(type: string, bytes: string, mayFail: boolean) => import("./protocol").Request} */
  #request(type, bytes, mayFail) {
    if (type === "encryption") return { bytes, kind: "data", reply: "N" };
    if (type === "startup") return { bytes, kind: "handshake", reply: authenticationOk + readyForQuery };
    if (type === "X") return { bytes, kind: "goodbye", reply: "" };
    if (type === "Q" || type === "P") {
      for (const [, begin] of bytes.slice(5).split("\0")[type === "P" ? 1 : 0].matchAll(transactionBounds)) this.isInTransaction = Boolean(begin);
    }
    const hadFailed = this.#hasFailed;
    if (endsStatement(type)) {
      this.#hasFailed = false;
      const text = type === "Q" ? bytes.slice(5, -1) : "";
      const result = /^select version\(\);?$/i.test(text) ? versionResult : emptyQuery;
      return { bytes, kind: settings.test(text) ? "setting" : "data", reply: (hadFailed ? "" : result) + readyForQuery };
    }
    // The client would keep a named statement, or the description that it awaits after a Flush, for use with the real server.
    this.#hasFailed ||= type === "H" || (mayFail && type === "P" && bytes[5] !== "\0" && !arrayTypes.test(bytes));
    return { bytes, kind: "data", reply: this.#hasFailed && !hadFailed ? errorResponse : "" };
  }

  /** @param {string} bytes */
  isPassword = (bytes) => bytes.startsWith("p\0\0");

  /** @type {Protocol["repeat"]} */
  *repeat(requests, toServer, toClient) {
    const splitter = new MessageSplitter("server");
    for (const request of requests) {
      toServer(request);
      for (let isReady = false; !isReady; ) {
        for (const { type, message } of splitter.messages(Buffer.from(yield, "latin1"))) {
          if (type === "E") throw new Error(/\0M([^\0]*)/.exec(message.toString("utf8", 5))?.[1]);
          // A client answers a demand for its password at any time, and notes the server's parameters and key.
          if ("RSK".includes(type)) toClient(message.toString("latin1"));
          isReady ||= type === "Z";
        }
      }
    }
    return "";
  }
}

module.exports = { Postgres };
