// What would end a real process ends the running client.
"use strict";
const { Ended, describe, fail, isOwnBug, placeOf, refuse } = require("./errors");
const { loader, running } = require("./process");

/** @type {NodeJS.UncaughtExceptionListener} */
function onUncaught(error, origin) {
  if (running.process.hasCrashed) return;
  if (running.process === loader || isOwnBug(error)) fail(describe(error));
  if (process.listeners("uncaughtException").some((listener) => listener !== onUncaught)) return;
  const kind = origin === "unhandledRejection" ? "an unhandled rejection" : "an uncaught exception";
  running.process.crash(`${describe(error)} (${kind})`);
}

/**
 * @param {string} call
 * @returns {never}
 */
function end(call) {
  if (running.process === loader) refuse(`${call} is called while the file loads`);
  running.process.crash(`${placeOf(new Error())}${call}`);
  throw new Ended();
}

function installExits() {
  process.exit = (code) => end(`process.exit(${code ?? ""})`);
  process.abort = () => end("process.abort()");
  process.kill = (pid, signal = "SIGTERM") => {
    if (pid !== process.pid) refuse("a signal to another process is not allowed");
    const name = /** @type {NodeJS.Signals} */ (signal);
    if (process.listenerCount(name) > 0) setImmediate(() => process.emit(name, name));
    else if (signal !== 0) end(`process.kill(process.pid, ${JSON.stringify(signal)})`);
    return true;
  };
}

module.exports = { installExits, onUncaught };
