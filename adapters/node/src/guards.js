// Refuses what would run outside virtual time. This catches mistakes; it is no sandbox for hostile code.
"use strict";
const childProcess = require("node:child_process");
const crypto = require("node:crypto");
const dgram = require("node:dgram");
const dns = require("node:dns");
const fs = require("node:fs");
const http = require("node:http");
const http2 = require("node:http2");
const https = require("node:https");
const net = require("node:net");
const tls = require("node:tls");
const workerThreads = require("node:worker_threads");
const zlib = require("node:zlib");
const { redisOnly, refuse, wording } = require("./errors");
const { loader, running } = require("./process");

const isLoading = () => running.process === loader;

/** tsx compiles TypeScript in another thread or process. */
const isTranspiling = () => isLoading() && /node_modules.(esbuild|tsx)\b/.test(new Error().stack ?? "");

/**
 * @param {Record<string, any>} owner
 * @param {RegExp} pattern of the functions' names
 * @param {string} reason
 * @param {(...args: any[]) => boolean} [isAllowed]
 */
function forbid(owner, pattern, reason, isAllowed) {
  for (const name of Object.getOwnPropertyNames(owner).filter((name) => pattern.test(name))) {
    const original = isAllowed && owner[name];
    Object.defineProperty(owner, name, {
      writable: true,
      value: function (/** @type {unknown[]} */ ...args) {
        if (!isAllowed?.(...args)) refuse(reason.replace("%s", name));
        return new.target ? new original(...args) : original.apply(this, args);
      },
    });
  }
}

function installGuards() {
  const outside = "is not allowed: it would run outside virtual time (%s)";
  forbid(workerThreads, /^Worker$/, `a thread ${outside}${wording.insteadOfProcess}`, isTranspiling);
  forbid(childProcess, /^(spawn|exec|fork)/, `a child process ${outside}${wording.insteadOfProcess}`, isTranspiling);
  for (const owner of [workerThreads, globalThis]) {
    forbid(owner, /^(Message|Broadcast)Channel$/, `a message port ${outside}`, isLoading);
  }
  forbid(zlib, /^create/, `a compressing stream ${outside}. Use a function such as zlib.gzip`, isLoading);
  forbid(fs.promises, /^(open|opendir|glob)$/, `a file handle ${outside}. Use a function such as readFile`, isLoading);
  for (const owner of [fs, fs.promises]) forbid(owner, /^watch/, `watching a file ${outside}`);
  for (const owner of [crypto, Object.getPrototypeOf(crypto.subtle)]) {
    forbid(owner, /^generate(Key|Prime)/, "%s is not allowed: its result does not follow from the seed. Use randomBytes");
  }

  const realSocket = `a real socket is not allowed (%s): ${redisOnly()}`;
  forbid(net.Socket.prototype, /^connect$/, realSocket);
  forbid(net.Server.prototype, /^listen$/, realSocket);
  forbid(dgram, /^(createSocket|Socket)$/, realSocket);
  for (const owner of [http, https, http2]) forbid(owner, /^(request|get|connect)$/, `HTTP is not allowed: ${redisOnly()}`);
  forbid(globalThis, /^(fetch|WebSocket)$/, `HTTP is not allowed (%s): ${redisOnly()}`);
  forbid(tls, /^connect$/, `TLS is not allowed: ${redisOnly()}`);
  for (const owner of [dns, dns.promises, dns.Resolver.prototype, dns.promises.Resolver.prototype]) {
    forbid(owner, /^(lookupService|resolve|reverse)/, `a DNS query is not allowed (%s): ${redisOnly()}`);
  }
}

module.exports = { forbid, installGuards };
