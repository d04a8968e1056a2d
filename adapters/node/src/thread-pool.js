// Work that Node.js gives to other threads takes no virtual time, and ends in the order in which it began.
"use strict";
const crypto = require("node:crypto");
const fs = require("node:fs");
const zlib = require("node:zlib");
const { loader, running } = require("./process");

/** @typedef {Record<string, any>} Owner */

const fileFunctions = `access appendFile chmod chown close copyFile cp exists fchmod fchown fdatasync fstat fsync ftruncate futimes glob
  lchown link lstat lutimes mkdir mkdtemp open opendir read readdir readFile readlink readv realpath rename rm rmdir stat statfs
  symlink truncate unlink utimes write writeFile writev`;

/**
 * Functions with a callback, whose twin with the suffix Sync takes the same arguments.
 * @type {[Owner, string][]}
 */
const twins = [
  [fs, fileFunctions],
  [zlib, "brotliCompress brotliDecompress deflate deflateRaw gunzip gzip inflate inflateRaw unzip zstdCompress zstdDecompress"],
  [crypto, "argon2 checkPrime generateKey generateKeyPair generatePrime hkdf pbkdf2 scrypt"],
];

/**
 * Replaces a function for the clients. Node.js itself keeps the original, to load files with.
 * @param {Owner} owner
 * @param {string} name
 * @param {(args: any[], original: () => any) => unknown} replacement
 */
function replace(owner, name, replacement) {
  const original = owner[name];
  /** @this {unknown} */
  function replaced(/** @type {unknown[]} */ ...args) {
    const call = () => original.apply(this, args);
    return running.process === loader ? call() : replacement(args, call);
  }
  const { native, ...properties } = Object.getOwnPropertyDescriptors(original);
  Object.defineProperties(replaced, properties);
  owner[name] = native ? Object.assign(replaced, { native: replaced }) : replaced;
}

/**
 * @param {Owner} owner
 * @param {string} name
 * @param {Function} synchronous
 */
function callBackAtOnce(owner, name, synchronous) {
  replace(owner, name, (args) => {
    if (typeof args.at(-1) !== "function") return synchronous(...args);
    const callback = args.pop();
    if (name === "read" && !ArrayBuffer.isView(args[1])) args.splice(1, 1, args[1]?.buffer ?? Buffer.alloc(16384), args[1] ?? {});
    try {
      const result = synchronous(...args);
      if (name === "exists") setImmediate(callback, result);
      else setImmediate(callback, null, result, .../^(read|write)v?$/.test(name) ? [args[1]] : []);
    } catch (error) {
      setImmediate(callback, error);
    }
  });
}

/**
 * Those of the functions that this version of Node.js has.
 * @param {Owner} owner
 * @param {string} names
 */
const present = (owner, names) => names.split(/\s+/).filter((name) => typeof owner[name] === "function");

function installThreadPool() {
  for (const [owner, names] of twins) {
    for (const name of present(owner, names)) callBackAtOnce(owner, name, owner[`${name}Sync`]);
  }
  for (const name of present(crypto, "sign verify diffieHellman encapsulate decapsulate")) {
    callBackAtOnce(crypto, name, Reflect.get(crypto, name));
  }
  for (const name of present(fs.promises, fileFunctions)) {
    replace(fs.promises, name, async (args) => /** @type {Owner} */ (fs)[`${name}Sync`](...args));
  }
  /** @type {(owner: Owner, names: string) => void} */
  const waitFor = (owner, names) => {
    for (const name of present(owner, names)) replace(owner, name, (args, original) => running.process.immediates.inTurn(original()));
  };
  const subtle = Object.getPrototypeOf(crypto.subtle);
  waitFor(subtle, Object.keys(subtle).join(" ")); // By its standard, each returns a promise.
  waitFor(/** @type {Owner} */ (globalThis).WebAssembly, "compile instantiate");
  waitFor(Blob.prototype, "arrayBuffer bytes text");
}

module.exports = { installThreadPool };
