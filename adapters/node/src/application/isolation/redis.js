// Answers an import or an isolated hook roughly as a Redis without keys would.
"use strict";
const { CommandSplitter, connectionReplies } = require("../resp");

/** @typedef {import("./protocol").Protocol} Protocol */

/** @type {[RegExp, string][]} any other command gets nil */
const replies = [
  [/^(AUTH|CLIENT|SELECT|QUIT|FLUSH\w+|H?M?SET|P?SETEX|MULTI|DISCARD|(UN)?WATCH)$/, "+OK\r\n"],
  [/^[HSZ]?SCAN$/, "*2\r\n$1\r\n0\r\n*0\r\n"],
  [/^(H?KEYS|HVALS|HGETALL|SMEMBERS|[LXZ](REV)?RANGE\w*)$/, "*0\r\n"],
  [/^([HX]?DEL|UNLINK|H?EXISTS|DBSIZE|\w+LEN|[SZ]CARD|[LSZ]REM|PUBLISH)$/, ":0\r\n"],
];

/** @param {string} text */
const bulk = (text) => `$${text.length}\r\n${text}\r\n`;

/** @type {(command: string) => import("./protocol").Request["kind"]} */
function kindOf(command) {
  if (/^(AUTH|HELLO|SELECT|CLIENT (SETINFO|SETNAME|MAINT_NOTIFICATIONS))\b/i.test(command)) return "handshake";
  return /^QUIT$/i.test(command) ? "goodbye" : "data";
}

/** @implements {Protocol} */
class Redis {
  name = "a Redis command";
  #splitter = new CommandSplitter();
  /** @type {string[] | undefined} the replies since MULTI */
  #transaction;

  /** @param {string} bytes */
  static begins = (bytes) => /^\*\d+\r\n/.test(bytes);

  get isInTransaction() {
    return Boolean(this.#transaction);
  }

  /** @param {string} bytes */
  split(bytes) {
    return Array.from(this.#splitter.push(bytes), ({ args, bytes }) => ({
      bytes,
      command: String(args[0]).toUpperCase(),
      reply: this.#replyTo(args),
      kind: kindOf(args.slice(0, 2).join(" ")),
    }));
  }

  /** @param {string[]} args */
  #replyTo([command = "", ...args]) {
    const name = command.toUpperCase();
    if (/^[PS]?(UN)?SUBSCRIBE$/.test(name)) {
      const channels = args.length > 0 ? args.map(bulk) : ["$-1\r\n"];
      return channels.map((channel) => `*3\r\n${bulk(name.toLowerCase())}${channel}:${name.includes("UN") ? 0 : 1}\r\n`).join("");
    }
    const reply = connectionReplies[name] ?? replies.find(([names]) => names.test(name))?.[1] ?? "$-1\r\n";
    const queued = this.#transaction;
    if (queued && name !== "EXEC" && name !== "DISCARD") {
      queued.push(reply);
      return "+QUEUED\r\n";
    }
    this.#transaction = name === "MULTI" ? [] : undefined;
    return queued && name === "EXEC" ? `*${queued.length}\r\n${queued.join("")}` : reply;
  }

  isPassword = () => false;

  /** @type {Protocol["repeat"]} */
  *repeat(requests, toServer) {
    const marker = bulk("lockstep: connected");
    toServer(`${requests.join("")}*2\r\n${bulk("PING")}${marker}`);
    let received = "";
    while (!received.includes(marker)) {
      received += yield;
      const error = /^-((NOAUTH|WRONGPASS|DENIED|NOPERM.*'(ping|select)'|ERR DB index).*)\r\n/m.exec(received);
      if (error) throw new Error(error[1]);
    }
    return received.slice(received.indexOf(marker) + marker.length);
  }
}

module.exports = { Redis };
