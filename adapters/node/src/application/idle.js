// The test runner imports the application too. There its connections and timers stay idle, except for ordinary tests.
"use strict";
const dns = require("node:dns");
const { syncBuiltinESMExports } = require("node:module");
const net = require("node:net");
const { outsideProcess } = require("./advice");
const { observeClients } = require("./clients");
const { isAwake, isCalledByTest, isOrdinary, setJudge } = require("./isolation/background");
const { guardFiles } = require("./isolation/files");
const { isInIsolatedHook, isIsolated, refusal } = require("./isolation/hooks");
const { guardProcesses } = require("./isolation/processes");
const { guardSockets } = require("./isolation/sockets");
const { guardTimers } = require("./isolation/timers");
const { guardNativeDrivers } = require("./postgres/native");
const { connectionCommands } = require("./resp");
const { currentBody } = require("./test-context");

/** @param {string} advice */
function onNativeDriver(advice) {
  currentBody()?.refuse(advice);
  if (isIsolated()) throw refusal("a native driver");
  if (!isOrdinary() && !isAwake()) throw new Error(advice);
}

/** node-redis resolves the host in its handshake. */
function idleLookups() {
  const { lookup } = dns.promises;
  const found = { address: "127.0.0.1", family: 4 };
  /** @type {(host: string, options?: any) => Promise<any>} */
  const guarded = async (host, options) => (isOrdinary() && !isInIsolatedHook() ? lookup(host, options) : options?.all ? [found] : found);
  dns.promises.lookup = guarded;
}

function idleServers() {
  const { listen } = net.Server.prototype;
  net.Server.prototype.listen = function (/** @type {unknown[]} */ ...args) {
    Reflect.apply(listen, this, args);
    return isOrdinary() ? this : this.unref();
  };
}

/** @param {import("./isolation/background").Judge} judge */
function idleApplication(judge) {
  setJudge(judge);
  guardTimers();
  guardSockets();
  guardProcesses();
  guardFiles();
  guardNativeDrivers(onNativeDriver);
  idleLookups();
  idleServers();
  observeClients({
    issued([command]) {
      const name = String(command).toUpperCase();
      if (!connectionCommands.has(name) && isCalledByTest()) currentBody()?.refuse(outsideProcess(`the command ${name}`));
    },
  });
  syncBuiltinESMExports();
}

module.exports = { idleApplication };
