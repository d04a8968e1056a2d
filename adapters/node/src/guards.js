// Refuses what would run outside virtual time. This catches mistakes; it is no sandbox for hostile code.
"use strict";
const childProcess = require("node:child_process");
const dgram = require("node:dgram");
const dns = require("node:dns");
const net = require("node:net");
const tls = require("node:tls");
const workerThreads = require("node:worker_threads");
const { refuse } = require("./errors");

/**
 * @param {object} owner
 * @param {string[]} names
 * @param {string} reason
 */
function forbid(owner, names, reason) {
  for (const name of names) {
    Object.defineProperty(owner, name, {
      value: function () {
        refuse(`${reason} (${name})`);
      },
    });
  }
}

function installGuards() {
  const realSocket = "a real socket is not allowed: use net.connect with the client's nodes";
  forbid(workerThreads, ["Worker"], "a thread is not allowed: it would run outside virtual time");
  forbid(
    childProcess,
    ["spawn", "spawnSync", "exec", "execSync", "execFile", "execFileSync", "fork"],
    "a child process is not allowed: it would run outside virtual time",
  );
  forbid(net.Socket.prototype, ["connect"], realSocket);
  forbid(net.Server.prototype, ["listen"], realSocket);
  forbid(dgram, ["createSocket", "Socket"], realSocket);
  forbid(globalThis, ["fetch"], realSocket);
  forbid(tls, ["connect"], "TLS is not allowed: the simulated nodes use plain TCP");
  for (const owner of [dns, dns.promises, dns.Resolver.prototype, dns.promises.Resolver.prototype]) {
    const queries = Object.keys(owner).filter((name) => /^(lookup|resolve|reverse)/.test(name));
    forbid(owner, queries, "a DNS query is not allowed: connect to the client's nodes by name");
  }
}

module.exports = { installGuards };
