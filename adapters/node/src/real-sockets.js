// A worker's connections: n1, n2, ... lead to the servers of LOCKSTEP_NODES, and nothing else can be reached.
"use strict";
const net = require("node:net");
const { nodeAt } = require("./dns");
const { refuse } = require("./errors");
const { running } = require("./running");

/** @typedef {{host?: string, port?: number | string, path?: string}} Address */

const servers = (process.env.LOCKSTEP_NODES ?? "").split(",").map((address) => {
  const colon = address.lastIndexOf(":");
  return { host: address.slice(0, colon), port: Number(address.slice(colon + 1)) };
});
const nodes = servers.map((_, index) => ({ host: `n${index + 1}`, port: 6379 }));

/** @param {Address} address */
function serverAt({ host, port, path }) {
  host ||= "localhost";
  const name = nodeAt(host);
  const server = servers.find((it, index) => nodes[index].host === name || (it.host === host && it.port === Number(port)));
  if (server && !path) return server;
  const hosts = nodes.map((node) => node.host).join(", ");
  return refuse(`a connection to ${path || `${host}:${port}`} is not allowed: connect to the client's nodes (${hosts})`);
}

/**
 * @param {any[]} args options, a path, or a port and a host
 * @returns {Address}
 */
function optionsOf([first, second]) {
  if (typeof first === "object" && first) return first;
  if (typeof first === "string" && Number.isNaN(Number(first))) return { path: first };
  return { port: first, host: typeof second === "string" ? second : undefined };
}

function installRedirection() {
  const connect = /** @type {(...args: unknown[]) => net.Socket} */ (net.Socket.prototype.connect);
  net.Socket.prototype.connect = function (/** @type {any[]} */ ...given) {
    const args = Array.isArray(given[0]) ? given[0] : given; // net.connect passes an array
    const options = optionsOf(args);
    const server = serverAt(options);
    // Faults are out of a worker's sight, so any exception may be due to one from now on.
    running.process.disturbed = true;
    // A listener for "data" would start the flow before the client reads.
    this.push = (chunk, encoding) => {
      running.process.hasReceived ||= chunk !== null;
      return net.Socket.prototype.push.call(this, chunk, encoding);
    };
    return connect.call(this, { ...options, ...server }, args.find((arg) => typeof arg === "function"));
  };
}

module.exports = { installRedirection, nodes };
