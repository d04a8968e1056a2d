// Carries the questions of compiler-client.js, whose own thread is blocked until the answer.
"use strict";
const net = require("node:net");
const { createInterface } = require("node:readline");
const { workerData } = require("node:worker_threads");

/** @type {{path: string, token: string, port: import("node:worker_threads").MessagePort, answers: Int32Array}} */
const { path, token, port, answers } = workerData;

/** @param {string} line */
function answer(line) {
  port.postMessage(line);
  Atomics.add(answers, 0, 1);
  Atomics.notify(answers, 0);
}

const onEnded = () => answer(JSON.stringify({ error: "the test runner has ended" }));
const socket = net.connect(path).on("error", onEnded).on("close", onEnded);
socket.write(`${token}\n`);
createInterface(socket).on("line", answer).on("error", onEnded);
port.on("message", (question) => (socket.writable ? socket.write(`${question}\n`) : onEnded()));
