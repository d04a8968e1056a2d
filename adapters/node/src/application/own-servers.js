// The servers that a process starts, as supertest does. Only that process reaches them, in memory and at once.
"use strict";
const http = require("node:http");
const net = require("node:net");
const { refuse } = require("../errors");
const { VirtualSocket } = require("../sockets");
const { trackEnd } = require("./http/connection");
const { currentProcess } = require("./process");

const firstFreePort = 49152;

/** @param {string} host */
const isLoopback = (host) => /^(localhost|(::ffff:)?127(\.\d+){3}|0\.0\.0\.0|::1?)$/.test(host);

class LocalSocket extends VirtualSocket {
  /** @type {LocalSocket | undefined} */
  peer;
  #hasEnded = false;

  _open() {
    trackEnd(this);
  }

  /** @param {(peer: LocalSocket) => void} action */
  #tell(action) {
    setImmediate(() => this.peer && !this.peer.destroyed && action(this.peer));
  }

  #hangUp() {
    if (!this.#hasEnded) this.#tell((peer) => peer.onClosed());
    this.#hasEnded = true;
  }

  /** @type {VirtualSocket["_send"]} */
  _send(_, chunk) {
    const bytes = chunk.toString("latin1");
    this.#tell((peer) => peer.onData(bytes));
  }

  /** @type {VirtualSocket["_final"]} */
  _final(done) {
    this.#hangUp();
    done();
  }

  /** @type {VirtualSocket["_destroy"]} */
  _destroy(error, done) {
    this.#hangUp();
    super._destroy(error, done);
  }
}

/** @type {(server: any, port: number) => VirtualSocket} */
function connectToOwn(server, port) {
  const client = new LocalSocket("127.0.0.1", port);
  const accepted = new LocalSocket("127.0.0.1", client.localPort);
  client.peer = Object.assign(accepted, { peer: client, connecting: false, localPort: port, allowHalfOpen: server.allowHalfOpen, server });
  server._connections++;
  accepted.once("close", () => {
    server._connections--;
    server._emitCloseIfDrained();
  });
  setImmediate(() => {
    server.emit("connection", accepted);
    if (!client.destroyed) client.onConnected();
  });
  return client;
}

/** @param {any} server of node:http, which would enforce its timeouts and date its responses by the real clock */
function keepFromRealTime(server) {
  const timer = Object.getOwnPropertySymbols(server).find(({ description }) => /connectionsCheckingInterval/i.test(description ?? ""));
  if (timer) server[timer]?.close();
  if (!server.listeners("request").includes(omitDate)) server.prependListener("request", omitDate);
}

/** @type {http.RequestListener} */
const omitDate = (_, response) => void (response.sendDate = false);

/**
 * @this {any}
 * @param {any[]} args
 */
function listen(...args) {
  const { servers } = currentProcess() ?? refuse("a package in the option shared must not start a server");
  if (this.listening) throw Object.assign(new Error("Listen method has been called more than once without closing."), { code: "ERR_SERVER_ALREADY_LISTEN" });
  const [first, second] = args.filter((arg) => typeof arg !== "function");
  const isPath = typeof first === "string" && Number.isNaN(Number(first));
  const { port, host, path, signal } = Object(first) === first ? first : Object(isPath ? { path: first } : { port: first, host: second });
  let key = path ?? Number(port);
  for (let free = firstFreePort; !key; free++) if (!servers.has(free)) key = free;
  if (typeof args.at(-1) === "function") this.once("listening", args.at(-1));
  if (servers.has(key)) {
    const error = Object.assign(new Error(`listen EADDRINUSE: address already in use ${key}`), { code: "EADDRINUSE", syscall: "listen", port });
    process.nextTick(() => this.emit("error", error));
    return this;
  }
  const address = typeof host !== "string" ? "::" : net.isIP(host) ? host : "127.0.0.1";
  const getsockname = (/** @type {object} */ result) => void Object.assign(result, { address, family: `IPv${net.isIP(address)}`, port: key });
  servers.set(key, this);
  this._pipeName = path;
  this._handle = { ...(!path && { getsockname }), close: () => servers.delete(key), ref() {}, unref() {} };
  signal?.addEventListener("abort", () => this.close(), { once: true });
  process.nextTick(() => {
    if (this.listening) this.emit("listening");
    keepFromRealTime(this);
  });
  return this;
}

function installOwnServers() {
  Object.assign(net.Server.prototype, { listen });
  // The global agent would hand the connection to another process.
  Object.assign(http.Agent.prototype, { keepSocketAlive: () => false });
}

module.exports = { connectToOwn, installOwnServers, isLoopback };
