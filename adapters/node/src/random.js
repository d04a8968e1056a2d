// Derives from the running process's seed whatever a lock may build its owner token from.
"use strict";
const crypto = require("node:crypto");
const os = require("node:os");
const { running } = require("./process");

const { randomInt: realRandomInt } = crypto;

const random = () => running.process.randomBytes(6).readUIntBE(0, 6) / 2 ** 48;

/** @param {number} size */
const randomBytes = (size) => running.process.randomBytes(size);

/**
 * @param {ArrayBuffer | NodeJS.ArrayBufferView} target
 * @param {number} [offset] in elements, like `size`
 * @param {number} [size]
 */
function randomFillSync(target, offset = 0, size = undefined) {
  const view = ArrayBuffer.isView(target) ? target : new Uint8Array(target);
  const width = "BYTES_PER_ELEMENT" in view ? view.BYTES_PER_ELEMENT : 1;
  const length = size === undefined ? view.byteLength - offset * width : size * width;
  new Uint8Array(view.buffer, view.byteOffset, view.byteLength).set(randomBytes(length), offset * width);
  return target;
}

/**
 * @param {number} first
 * @param {number} [second]
 */
function randomInt(first, second) {
  const [min, max] = second === undefined ? [0, first] : [first, second];
  realRandomInt(min, max); // It rejects a wrong range.
  return min + Math.floor(random() * (max - min));
}

/** @param {4 | 7} version */
function uuid(version) {
  const bytes = randomBytes(16);
  if (version === 7) bytes.writeUIntBE(Date.now(), 0, 6);
  bytes[6] = (bytes[6] & 0x0f) | (version << 4);
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  return bytes.toString("hex").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/**
 * The same function, which also accepts a callback as its last argument.
 * @param {Function} draw
 */
function withCallback(draw) {
  return (/** @type {unknown[]} */ ...args) => {
    const callback = args.at(-1);
    if (typeof callback !== "function") return draw(...args);
    process.nextTick(callback, null, draw(...args.slice(0, -1)));
  };
}

/**
 * @template {WeakKey} T
 * @extends {WeakRef<T>}
 */
class StrongRef extends WeakRef {
  #target;

  /** @param {T} target */
  constructor(target) {
    super(target);
    this.#target = target;
  }

  deref() {
    return this.#target;
  }
}

function installRandom() {
  const randomUUID = () => uuid(4);
  Math.random = random;
  Object.assign(crypto, {
    randomBytes: withCallback(randomBytes),
    pseudoRandomBytes: withCallback(randomBytes),
    randomFill: withCallback(randomFillSync),
    randomInt: withCallback(randomInt),
    randomFillSync,
    randomUUID,
    randomUUIDv7: () => uuid(7),
  });
  Object.assign(crypto.webcrypto, { getRandomValues: randomFillSync, randomUUID });
  os.hostname = () => running.process.name;
  Object.defineProperty(process, "pid", { get: () => 2 + (running.process.seed % 4194300) });
  Object.defineProperty(process, "ppid", { value: 1 });
  // The language lets a collector keep every object, and only that is the same in every run.
  FinalizationRegistry.prototype.register = () => {};
  globalThis.WeakRef = StrongRef;
}

module.exports = { installRandom };
