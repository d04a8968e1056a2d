// A client's connection in the test runner. A pool hands it to imports, isolated hooks and ordinary tests in turn, so each write is judged.
"use strict";
const { AsyncResource } = require("node:async_hooks");
const { Readable } = require("node:stream");
const { setImmediate } = require("node:timers");
const { isPlaceholder } = require("../addresses");
const { otherServices, outsideProcess } = require("../advice");
const { connectionCommands } = require("../resp");
const { runnerName } = require("../runners/detect");
const { currentBody, currentHook } = require("../test-context");
const { isAwake, isBackground, isLoading, whenAwake } = require("./background");
const { isInIsolatedHook, isIsolated, noteAnswer, openConnections, refusal, withhold } = require("./hooks");
const { Postgres } = require("./postgres");
const { Redis } = require("./redis");
const { warn, warnAtOnce, warnOfPlaceholder } = require("./warnings");

const { uptime } = process;
/** A request without a reply for so long is taken to be a blocking one. */
const busySeconds = 1;

/** @type {(bytes: string) => import("./protocol").Protocol | undefined} */
const protocolOf = (bytes) => (Redis.begins(bytes) ? new Redis() : Postgres.begins(bytes) ? new Postgres(bytes) : undefined);

/** @param {string} bytes */
const isGoodbye = (bytes) => protocolOf(bytes)?.split(bytes)[0]?.kind === "goodbye";

/** @param {import("../addresses").Address} address */
const socketRefusal = ({ path, port }) => new Error(`a real socket to ${path || `port ${port}`} is not allowed: ${otherServices}`);

/** @param {string} what */
function refuseInBody(what) {
  try {
    currentBody()?.refuse(outsideProcess(what));
  } catch {
    // The test has failed with that error. Given to the client too, it might end the whole runner.
  }
}

class Connection {
  /** @type {import("./protocol").Protocol | undefined} follows the writes for as long as they are withheld */
  #protocol;
  /** @type {{isReply: boolean, isHeld: boolean, take: () => unknown}[]} in the order of the requests */
  #steps = [];
  /** @type {number | undefined} since when the server owes a reply */
  #askedAt;
  #hasAskedInfo = false;
  #createdAt = uptime();
  #socket;
  #write;
  #lazy;

  /**
   * @param {import("node:net").Socket} socket
   * @param {Function} write the one that reaches the server
   * @param {import("./lazy-socket").LazySocket} [lazy] what the socket leads to, unless an ordinary test has opened it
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

  /** In some protocols the server speaks first. */
  openIfSilent() {
    if (this.#lazy?.isOpened === false && !this.#protocol && this.#socket.writable) this.#lazy.open(undefined);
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
    if (currentBody() && !this.#lazy) return this.#refuse();
    if (isIsolated() || isUnopened || currentHook() || currentBody()) {
      const bytes = Buffer.from(args[0], typeof args[1] === "string" ? /** @type {BufferEncoding} */ (args[1]) : undefined).toString("latin1");
      if (currentBody() && !this.#protocol && !protocolOf(bytes)) return this.#refuse();
      if (isIsolated() || currentBody() || (isUnopened && this.#staysUnopened(bytes))) {
        if (this.#withhold(bytes, args.find((arg) => typeof arg === "function"))) return true;
      } else if (currentHook() && protocolOf(bytes) && !isGoodbye(bytes)) {
        warn("a hook around both application tests and ordinary tests has used a real server. Move it into a describe() of the ordinary tests");
      }
    }
    if (isUnopened) this.#lazy?.open(this.#protocol);
    this.#protocol = undefined;
    if (this.#steps.length === 0) return this.#send(...args);
    this.#release();
    this.#enqueue(() => this.#send(...args));
    return true;
  }

  #refuse() {
    refuseInBody("a real connection");
    this.#socket.unref();
    return false;
  }

  get #leadsNowhere() {
    return isPlaceholder(this.#lazy?.address ?? {});
  }

  /** @param {string} bytes */
  #staysUnopened(bytes) {
    if (isGoodbye(bytes) || this.#leadsNowhere) return true;
    if (!isBackground()) return false;
    // The rest of a transaction must not run without its beginning.
    if (!isAwake() || this.#protocol?.isInTransaction) return true;
    // Ordinary tests that never use a client need no server. ioredis ends its handshake with INFO.
    const requests = protocolOf(bytes)?.split(bytes) ?? [];
    return requests.length > 0 && requests.every(({ kind, command }) => kind === "handshake" || (command === "INFO" && !this.#hasAskedInfo));
  }

  /** @type {(bytes: string, onWritten?: () => void) => boolean} false if they are to be sent after all */
  #withhold(bytes, onWritten) {
    const protocol = (this.#protocol ??= protocolOf(bytes));
    const unopened = this.#lazy?.isOpened ? undefined : this.#lazy;
    if (!protocol) {
      if (isInIsolatedHook()) this.#socket.destroy(refusal("a request to a server"));
      else if (unopened) this.#socket.destroy(socketRefusal(unopened.address));
      return this.#socket.destroyed;
    }
    if (protocol.isPassword(bytes)) return false;
    if (isIsolated()) this.#release();
    for (const { bytes: request, command, kind, reply } of protocol.split(bytes, isIsolated())) {
      if (!unopened && (kind === "handshake" || kind === "goodbye")) {
        this.#enqueue(() => this.#send(request, "latin1"));
        continue;
      }
      const isRoutine = kind === "handshake" || kind === "goodbye" || connectionCommands.has(command ?? "");
      if (kind === "handshake" || (kind === "setting" && !currentBody())) unopened?.preamble.push(request);
      if (kind !== "goodbye" && (isRoutine ? isInIsolatedHook() : isIsolated())) withhold(protocol.name);
      if (kind === "goodbye") this.#release();
      this.#hasAskedInfo ||= command === "INFO";
      noteAnswer(!isRoutine && kind !== "setting");
      const isHeld = !isRoutine && !isIsolated() && this.#onRequestOutsideHook(protocol.name, kind, command);
      if (reply) this.#enqueue(() => Readable.prototype.push.call(this.#socket, Buffer.from(reply, "latin1")), true, isHeld);
      if (kind === "goodbye") setImmediate(() => unopened?.push(null));
    }
    if (onWritten) this.#enqueue(onWritten);
    return true;
  }

  /**
   * Refuses a withheld request, or warns of it.
   * @type {(what: string, kind: string, command?: string) => boolean} whether its reply is held back, so that a loop comes to rest
   */
  #onRequestOutsideHook(what, kind, command) {
    if (currentBody()) {
      // Jest loads modules itself, out of sight of observeClients.
      if (!command || runnerName === "Jest") refuseInBody(command ? `the command ${command}` : what);
      return true;
    }
    if (this.#leadsNowhere) {
      if (isAwake()) warnOfPlaceholder();
      return isAwake() || !isLoading();
    }
    if (kind === "setting") return false;
    whenAwake(() => {
      warnAtOnce(`imports reach no server outside ordinary tests, so ${what} had no effect. If ordinary tests need it, move it into a hook of theirs`);
      this.#release();
    });
    return !isAwake() && !isLoading(); // A top-level await may need it.
  }

  #release() {
    for (const step of this.#steps) step.isHeld = false;
    setImmediate(() => this.#advance());
  }

  /** @type {(...args: unknown[]) => boolean} */
  #send(...args) {
    this.#askedAt = uptime();
    return this.#write.apply(this.#socket, args);
  }

  /** @param {() => unknown} take */
  #enqueue(take, isReply = false, isHeld = false) {
    this.#steps.push({ isReply, isHeld, take: AsyncResource.bind(take) });
    setImmediate(() => this.#advance());
  }

  /** Steps that these steps cause wait for the next turn, or a client that polls would block the event loop. */
  #advance() {
    for (let left = this.#steps.length; left > 0; left--) {
      if (this.#socket.writable && this.#steps[0].isReply && (this.#steps[0].isHeld || this.#askedAt !== undefined)) return;
      const [{ take }] = this.#steps.splice(0, 1);
      if (this.#socket.writable) take();
    }
  }
}

module.exports = { Connection, protocolOf, socketRefusal };
