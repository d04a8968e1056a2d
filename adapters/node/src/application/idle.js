// The test runner imports the application too. There its connections and timers stay idle, except in ordinary tests.
"use strict";
const dns = require("node:dns");
const { syncBuiltinESMExports } = require("node:module");
const net = require("node:net");
const timers = require("node:timers");
const timersPromises = require("node:timers/promises");
const { promisify } = require("node:util");
const { addressOf, databaseAt, isPostgresUrl } = require("./addresses");
const { otherServices, outsideProcess } = require("./advice");
const { bridge } = require("./bridge");
const { observeClients } = require("./clients");
const { callSites, ownFrames } = require("./frames");
const { IdlePostgres, IdleRedis } = require("./idle-socket");
const { isIsolated, refusal, withhold } = require("./isolation/hooks");
const { guardProcesses } = require("./isolation/processes");
const { guardSockets } = require("./isolation/sockets");
const { guardNativeDrivers } = require("./postgres/native");
const { connectionCommands } = require("./resp");
const { runnerName } = require("./runners/detect");
const { currentBody, currentHook } = require("./test-context");

/** @type {Set<string>} */
const testFiles = new Set();
/** @type {NodeJS.Timeout[]} these run until the imports have ended, since a top-level await may need them */
const importTimers = [];
const isLoading = () => testFiles.size === 0;
let isInOrdinaryTest = () => false;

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
 * @param {(this: any, original: () => any, ...args: any[]) => unknown} replacement
 */
function replace(owner, name, replacement, isReal = () => isInOrdinaryTest()) {
  const original = owner[name];
  owner[name] = function (/** @type {unknown[]} */ ...args) {
    const call = () => original.apply(this, args);
    return isReal() ? call() : replacement.call(this, call, ...args);
  };
}

function idleTimers() {
  const isReal = () => isInOrdinaryTest() && !currentHook()?.isAbandoned;
  replace(timersPromises, "setTimeout", (_, delay, value) => new Promise((resolve) => setTimeout(resolve, delay, value)), isReal);
  replace(timersPromises, "setInterval", async function* () {
    yield await new Promise(() => {});
  });
  for (const owner of [globalThis, timers]) {
    replace(owner, "setInterval", (start) => start().close());
    replace(owner, "setTimeout", (start) => {
      const timer = start();
      if (isLoading()) importTimers.push(timer);
      else if (currentHook() || !isCalledByTest()) timer.close();
      return timer;
    }, isReal);
    Object.defineProperty(owner.setTimeout, promisify.custom, { value: timersPromises.setTimeout });
  }
}

/** @param {string} what */
const refuseInBody = (what) => currentBody()?.refuse(outsideProcess(what));

/**
 * The simulated processes get another DATABASE_URL, so here its port may be any.
 * @param {import("./addresses").Address} address
 */
function isUsersPostgres({ port }) {
  const url = process.env.DATABASE_URL ?? "";
  return isPostgresUrl(url) && /:(\d+)(?:[/?]|$)/.exec(url)?.[1] === String(port);
}

/** @param {string} request */
const isAwaited = (request) => () => {
  if (isIsolated()) withhold(request);
  return isIsolated() || isLoading();
};

/** @param {import("./addresses").Address} address */
function idleSocketTo(address) {
  const database = databaseAt(address);
  // Jest loads modules itself, out of sight of observeClients.
  if (database === "redis") return new IdleRedis(isAwaited("a Redis command"), runnerName === "Jest" ? refuseInBody : () => {});
  if (database === "postgres" || isUsersPostgres(address)) return new IdlePostgres(isAwaited("SQL"), refuseInBody);
  const target = address.path || `port ${address.port}`;
  if (!address.path && [80, 443].includes(Number(address.port))) refuseInBody("HTTP");
  throw new Error(`a real socket to ${target} is not allowed: ${otherServices}`);
}

/** @param {string} advice */
function onNativeDriver(advice) {
  currentBody()?.refuse(advice);
  if (isIsolated()) throw refusal("a native driver");
  if (!isInOrdinaryTest()) throw new Error(advice);
}

function idleSockets() {
  for (const name of ["connect", "createConnection"]) {
    replace(net, name, (_, ...args) => {
      const { listener = () => {}, ...address } = addressOf(args);
      return idleSocketTo(address).once("connect", listener);
    });
  }
  replace(net.Socket.prototype, "connect", function (_, ...args) {
    const { listener = () => {}, ...address } = addressOf(args);
    return bridge(this, idleSocketTo(address)).once("connect", listener);
  });
  // node-redis resolves the host in its handshake.
  const found = { address: "127.0.0.1", family: 4 };
  replace(dns.promises, "lookup", async (_, host, options) => (options?.all ? [found] : found), () => isInOrdinaryTest() && !currentHook()?.isIsolated);
  replace(net.Server.prototype, "listen", (listen) => listen().unref());
  observeClients({
    issued([command]) {
      const name = String(command).toUpperCase();
      if (!connectionCommands.has(name) && isCalledByTest()) refuseInBody(`the command ${name}`);
    },
  });
}

/** @param {() => boolean} isOrdinary whether the running code belongs to a hook, an ordinary test or another file */
function idleApplication(isOrdinary) {
  isInOrdinaryTest = isOrdinary;
  idleTimers();
  guardSockets();
  guardProcesses();
  guardNativeDrivers(onNativeDriver);
  idleSockets();
  syncBuiltinESMExports();
}

/** @param {string} file that declares a test, and so has ended its imports */
function importsEnded(file) {
  testFiles.add(file);
  for (const timer of importTimers.splice(0)) timer.close();
}

module.exports = { idleApplication, importsEnded, isLoading };
