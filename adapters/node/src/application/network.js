// Leads each connection of a simulated process to Redis, PostgreSQL, its own servers or a host of sim.http(), and refuses any other.
"use strict";
const http = require("node:http");
const https = require("node:https");
const net = require("node:net");
const tls = require("node:tls");
const { refuse, wording } = require("../errors");
const { forbid } = require("../guards");
const { VirtualSocket } = require("../sockets");
const { addressOf, databaseAt } = require("./addresses");
const { otherServices, unknownHost } = require("./advice");
const { bridge } = require("./bridge");
const { issuer, issuing } = require("./causes");
const { HttpSocket, forgetConnections } = require("./http/connection");
const { installFetch } = require("./http/fetch");
const { refuseInHandler } = require("./http/handler");
const { connectToOwn, installOwnServers, isLoopback } = require("./own-servers");
const { PostgresSocket } = require("./postgres/socket");
const { currentProcess } = require("./process");

/** Taken before the guards of a simulation replace them. */
const clients = [http, https].map((owner) => ({ owner, request: owner.request, get: owner.get, agent: owner.globalAgent }));

/** @type {(address: import("./addresses").Address, isTls: boolean) => VirtualSocket} */
function socketTo(address, isTls) {
  const current = currentProcess() ?? refuse(`a connection is opened outside any client: ${wording.ownConnection}`);
  refuseInHandler("a connection");
  const [host, port] = [(address.host || "localhost").toLowerCase(), Number(address.port)];
  const database = databaseAt(address);
  if (database && isTls) refuse(`TLS is not allowed: ${otherServices}`);
  if (database === "redis") return new VirtualSocket(current.hosts[0], 6379);
  if (database === "postgres") return new PostgresSocket(current);
  const isLocal = isLoopback(host) || host === current.name.toLowerCase();
  const own = address.path ? current.servers.get(address.path) : isLocal && current.servers.get(port);
  if (own) return isTls ? refuse("TLS to a process's own server is not simulated: listen with node:http") : connectToOwn(own, port);
  if (address.path) refuse(`a real socket to ${address.path} is not allowed: ${otherServices}`);
  const name = net.isIPv6(host) ? `[${host}]` : host;
  const service = current.httpServices.get(`${name}:${port}`) ?? current.httpServices.get(name);
  if (!service) refuse(unknownHost(name, port) + (isLocal ? ". A server of the application is reached only by the process that has started it" : ""));
  return new HttpSocket(host, port, isTls, service, current);
}

/** @param {unknown[]} args */
function connect(args, isTls = false) {
  const { listener, timeout, signal, ...address } = addressOf(args);
  const socket = socketTo(address, isTls);
  if (listener) socket.once(isTls ? "secureConnect" : "connect", listener);
  if (timeout) socket.setTimeout(timeout);
  signal?.addEventListener("abort", () => socket.destroy(signal.reason), { once: true });
  return socket;
}

/**
 * An agent may hold a request back, so the stack of its connection does not tell who issued it.
 * @param {(...args: any[]) => http.ClientRequest} request
 */
function traced(request) {
  return (/** @type {unknown[]} */ ...args) => {
    const frames = issuer();
    return issuing(frames, () => request(...args)).once("socket", (socket) => {
      if (socket instanceof HttpSocket) socket.frames = frames;
    });
  };
}

function installNetwork() {
  const createConnection = (/** @type {unknown[]} */ ...args) => connect(args);
  Object.assign(net, { connect: createConnection, createConnection });
  Object.assign(http.Agent.prototype, { createConnection });
  Object.assign(tls, { connect: (/** @type {unknown[]} */ ...args) => connect(args, true) });
  net.Socket.prototype.connect = function (/** @type {unknown[]} */ ...args) {
    const { listener, ...address } = addressOf(args);
    if (this instanceof tls.TLSSocket) refuse("TLS is not allowed, except through tls.connect() to a host of sim.http()");
    if (listener) this.once("connect", listener);
    return bridge(this, connect([address]));
  };
  for (const { owner, request, get } of clients) Object.assign(owner, { request: traced(request), get: traced(get) });
  forbid(require("node:http2"), /^connect$/, "HTTP is not allowed in version 2: sim.http() speaks HTTP/1.1. Otherwise use sim.recorder()");
  forbid(globalThis, /^WebSocket$/, "HTTP is not allowed (%s): sim.http() answers only plain requests. Otherwise use sim.recorder()");
  installFetch();
  installOwnServers();
}

/** The requests that a run has left unanswered would stay in Node.js for ever. */
function resetNetwork() {
  forgetConnections();
  for (const { owner, agent } of clients) owner.globalAgent = Object.assign(agent, { sockets: {}, requests: {}, totalSocketCount: 0 });
}

module.exports = { installNetwork, resetNetwork };
