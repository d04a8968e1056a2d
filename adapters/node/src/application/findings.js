// Turns uncaught exceptions, failed assertions and exits into the end of the running process.
"use strict";
const { AssertionError } = require("node:assert");
const { Ended, describe, fail, refuse } = require("../errors");
const { callSites, ownFrames } = require("./frames");
const { currentProcess } = require("./process");

/** @type {NodeJS.UncaughtExceptionListener} */
function onUncaught(error) {
  const current = currentProcess() ?? fail(describe(error));
  if (process.listeners("uncaughtException").every((listener) => listener === onUncaught)) current.onError(error);
}

/**
 * An assertion of the test file counts even if the application catches it. The error's constructor assigns `operator` last.
 * Wrapping the functions of node:assert would spoil their messages, which quote the caller.
 * @param {string} testFile
 */
function watchAssertions(testFile) {
  Object.defineProperty(AssertionError.prototype, "operator", {
    set(value) {
      Object.defineProperty(this, "operator", { value, configurable: true, enumerable: true, writable: true });
      const callers = callSites().filter((site) => site.getFileName()?.startsWith("/") && site.getFileName() !== __filename);
      if (ownFrames(callers.slice(0, 1))[0]?.file === testFile) currentProcess()?.onError(this, ownFrames(callers));
    },
  });
}

function installExit() {
  process.stderr.write = new Proxy(process.stderr.write, {
    apply(write, self, args) {
      if (!String(args[0]).startsWith("(node:")) currentProcess()?.onOutput(String(args[0])); // Node.js gives a warning only in its first run.
      return Reflect.apply(write, self, args);
    },
  });
  process.exit = (code) => {
    const current = currentProcess() ?? refuse("process.exit() is called while a shared package loads");
    current.exit(code ?? process.exitCode);
    throw new Ended();
  };
}

module.exports = { installExit, onUncaught, watchAssertions };
