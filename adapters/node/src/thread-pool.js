// Work that Node.js gives to other threads takes no virtual time, and ends in the order in which it began.
"use strict";
const crypto = require("node:crypto");
const fs = require("node:fs");
const zlib = require("node:zlib");
const { loader, running } = require("./process");

/** @typedef {Record<string, any>} Owner */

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
    try {
      const result = synchronous(...args);
      if (name === "exists") setImmediate(callback, result);
      else setImmediate(callback, null, result, .../^(read|write)v?$/.test(name) ? [args[1]] : []);
    } catch (error) {
      setImmediate(callback, error);
    }
  });
}

/** @param {Owner} owner */
const withTwins = (owner) => Object.keys(owner).filter((name) => `${name}Sync` in owner);

function installThreadPool() {
  for (const owner of /** @type {Owner[]} */ ([fs, zlib, crypto])) {
    for (const name of withTwins(owner)) {
      if (name !== "randomFill" && owner[name]) callBackAtOnce(owner, name, owner[`${name}Sync`]);
    }
  }
  for (const name of /** @type {const} */ (["sign", "verify"])) callBackAtOnce(crypto, name, crypto[name]);
  for (const name of withTwins(fs).filter((name) => name in fs.promises)) {
    replace(fs.promises, name, async (args) => /** @type {Owner} */ (fs)[`${name}Sync`](...args));
  }
  /** @type {(owner: Owner, names: string[]) => void} */
  const waitFor = (owner, names) => {
    for (const name of names) replace(owner, name, (args, original) => running.process.immediates.inTurn(original()));
  };
  const subtle = Object.getPrototypeOf(crypto.subtle);
  waitFor(subtle, Object.keys(subtle));
  waitFor(/** @type {Owner} */ (globalThis).WebAssembly, ["compile", "instantiate"]);
  waitFor(Blob.prototype, ["arrayBuffer", "text"]);
}

module.exports = { installThreadPool };
