// A replay under `node --inspect` moves the inspector from the test runner to the child, where the application runs.
"use strict";

/** Frees the inspector's port, if there is one, and returns it. */
function releaseInspector() {
  if (!process.execArgv.some((flag) => /^--inspect(-brk|-wait)?(=|$)/.test(flag))) return undefined;
  require("node:inspector").close();
  return process.debugPort;
}

/** @param {number} port */
function waitForDebugger(port) {
  const inspector = require("node:inspector");
  if (inspector.url()) return;
  inspector.open(port, "127.0.0.1");
  if (!inspector.url()) inspector.open(0, "127.0.0.1"); // The port is in use.
  console.error(`The replay waits for a debugger, such as: node inspect 127.0.0.1:${process.debugPort}`);
  inspector.waitForDebugger();
}

module.exports = { releaseInspector, waitForDebugger };
