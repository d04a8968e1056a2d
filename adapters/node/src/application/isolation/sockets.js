// Puts a Connection in front of each real socket that a client has in the test runner.
"use strict";
const net = require("node:net");
const tls = require("node:tls");
const { addressOf, databaseAt, isPlaceholder } = require("../addresses");
const { outsideProcess } = require("../advice");
const { bridge } = require("../bridge");
const { asRunner, currentBody } = require("../test-context");
const { isAwake, isBackground, isLeftBySetup, isOrdinary, loosen, soonWhenAwake } = require("./background");
const { Connection, protocolOf, socketRefusal } = require("./connection");
const { isInIsolatedHook, isIsolated, refusal } = require("./hooks");
const { LazySocket } = require("./lazy-socket");
const { warn, warnOfPlaceholder } = require("./warnings");

const { prototype } = net.Socket;
const { connect, end, push, write } = prototype;
const { connect: connectTls } = tls;
/** @type {WeakMap<net.Socket, Connection | undefined>} undefined for the socket behind a LazySocket */
const connections = new WeakMap();

/** @type {(socket: net.Socket, lazy?: LazySocket) => unknown} */
const track = (socket, lazy) => connections.set(socket, new Connection(socket, write, lazy));

const mayConnect = () => isOrdinary() && !isInIsolatedHook();

/** @param {any} socket */
const isOfClient = (socket) => socket instanceof net.Socket && !Reflect.get(socket, "server") && !("fd" in socket);

/** @type {(socket: net.Socket, args: unknown[], open: (address: any) => net.Socket, event: string) => net.Socket} */
function connectLazily(socket, args, open, event) {
  const { listener, ...address } = addressOf(args);
  if (!address.path && [80, 443].includes(Number(address.port))) currentBody()?.refuse(outsideProcess("HTTP"));
  const lazy = new LazySocket(address, () => {
    const real = asRunner(() => open({ ...address, signal: undefined, timeout: undefined }));
    connections.set(real, undefined);
    return real;
  });
  track(bridge(socket, lazy), lazy);
  if (listener) socket.once(event, listener);
  if (event !== "connect") lazy.on("connect", () => socket.emit(event));
  if (isBackground() && !databaseAt(address)) lazy.on("connect", () => soonWhenAwake(() => connections.get(socket)?.openIfSilent()));
  const referencer = (/** @type {boolean} */ isReferenced) => () => {
    lazy.setReferenced(isReferenced);
    return socket;
  };
  Object.assign(socket, { ref: referencer(true), unref: referencer(false) });
  return isInIsolatedHook() ? socket : loosen(socket);
}

const warnOfSetup = () =>
  warn("a real connection was opened before lockstep-adapter/test was imported, as by a setup file. Outside hooks and tests, it reaches its server");

/** Those of a setup file, or of an import above the adapter's. */
function trackEarlierSockets() {
  /** @type {any[]} */
  const handles = Reflect.get(process, "_getActiveHandles")();
  const pipes = handles.flatMap((handle) => handle.stdio ?? []);
  for (const socket of handles.filter((handle) => isOfClient(handle) && handle.writable && !pipes.includes(handle))) {
    track(socket);
    warnOfSetup();
  }
}

/**
 * Two kinds have not been seen to connect: a TLS socket around another one, and an earlier one that was unreferenced. Only its
 * protocol tells such a Unix socket from a pipe.
 * @type {(socket: net.Socket, written: any) => Connection | undefined}
 */
function connectionOf(socket, written) {
  const isNew = !connections.has(socket) && isOfClient(socket) && !socket.pending;
  if (isNew && (socket.remotePort || ((isIsolated() || currentBody()) && protocolOf(Buffer.from(written).toString("latin1"))))) track(socket);
  return connections.get(socket);
}

function guardSockets() {
  trackEarlierSockets();
  prototype.connect = function (/** @type {unknown[]} */ ...args) {
    if (mayConnect() || (this instanceof tls.TLSSocket && isBackground() && isAwake())) {
      if (isPlaceholder(addressOf(args))) warnOfPlaceholder();
      if (isLeftBySetup()) warnOfSetup();
      track(this);
      return Reflect.apply(connect, this, args);
    }
    if (!(this instanceof tls.TLSSocket)) return connectLazily(this, args, (address) => Reflect.apply(connect, new net.Socket(), [address]), "connect");
    process.nextTick(() => this.destroy(isInIsolatedHook() ? refusal("a request to a server") : socketRefusal(addressOf(args))));
    return Object.assign(this, { connecting: true });
  };
  tls.connect = (/** @type {any[]} */ ...args) => {
    if (mayConnect() || args.some((options) => options?.socket)) return Reflect.apply(connectTls, tls, args);
    return connectLazily(new net.Socket(), args, connectTls, "secureConnect");
  };
  prototype.write = function (/** @type {unknown[]} */ ...args) {
    const connection = connectionOf(this, args[0]);
    if (!connection || !this.writable) return Reflect.apply(write, this, args);
    return connection.write(args);
  };
  prototype.end = function (/** @type {any[]} */ ...args) {
    if (!args[0] || typeof args[0] === "function" || !connectionOf(this, args[0])) return Reflect.apply(end, this, args);
    Reflect.apply(this.write, this, args.filter((arg) => typeof arg !== "function"));
    return Reflect.apply(end, this, args.filter((arg) => typeof arg === "function"));
  };
  prototype.push = function (chunk, encoding) {
    connections.get(this)?.onData();
    return push.call(this, chunk, encoding);
  };
}

module.exports = { guardSockets };
