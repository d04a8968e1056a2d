// Observes pg. Its pools and clients queue statements, so the stack of a write does not tell who issued it.
"use strict";
const { refuse } = require("../../errors");
const { issuer, issuing } = require("../causes");
const { attribute } = require("../frames");
const { refuseInHandler } = require("../http/handler");

/** Marks the prototypes of Client and Pool. A fake with the same methods is memory like any other. */
const mark = Symbol("pg");

/** @type {(owner: any, name: string, wrapper: (call: Function, self: any, ...args: any[]) => unknown) => void} */
function around(owner, name, wrapper) {
  const original = owner[name];
  if (typeof original !== "function") return;
  owner[name] = function (/** @type {unknown[]} */ ...args) {
    return wrapper(original.bind(this), this, ...args);
  };
}

/** @param {any} query that has just been queued */
function trace(query) {
  refuseInHandler("SQL");
  const frames = issuer();
  around(query, "submit", (submit, _, connection) => issuing(frames, () => submit(connection)));
  around(query, "handleError", (handle, _, error, connection) => {
    attribute(error, frames);
    return handle(error, connection);
  });
}

/** @param {object} prototype */
function observeClient(prototype) {
  const traced = new WeakSet();
  around(prototype, "_pulseQueryQueue", (pulse, client) => {
    const query = (client._queryQueue ?? client.queryQueue)?.at(-1);
    if (query && !traced.has(query)) {
      traced.add(query);
      trace(query);
    }
    return pulse();
  });
  around(prototype, "connect", (connect, client, ...args) =>
    client.ssl ? refuse("TLS is not allowed: connect to sim.postgresUrl, without the option ssl") : connect(...args),
  );
}

/** @param {object} prototype */
function observePool(prototype) {
  around(prototype, "connect", (connect, _, callback) => {
    refuseInHandler("SQL");
    if (!callback) return connect();
    const frames = issuer();
    return connect((/** @type {unknown[]} */ ...results) => issuing(frames, () => callback(...results)));
  });
  // An open connection keeps no process alive, and so neither does the timer that would close it.
  around(prototype, "_release", (release, pool, ...args) => {
    release(...args);
    pool._idle?.at(-1)?.timeoutId?.unref();
  });
}

/** @type {(file: string, exports: any) => void} */
function observePg(file, exports) {
  const observe = file.endsWith("/pg/lib/client.js") ? observeClient : file.endsWith("/pg-pool/index.js") && observePool;
  if (!observe || !exports?.prototype || mark in exports.prototype) return;
  Object.defineProperty(exports.prototype, mark, { value: true });
  observe(exports.prototype);
}

/**
 * Whether it is a client or pool of pg, or Prisma's client, which keeps its pool out of sight.
 * @param {object} value
 */
const isSqlClient = (value) => mark in value || ("$connect" in value && Object.hasOwn(value, "_engineConfig"));

module.exports = { isSqlClient, observePg };
