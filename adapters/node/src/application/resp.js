"use strict";

/** What clients send by themselves when they connect or disconnect. */
const connectionCommands = new Set(["AUTH", "CLIENT", "HELLO", "INFO", "PING", "QUIT", "SELECT"]);

/** @type {Record<string, string>} what lets a client connect without a server. The other commands above get OK */
const connectionReplies = { HELLO: "%1\r\n+proto\r\n:3\r\n", INFO: "$19\r\nredis_version:7.4.0\r\n", PING: "+PONG\r\n" };

/** Splits what a client writes into commands. Each character stands for one byte. */
class CommandSplitter {
  #unread = "";

  /** @param {string} bytes */
  *push(bytes) {
    this.#unread += bytes;
    for (let command; (command = this.#peek()); ) {
      this.#unread = this.#unread.slice(command.bytes.length);
      yield command;
    }
  }

  /** Malformed input is passed on, for Redis to reject. */
  #peek() {
    const text = this.#unread;
    let end = text.indexOf("\n") + 1;
    if (end === 0) return undefined;
    if (text[0] !== "*") return { args: text.slice(0, end).trim().split(" "), bytes: text.slice(0, end) };
    const args = [];
    for (let left = Number(text.slice(1, end)); left > 0; left--) {
      const start = text.indexOf("\n", end) + 1;
      if (start === 0) return undefined;
      const size = Number(text.slice(end + 1, start));
      if (!(size >= 0)) return { args, bytes: text };
      end = start + size + 2;
      if (end > text.length) return undefined;
      args.push(text.slice(start, start + size));
    }
    return { args, bytes: text.slice(0, end) };
  }
}

module.exports = { CommandSplitter, connectionCommands, connectionReplies };
