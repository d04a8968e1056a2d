// Takes over the process for a simulation: its clocks, randomness and sockets.
"use strict";
const { installAddons } = require("./addons");
const { installExits, onUncaught } = require("./crashes");
const { installLookup } = require("./dns");
const { installFigures } = require("./figures");
const { installGlobals } = require("./globals");
const { installGuards } = require("./guards");
const { installCreateRequire } = require("./modules");
const { installRandom } = require("./random");
const { Session } = require("./session");
const { installSockets } = require("./sockets");
const { installThreadPool } = require("./thread-pool");
const { installTime } = require("./time");

/** @param {() => void} [installServices] replaces guards by what simulates more than Redis */
function install(uncaughtListener = onUncaught, installServices = undefined) {
  installTime();
  installFigures();
  installThreadPool();
  installAddons();
  installRandom();
  installSockets();
  installLookup();
  installGuards();
  installServices?.();
  installExits();
  installCreateRequire();
  installGlobals(uncaughtListener);
}

/**
 * @param {import("./api").Setup<unknown>} setup
 * @param {import("./api").Options} options
 */
const run = (setup, options) => new Session(setup, options).run();

module.exports = { install, run };
