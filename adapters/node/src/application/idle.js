// The test runner imports the application too. There its connections and timers stay idle, except in ordinary tests.
"use strict";
const dns = require("node:dns");
const { syncBuiltinESMExports } = require("node:module");
const net = require("node:net");
const timers = require("node:timers");
const timersPromises = require("node:timers/promises");
const { promisify } = require("node:util");
const { outsideProcess, redisOnly } = require("./advice");
const { observeClients } = require("./clients");
const { callSites, ownFrames } = require("./frames");
const { IdleSocket } = require("./idle-socket");
const { connectionCommands } = require("./resp");
const { currentBody, isInOrdinaryTest } = require("./test-context");

/** @type {Set<string>} */
const testFiles = new Set();
/** @type {NodeJS.Timeout[]} these run until the imports have ended, since a top-level await may need them */
const importTimers = [];
const isLoading = () => testFiles.size === 0;

/** Whether the test file calls or awaits the running code, other than by importing it. */
function isCalledByTest() {
  const sites = callSites();
  const loader = sites.findIndex((site) => site.getFileName()?.startsWith("node:internal/modules/"));
  return ownFrames(loader < 0 ? sites : sites.slice(0, loader)).some(({ file }) => testFiles.has(file));
}

/**
 * Replaces a function outside ordinary tests.
 * @param {any} owner
 * @param {string} name
 * @param {(original: () => any, ...args: any[]) => unknown} replacement
 */
function replace(owner, name, replacement) {
  const original = owner[name];
  owner[name] = function (/** @type {unknown[]} */ ...args) {
    const call = () => original.apply(this, args);
    return isInOrdinaryTest() ? call() : replacement(call, ...args);
  };
}

function idleTimers() {
  replace(timersPromises, "setTimeout", (_, delay, value) => new Promise((resolve) => setTimeout(resolve, delay, value)));
  replace(timersPromises, "setInterval", async function* () {
    yield await new Promise(() => {});
  });
  for (const owner of [globalThis, timers]) {
    replace(owner, "setInterval", (start) => start().close());
    replace(owner, "setTimeout", (start) => {
      const timer = start();
      if (isLoading()) importTimers.push(timer);
      else if (!isCalledByTest()) timer.close();
      return timer;
    });
    Object.defineProperty(owner.setTimeout, promisify.custom, { value: timersPromises.setTimeout });
  }
}

function idleSockets() {
  for (const name of ["connect", "createConnection"]) {
    replace(net, name, (_, ...args) => {
      const { port, path } = typeof args[0] === "object" ? args[0] : { port: args[0], path: undefined };
      if (path || Number(port) !== 6379) throw new Error(`a real socket to ${path || `port ${port}`} is not allowed: ${redisOnly}`);
      const socket = new IdleSocket(isLoading);
      return typeof args.at(-1) === "function" ? socket.once("connect", args.at(-1)) : socket;
    });
  }
  // node-redis resolves the host in its handshake.
  const found = { address: "127.0.0.1", family: 4 };
  replace(dns.promises, "lookup", async (_, host, options) => (options?.all ? [found] : found));
  replace(net.Server.prototype, "listen", (listen) => listen().unref());
  observeClients({
    issued([command]) {
      const name = String(command).toUpperCase();
      if (!connectionCommands.has(name) && isCalledByTest()) currentBody()?.refuse(outsideProcess(`the command ${name}`));
    },
  });
}

function idleApplication() {
  idleTimers();
  idleSockets();
  syncBuiltinESMExports();
}

/** @param {string} file that declares a test, and so has ended its imports */
function importsEnded(file) {
  testFiles.add(file);
  for (const timer of importTimers.splice(0)) timer.close();
}

module.exports = { idleApplication, importsEnded };
