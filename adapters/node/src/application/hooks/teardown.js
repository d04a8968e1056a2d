// What runs after a test runs only in the test runner, so a check there sees none of the runs.
"use strict";

/** @type {(action: unknown, what: string, warn: (message: string) => void) => void} */
function warnOfCheck(action, what, warn) {
  if (!/\b(expect\b|assert|throw\b)/.test(String(action))) return;
  warn(`${what} does not run in the simulated processes, so its check sees none of the runs: move that into sim.atEnd()`);
}

module.exports = { warnOfCheck };
