// Connections over the simulated network, in the place of net.connect.
"use strict";
const net = require("node:net");
const { Duplex } = require("node:stream");
const { nodeAt } = require("./dns");
const { redisOnly, refuse, wording } = require("./errors");
const { loader, running } = require("./process");

/** @typedef {(error?: Error | null) => void} Done */

/** Stands in for net.Socket. */
class VirtualSocket extends Duplex {
  connecting = true;
  awaitsReply = false;
  /** @type {{frames: import("./application/frames").Frame[]}[]} the unanswered requests, if the socket follows them */
  waits = [];
  bytesRead = 0;
  bytesWritten = 0;
  localAddress = "127.0.0.1";
  localFamily = "IPv4";
  remoteFamily = "IPv4";
  #owner = running.process;
  #id = ++this.#owner.socketsOpened;
  /** @type {import("./timers").Timeout | undefined} */
  #idleTimer;

  /**
   * @param {string} host
   * @param {number} port
   */
  constructor(host, port) {
    super({ allowHalfOpen: false, emitClose: false });
    this.remoteAddress = host;
    this.remotePort = port;
    this.localPort = 32768 + (this.#id % 28000);
    this._open(this.#owner, this.#id);
  }

  /**
   * A connection to another service than Redis replaces this and `_send`. Its own fields do not exist yet.
   * @type {(owner: import("./process").Process, socket: number) => void}
   */
  _open(owner, socket) {
    owner.sockets.set(socket, this);
    owner.actions.push({ do: "connect", socket, host: this.remoteAddress });
  }

  /** @type {(socket: number, chunk: Buffer) => void} */
  _send(socket, chunk) {
    this.#owner.write(socket, chunk.toString("latin1"));
  }

  onConnected() {
    this.connecting = false;
    this.#idleTimer?.refresh();
    this.emit("connect");
    this.emit("ready");
  }

  /** @param {string} bytes */
  onData(bytes) {
    this.awaitsReply = false;
    this.bytesRead += bytes.length;
    this.#owner.hasReceived = true;
    this.#idleTimer?.refresh();
    this.push(Buffer.from(bytes, "latin1"));
  }

  onClosed() {
    this.#owner.sockets.delete(this.#id);
    if (this.connecting) {
      const error = new Error(`connect ECONNREFUSED ${this.remoteAddress}:${this.remotePort}`);
      this.destroy(Object.assign(error, { code: "ECONNREFUSED", syscall: "connect" }));
    } else {
      this.#endOfInput();
    }
  }

  #endOfInput() {
    this.push(null);
    this.read(0);
  }

  #close() {
    if (this.#owner.sockets.delete(this.#id)) this.#owner.actions.push({ do: "close", socket: this.#id });
  }

  _read() {}

  /**
   * @param {Buffer} chunk
   * @param {BufferEncoding} encoding
   * @param {Done} done
   */
  _write(chunk, encoding, done) {
    if (this.#owner !== running.process) {
      refuse(`a connection is shared between clients or runs: ${wording.ownConnection}`);
    }
    if (this.connecting) {
      this.once("connect", () => this._write(chunk, encoding, done));
      return;
    }
    this.#idleTimer?.refresh();
    this.awaitsReply = true;
    this.bytesWritten += chunk.length;
    this._send(this.#id, chunk);
    done();
  }

  /**
   * There is no half-closed state: replies that are still to come are lost.
   * @param {Done} done
   */
  _final(done) {
    this.#close();
    this.#endOfInput();
    done();
  }

  /**
   * @param {Error | null} error
   * @param {Done} done
   */
  _destroy(error, done) {
    this.connecting = false;
    this.setTimeout(0);
    this.#close();
    done(error);
    process.nextTick(() => this.emit("close", Boolean(error)));
  }

  /**
   * @param {number} ms
   * @param {() => void} [listener]
   */
  setTimeout(ms, listener) {
    this.#owner.timers.clear(this.#idleTimer);
    this.#idleTimer = ms > 0 ? this.#owner.timers.add(() => this.emit("timeout"), ms, [], false) : undefined;
    if (listener && ms > 0) this.once("timeout", listener);
    else if (listener) this.off("timeout", listener);
    return this;
  }

  get pending() {
    return this.connecting || this.destroyed;
  }

  get readyState() {
    if (this.connecting) return "opening";
    return this.writable ? (this.readable ? "open" : "writeOnly") : this.readable ? "readOnly" : "closed";
  }

  address() {
    return { address: this.localAddress, family: this.localFamily, port: this.localPort };
  }

  destroySoon() {
    this.end(() => this.destroy());
  }

  resetAndDestroy() {
    return this.destroy();
  }

  setNoDelay() {
    return this;
  }

  setKeepAlive() {
    return this;
  }

  ref() {
    return this;
  }

  unref() {
    return this;
  }
}

/** @param {unknown[]} args options, or a port and a host, and then perhaps a listener */
function connect(...args) {
  const [first, second] = args;
  const options = /** @type {{host?: string, port?: number, path?: string, timeout?: number, signal?: AbortSignal}} */ (
    typeof first === "object" ? first : { port: first, host: typeof second === "string" ? second : undefined }
  );
  const { host = "localhost", port = 6379, path, timeout, signal } = options;
  const { hosts } = running.process;
  if (running.process === loader) {
    refuse(`a connection is opened outside any client: ${wording.ownConnection}`);
  }
  const node = path ? undefined : nodeAt(host, port);
  if (!node) refuse(`a real socket to ${path || `${host}:${port}`} is not allowed: ${redisOnly(hosts)}`);
  const socket = new VirtualSocket(node, port);
  const listener = args.at(-1);
  if (typeof listener === "function") socket.once("connect", () => listener.call(socket));
  if (timeout) socket.setTimeout(timeout);
  signal?.addEventListener("abort", () => socket.destroy(signal.reason), { once: true });
  return socket;
}

function installSockets() {
  Object.assign(net, { connect, createConnection: connect });
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(net.Socket.prototype))) {
    if (typeof value !== "function" || name.startsWith("_") || name in VirtualSocket.prototype) continue;
    Reflect.set(VirtualSocket.prototype, name, () => refuse(`socket.${name}() is not simulated`));
  }
}

module.exports = { VirtualSocket, installSockets };
