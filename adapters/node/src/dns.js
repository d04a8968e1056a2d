// The names of the client's nodes resolve, to addresses that only the virtual sockets know.
"use strict";
const dns = require("node:dns");
const { promisify } = require("node:util");
const { redisOnly, refuse } = require("./errors");
const { running } = require("./process");

/** @param {number} index of a node */
const addressAt = (index) => `10.0.${(index + 1) >> 8}.${(index + 1) & 255}`;

/**
 * The name of the running client's node with this name or address.
 * @param {string} host
 * @param {number | string} [port]
 */
function nodeAt(host, port) {
  const { hosts, portOfAnyHost } = running.process;
  if (portOfAnyHost) return Number(port ?? portOfAnyHost) === portOfAnyHost ? hosts[0] : undefined;
  return hosts.find((name, index) => host === name || host === addressAt(index));
}

/**
 * @param {string} host
 * @param {{all?: boolean}} [options]
 */
function find(host, options) {
  const { hosts } = running.process;
  const node = nodeAt(host) ?? refuse(`a DNS query for ${host} is not allowed: ${redisOnly(hosts)}`);
  const found = { address: addressAt(hosts.indexOf(node)), family: 4 };
  return options?.all ? [found] : found;
}

/** @type {(host: string, ...args: any[]) => void} */
function lookup(host, ...args) {
  const callback = args.pop();
  const found = find(host, args[0]);
  if (Array.isArray(found)) setImmediate(callback, null, found);
  else setImmediate(callback, null, found.address, found.family);
}

function installLookup() {
  /** @type {(...args: Parameters<typeof find>) => Promise<unknown>} */
  const promised = async (host, options) => find(host, options);
  Object.assign(dns, { lookup: Object.assign(lookup, { [promisify.custom]: promised }) });
  Object.assign(dns.promises, { lookup: promised });
}

module.exports = { installLookup, nodeAt };
