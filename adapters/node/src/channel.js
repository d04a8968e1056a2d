// Lines on standard input and output. Both are synchronous: nothing else may run between two events of a simulation.
"use strict";
const { readSync, writeSync } = require("node:fs");
const { Readable } = require("node:stream");
const { StringDecoder } = require("node:string_decoder");

const isWorker = Boolean(process.env.LOCKSTEP_WORKER);
const chunk = Buffer.allocUnsafe(65536);
const decoder = new StringDecoder();
const { exit: realExit } = process;
/** @type {string[]} lines, of which the last is incomplete */
let unread = [""];
let next = 0;
let unsent = "";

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
      if (code === "EPIPE") realExit(1);
      if (code !== "EAGAIN" && code !== "EINTR") throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 0.1);
    }
  }
}

function flush() {
  const bytes = Buffer.from(unsent);
  unsent = "";
  for (let sent = 0; sent < bytes.length; ) sent += blocking(() => writeSync(1, bytes, sent));
}

/** @returns {import("./protocol").Event | undefined} undefined at the end of the input */
function receive() {
  while (next === unread.length - 1) {
    const size = blocking(() => readSync(0, chunk, 0, chunk.length, null));
    if (size === 0) return undefined;
    unread = (unread[next] + decoder.write(chunk.subarray(0, size))).split("\n");
    next = 0;
  }
  return JSON.parse(unread[next++]);
}

/**
 * Events that came together are answered with one write.
 * @param {import("./protocol").Answer | {protocol: number, isolated?: boolean}} message
 */
function send(message) {
  unsent += `${JSON.stringify(message)}\n`;
  if (next === unread.length - 1) flush();
}

/** @param {string} text a line of a worker */
function say(text) {
  unsent += `${text.replace(/\s+/g, " ").trim()}\n`;
  flush();
}

/** @param {number} status */
function exit(status) {
  flush();
  process.removeAllListeners("exit");
  return realExit(status);
}

/** Keeps the lock's own input and output out of the protocol. */
function reserveStandardStreams() {
  Object.defineProperty(process, "stdout", { value: process.stderr });
  Object.defineProperty(process, "stdin", { value: Readable.from([]) });
}

module.exports = { exit, isWorker, receive, say, send, reserveStandardStreams };
