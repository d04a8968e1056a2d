// Which simulated server an address leads to.
"use strict";

/** @typedef {{host?: string, port?: number | string, path?: string | null, timeout?: number, signal?: AbortSignal}} Address */

const redisUrl = "redis://lockstep:6379/0";
const postgresUrl = "postgresql://lockstep@lockstep:5432/lockstep";

/**
 * @param {any[]} args of net.connect, socket.connect or tls.connect
 * @returns {Address & {listener?: () => void}}
 */
function addressOf(args) {
  const [first, second] = args;
  if (Array.isArray(first)) return addressOf(first); // as net.connect passes them on
  const options = { ...args.find((arg) => typeof arg === "object"), listener: args.find((arg) => typeof arg === "function") };
  if (typeof first === "object") return options;
  if (Number.isNaN(Number(first))) return { ...options, path: first };
  return { ...options, port: first, ...(typeof second === "string" && { host: second }) };
}

/** @param {Address} address */
function databaseAt({ port = 6379, path }) {
  if (path) return path.endsWith(".s.PGSQL.5432") ? "postgres" : undefined;
  return Number(port) === 5432 ? "postgres" : Number(port) === 6379 ? "redis" : undefined;
}

/** @param {Address} address */
const isPlaceholder = ({ host, port }) => `${host}:${port}` === new URL(redisUrl).host;

/** @param {string} url */
const isPostgresUrl = (url) => /^(\w+\+)?(postgres(ql)?|postgis|pg)(\+\w+)?:/i.test(url);

module.exports = { addressOf, databaseAt, isPlaceholder, isPostgresUrl, postgresUrl, redisUrl };
