// Loading this module takes over the process: its clocks, randomness, sockets and standard streams.
"use strict";
const { syncBuiltinESMExports } = require("node:module");
const { isatty } = require("node:tty");
const { exit, reserveStandardStreams } = require("./channel");
const { installExits, onUncaught } = require("./crashes");
const { installLookup } = require("./dns");
const { describe, fail, refuse } = require("./errors");
const { installGlobals } = require("./globals");
const { installGuards } = require("./guards");
const { installCreateRequire } = require("./modules");
const { running } = require("./process");
const { installRandom } = require("./random");
const { Session } = require("./session");
const { installSockets } = require("./sockets");
const { installThreadPool } = require("./thread-pool");
const { installTime } = require("./time");

reserveStandardStreams();
installTime();
installThreadPool();
installRandom();
installSockets();
installLookup();
installGuards();
installExits();
installCreateRequire();
installGlobals(onUncaught);
syncBuiltinESMExports();
process.once("beforeExit", () => fail("the file ended without calling serve()"));

let isServing = false;

/**
 * The first call starts the session. Each client then runs the lock file again, and gets here with its own `setup`.
 * @param {import("./api").Setup<unknown>} setup
 * @param {import("./api").Options} options
 */
function serve(setup, { keyPrefix, shared, ...others } = {}) {
  if (running.process.onServe) return running.process.onServe(setup);
  if (isServing) refuse("serve() is called twice");
  if (typeof setup !== "function") refuse("serve() takes a function that returns the lock of one client");
  for (const name of Object.keys(others)) refuse(`serve() has no option "${name}", only keyPrefix and shared`);
  if (shared !== undefined && shared !== "all" && !Array.isArray(shared)) {
    refuse('the option shared is an array of package names, or "all"');
  }
  if (isatty(0)) {
    console.error(`Run this file through Lockstep: lockstep run SCENARIO --lock-command 'node ${process.argv[1]}'`);
    exit(2);
  }
  isServing = true;
  new Session(setup, { keyPrefix, shared }).run().catch((error) => fail(describe(error)));
}

module.exports = { serve };
