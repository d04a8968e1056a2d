// Runs acquire, release and extend of one client, and turns their results and exceptions into outcomes.
"use strict";
const { describe, fail, isBug } = require("./errors");
const { enter } = require("./scope");

/** @typedef {import("./api").Lock<unknown> | import("./api").ScopedLock<unknown>} Lock */
/** @typedef {import("./protocol").Result} Result */
/** @typedef {{handle: unknown, held: boolean, scope?: import("./scope").Scope}} Lease */

const members = ["acquire", "release", "using", "extend", "validUntil", "fencingToken", "isRefusal"];
let hasWarned = false;

/** @param {Lock} lock */
function checked(lock) {
  if (typeof lock?.acquire === "function" ? typeof lock.release !== "function" : typeof lock?.using !== "function") {
    fail("the function given to serve() must return an object with the functions acquire and release, or using");
  }
  const isLiteral = Object.getPrototypeOf(lock) === Object.prototype;
  for (const [name, value] of isLiteral ? Object.entries(lock) : []) {
    if (!members.includes(name)) fail(`the lock has an unknown member "${name}"; known are ${members.join(", ")}`);
    if (value !== undefined && typeof value !== "function") fail(`the lock's ${name} must be a function`);
  }
  if (isLiteral && lock.using && (lock.acquire || lock.release)) fail("the lock has using, and also acquire or release");
  return lock;
}

/** @param {unknown} result of release or extend */
const isRefused = (result) => result === false || result === 0 || result === null;

/**
 * A library that passes an abort signal promises the lock until it aborts.
 * @param {Lock} lock
 * @param {Lease} lease
 */
function validUntilUs(lock, { handle, scope }) {
  if (!lock.validUntil) return scope?.signal ? "forever" : undefined;
  const ms = lock.validUntil(handle);
  if (ms === Infinity) return "forever";
  if (!Number.isFinite(ms)) fail(`validUntil must return milliseconds since 1970 or Infinity, not ${ms}`);
  return Math.round(ms * 1000);
}

/**
 * @param {Lock} lock
 * @param {unknown} handle
 */
function fencingToken(lock, handle) {
  if (!lock.fencingToken) return undefined;
  const token = lock.fencingToken(handle);
  if (!Number.isSafeInteger(token) || token < 1) fail(`fencingToken must return a positive integer, not ${token}`);
  return token;
}

class Calls {
  #process;
  #setup;
  /** @type {Promise<Lock> | undefined} */
  #starting;
  /** @type {Map<number, Lease>} */
  #leases = new Map();

  /**
   * @param {import("./process").Process} process
   * @param {() => Lock | PromiseLike<Lock>} setup
   */
  constructor(process, setup) {
    this.#process = process;
    this.#setup = setup;
    this.#lock();
  }

  /** A setup that fails because a node is down is repeated by the next call. */
  #lock() {
    if (!this.#starting) {
      this.#starting = (async () => checked(await this.#setup()))();
      this.#starting.catch((error) => {
        if (isBug(error) || !this.#process.disturbed) fail(describe(error));
        this.#starting = undefined;
      });
    }
    return this.#starting;
  }

  /** Resolves when the first setup has ended, in either way. */
  async started() {
    await this.#starting?.catch(() => {});
  }

  /** @param {import("./protocol").Call} call */
  async run(call) {
    /** @type {Lock | undefined} */
    let lock;
    /** @type {Result} */
    let result;
    let failure;
    try {
      lock = await this.#lock();
      if (call.event === "acquire") {
        result = await this.#acquire(lock, call);
      } else {
        const lease = this.#leases.get(call.lease) ?? fail(`${call.event} of the unknown lease ${call.lease}`);
        result = await (call.event === "release" ? this.#release(lock, lease) : this.#extend(lock, lease));
      }
    } catch (error) {
      failure = error;
      result = { outcome: this.#outcomeOf(error, lock, call.event) };
    }
    this.#process.report({ do: "return", call: call.call, ...result }, failure);
  }

  /**
   * @param {Lock} lock
   * @param {{lock: string, call: number, shared?: boolean}} call
   * @returns {Promise<Result>}
   */
  async #acquire(lock, { lock: name, call: id, shared = false }) {
    /** @type {Lease} */
    const lease = { handle: undefined, held: false };
    const events = {
      shared,
      renewed: () => {
        if (!lease.held) return;
        this.#process.report({ do: "renewed", lease: id, valid_until_us: validUntilUs(lock, lease) });
      },
      lost: () => {
        if (lease.held) this.#process.report({ do: "lost", lease: id });
        lease.held = false;
      },
    };
    if (lock.acquire) {
      lease.handle = await lock.acquire(name, events);
    } else {
      lease.scope = await enter(
        (work) => lock.using(name, work, events),
        (error) => (error !== undefined && isBug(error) ? this.#onBug(error) : events.lost()),
      );
      lease.handle = lease.scope?.handle;
    }
    if (!lease.handle && !lease.scope) return { outcome: "no" };
    lease.held = true;
    this.#leases.set(id, lease);
    return {
      outcome: "yes",
      valid_until_us: validUntilUs(lock, lease),
      fencing_token: fencingToken(lock, lease.handle),
    };
  }

  /**
   * @param {Lock} lock
   * @param {Lease} lease
   * @returns {Promise<Result>}
   */
  async #release(lock, lease) {
    lease.held = false;
    const result = await (lease.scope ? lease.scope.leave() : lock.release?.(lease.handle));
    return { outcome: isRefused(result) ? "no" : "yes" };
  }

  /**
   * @param {Lock} lock
   * @param {Lease} lease
   * @returns {Promise<Result>}
   */
  async #extend(lock, lease) {
    if (!lock.extend) fail("the scenario renews the lock, but the lock has no function extend");
    const result = await lock.extend(lease.handle);
    if (isRefused(result)) return { outcome: "no" };
    if (typeof result === "object" && result?.constructor === Object(lease.handle).constructor) lease.handle = result;
    return { outcome: "yes", valid_until_us: validUntilUs(lock, lease) };
  }

  /**
   * Before the first reply, a failed assertion means that the lock file has misused the library.
   * @param {unknown} error
   */
  #onBug(error) {
    if (Object(error).code !== "ERR_ASSERTION" || !this.#process.hasReceived) fail(describe(error));
    this.#process.crash(describe(error));
  }

  /**
   * @param {unknown} error
   * @param {Lock | undefined} lock
   * @param {string} operation
   */
  #outcomeOf(error, lock, operation) {
    if (isBug(error)) {
      this.#onBug(error);
      return "unknown";
    }
    if (lock?.isRefusal?.(/** @type {Error} */ (error))) return "no";
    if (!this.#process.disturbed && !hasWarned) {
      hasWarned = true;
      console.error(`lockstep-adapter: ${operation} threw, which counts as "unknown" (see isRefusal): ${describe(error)}`);
    }
    return "unknown";
  }
}

module.exports = { Calls };
