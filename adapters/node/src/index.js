// Loading this module takes over the process: its clocks, randomness, sockets and standard streams.
"use strict";
const { syncBuiltinESMExports } = require("node:module");
const { isatty } = require("node:tty");
const { reserveStandardStreams } = require("./channel");
const { describe, fail, refuse, reportUncaught } = require("./errors");
const { installGuards } = require("./guards");
const { installRandom } = require("./random");
const { Session } = require("./session");
const { installSockets } = require("./sockets");
const { installTime } = require("./time");

reserveStandardStreams();
reportUncaught();
installTime();
installRandom();
installSockets();
installGuards();
syncBuiltinESMExports();
process.once("beforeExit", () => fail("the file ended without calling serve()"));

let isServing = false;

/** @type {typeof import("./api").serve} */
function serve(setup, { keyPrefix, ...others } = {}) {
  if (isServing) refuse("serve() is called twice");
  if (typeof setup !== "function") refuse("serve() takes a function that returns the lock of one client");
  for (const name of Object.keys(others)) refuse(`serve() has no option "${name}", only keyPrefix`);
  if (isatty(0)) {
    console.error(`Run this file through Lockstep: lockstep run SCENARIO --lock-command 'node ${process.argv[1]}'`);
    process.exit(2);
  }
  isServing = true;
  new Session(setup, keyPrefix).run().catch((error) => fail(describe(error)));
}

module.exports = { serve };
