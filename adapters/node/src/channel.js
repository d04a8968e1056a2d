// Lines of JSON on standard input and output. Both are synchronous: nothing else may run between two events.
"use strict";
const { readSync, writeSync } = require("node:fs");
const { Readable } = require("node:stream");

const chunk = Buffer.allocUnsafe(65536);
let unread = Buffer.alloc(0);

/**
 * Retries a system call on a descriptor that was left non-blocking.
 * @param {() => number} call
 */
function blocking(call) {
  for (;;) {
    try {
      return call();
    } catch (error) {
      const { code } = /** @type {NodeJS.ErrnoException} */ (error);
      if (code === "EPIPE") process.exit(1);
      if (code !== "EAGAIN" && code !== "EINTR") throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 0.1);
    }
  }
}

/** @returns {import("./protocol").Event | undefined} undefined at the end of the input */
function receive() {
  let end;
  while ((end = unread.indexOf(10)) < 0) {
    const size = blocking(() => readSync(0, chunk, 0, chunk.length, null));
    if (size === 0) return undefined;
    unread = Buffer.concat([unread, chunk.subarray(0, size)]);
  }
  const line = unread.toString("utf8", 0, end);
  unread = unread.subarray(end + 1);
  return JSON.parse(line);
}

/** @param {import("./protocol").Answer | {protocol: number}} message */
function send(message) {
  const line = Buffer.from(`${JSON.stringify(message)}\n`);
  for (let sent = 0; sent < line.length; ) sent += blocking(() => writeSync(1, line, sent));
}

/** Keeps the lock's own input and output out of the protocol. */
function reserveStandardStreams() {
  Object.defineProperty(process, "stdout", { value: process.stderr });
  Object.defineProperty(process, "stdin", { value: Readable.from([]) });
}

module.exports = { receive, send, reserveStandardStreams };
