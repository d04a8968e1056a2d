// A client's connection in the test runner. A pool hands it to isolated hooks and ordinary tests in turn, so each write is judged.
"use strict";
const { AsyncResource } = require("node:async_hooks");
const { Readable } = require("node:stream");
const { setImmediate } = require("node:timers");
const { currentHook } = require("../test-context");
const { isInIsolatedHook, isIsolated, openConnections, refusal, withhold } = require("./hooks");
const { Postgres } = require("./postgres");
const { Redis } = require("./redis");
const { warn } = require("./warnings");

const { uptime } = process;
/** A request without a reply for so long is taken to be a blocking one. */
const busySeconds = 1;

/** @type {(bytes: string) => import("./protocol").Protocol | undefined} */
const protocolOf = (bytes) => (Redis.begins(bytes) ? new Redis() : Postgres.begins(bytes) ? new Postgres(bytes) : undefined);

/** @param {string} bytes */
const isGoodbye = (bytes) => protocolOf(bytes)?.split(bytes)[0]?.kind === "goodbye";

class Connection {
  /** @type {import("./protocol").Protocol | undefined} follows the writes for as long as they are withheld */
  #protocol;
  /** @type {{isReply: boolean, take: () => unknown}[]} in the order of the requests */
  #steps = [];
  /** @type {number | undefined} since when the server owes a reply */
  #askedAt;
  #createdAt = uptime();
  #socket;
  #write;
  #lazy;

  /**
   * @param {import("node:net").Socket} socket
   * @param {Function} write the one that reaches the server
   * @param {import("./lazy-socket").LazySocket} [lazy] what the socket leads to, if an isolated hook has opened it
   */
  constructor(socket, write, lazy) {
    this.#socket = socket;
    this.#write = write;
    this.#lazy = lazy;
    openConnections.add(this);
    socket.once("close", () => openConnections.delete(this));
  }

  isBusy() {
    const since = this.#socket.connecting ? this.#createdAt : this.#askedAt;
    return since !== undefined && uptime() - since < busySeconds;
  }

  onData() {
    this.#askedAt = undefined;
    if (this.#steps.length > 0) setImmediate(() => this.#advance());
  }

  /**
   * @param {any[]} args of socket.write
   * @returns {boolean}
   */
  write(args) {
    const isUnopened = this.#lazy?.isOpened === false;
    if (isIsolated() || isUnopened || currentHook()) {
      const bytes = Buffer.from(args[0], typeof args[1] === "string" ? /** @type {BufferEncoding} */ (args[1]) : undefined).toString("latin1");
      if (isIsolated() || (isUnopened && isGoodbye(bytes))) {
        if (this.#withhold(bytes, args.find((arg) => typeof arg === "function"))) return true;
      } else if (currentHook() && protocolOf(bytes) && !isGoodbye(bytes)) {
        warn("a hook around both application tests and ordinary tests has used a real server. Move it into a describe() of the ordinary tests");
      }
    }
    if (isUnopened) this.#lazy?.open(this.#protocol);
    this.#protocol = undefined;
    if (this.#steps.length === 0) return this.#send(...args);
    this.#enqueue(() => this.#send(...args));
    return true;
  }

  /** @type {(bytes: string, onWritten?: () => void) => boolean} false if they are not the hook's */
  #withhold(bytes, onWritten) {
    const protocol = (this.#protocol ??= protocolOf(bytes));
    if (!protocol) {
      if (isInIsolatedHook()) this.#socket.destroy(refusal("a request to a server"));
      return isInIsolatedHook();
    }
    if (protocol.isPassword(bytes)) return false;
    const unopened = this.#lazy?.isOpened ? undefined : this.#lazy;
    for (const { bytes: request, kind, reply } of protocol.split(bytes)) {
      if (!unopened && (kind === "handshake" || kind === "goodbye")) {
        this.#enqueue(() => this.#send(request, "latin1"));
        continue;
      }
      if (kind === "handshake" || kind === "setting") unopened?.preamble.push(request);
      if (kind !== "goodbye") withhold(protocol.name);
      if (reply) this.#enqueue(() => Readable.prototype.push.call(this.#socket, Buffer.from(reply, "latin1")), true);
      if (kind === "goodbye") setImmediate(() => unopened?.push(null));
    }
    if (onWritten) this.#enqueue(onWritten);
    return true;
  }

  /** @type {(...args: unknown[]) => boolean} */
  #send(...args) {
    this.#askedAt = uptime();
    return this.#write.apply(this.#socket, args);
  }

  /** @param {() => unknown} take */
  #enqueue(take, isReply = false) {
    this.#steps.push({ isReply, take: AsyncResource.bind(take) });
    setImmediate(() => this.#advance());
  }

  /** Steps that these steps cause wait for the next turn, or a client that polls would block the event loop. */
  #advance() {
    for (let left = this.#steps.length; left > 0; left--) {
      if (this.#socket.writable && this.#steps[0].isReply && this.#askedAt !== undefined) return;
      const [{ take }] = this.#steps.splice(0, 1);
      if (this.#socket.writable) take();
    }
  }
}

module.exports = { Connection, protocolOf };
