// A connection that an import, an isolated hook or a test's body has asked for. It is really opened when an ordinary test needs it.
"use strict";
const { Duplex } = require("node:stream");
const { setImmediate } = require("node:timers");

class LazySocket extends Duplex {
  /** @type {string[]} the handshake and the settings, which the server has yet to get */
  preamble = [];
  /** @type {import("node:net").Socket | undefined} */
  #real;
  /** @type {import("./protocol").Protocol | undefined} while the preamble is under way */
  #protocol;
  /** @type {Buffer[]} written meanwhile */
  #held = [];
  #isReferenced = true;
  #connect;

  /**
   * @param {import("../addresses").Address} address
   * @param {() => import("node:net").Socket} connect
   */
  constructor(address, connect) {
    super({ allowHalfOpen: false });
    this.address = address;
    this.#connect = connect;
    setImmediate(() => this.destroyed || this.emit("connect"));
  }

  get isOpened() {
    return Boolean(this.#real);
  }

  /** @param {boolean} isReferenced whether it keeps the process alive */
  setReferenced(isReferenced) {
    this.#isReferenced = isReferenced;
    this.#real?.[isReferenced ? "ref" : "unref"]();
  }

  /** @param {import("./protocol").Protocol | undefined} protocol of the preamble */
  open(protocol) {
    const real = (this.#real = this.#connect().setNoDelay());
    this.setReferenced(this.#isReferenced);
    this.#protocol = protocol;
    const replies = protocol?.repeat(this.preamble, (bytes) => real.write(bytes, "latin1"), (bytes) => this.push(bytes, "latin1"));
    if (replies) this.#onReply(replies, "");
    real.on("data", (chunk) => (replies && this.#protocol ? this.#onReply(replies, chunk.toString("latin1")) : this.push(chunk)));
    real.on("end", () => this.push(null)).on("error", (error) => this.destroy(error));
  }

  /** @type {(replies: Generator<void, string, string>, bytes: string) => void} */
  #onReply(replies, bytes) {
    try {
      const { done, value } = replies.next(bytes);
      if (!done) return;
      this.#protocol = undefined;
      if (value) this.push(value, "latin1");
      for (const chunk of this.#held.splice(0)) this.#real?.write(chunk);
      if (this.writableFinished) this.#real?.end();
    } catch (error) {
      this.destroy(/** @type {Error} */ (error));
    }
  }

  _read() {}

  /** @type {Duplex["_write"]} */
  _write(chunk, encoding, done) {
    if (this.#protocol && !this.#protocol.isPassword(chunk.toString("latin1"))) this.#held.push(chunk);
    else this.#real?.write(chunk);
    done();
  }

  /** @type {Duplex["_final"]} */
  _final(done) {
    if (!this.#real) this.push(null);
    else if (!this.#protocol) this.#real.end();
    done();
  }

  /** @type {Duplex["_destroy"]} */
  _destroy(error, done) {
    this.#real?.destroy();
    done(error);
  }
}

module.exports = { LazySocket };
