// Leads node:fs to the running process's own files. thread-pool.js builds the asynchronous functions on these.
"use strict";
const { currentProcess } = require("../process");
const { functions, readers, real, refuseFunction } = require("./functions");
const { promiseFunctions } = require("./handle");

/** @type {Record<string, any>} */
const fs = require("node:fs");

/** Some real functions call others. */
let isNested = false;

/** @type {(original: Function, own: Function) => Function} */
const overlaid = (original, own) => (/** @type {unknown[]} */ ...args) => {
  const files = currentProcess()?.files;
  if (!files || isNested) return original(...args);
  isNested = true;
  try {
    const result = own(files, ...args);
    return result === real ? original(...args) : result;
  } finally {
    isNested = false;
  }
};

const handled = { ...functions, ...readers };
/** These reach a file only through the handled functions, if at all. */
const indirect = /^((create|File)?(Read|Write)Stream|Utf8Stream|Dir|Dirent|Stats|unwatchFile|_toUnixTimestamp)$/;

/** A function of a newer Node.js must not get at the real files unnoticed. */
function refuseUnknownFunctions() {
  for (const owner of [fs, fs.promises]) {
    for (const name of Object.keys(owner)) {
      if (indirect.test(name) || name.replace(/Sync$/, "") in handled || typeof owner[name] !== "function") continue;
      Object.defineProperty(owner, name, { value: overlaid(owner[name], () => refuseFunction(name)), writable: true });
    }
  }
}

function installFiles() {
  refuseUnknownFunctions();
  fs.openAsBlob &&= overlaid(fs.openAsBlob, readers.openAsBlob);
  for (const [name, own] of Object.entries(handled)) {
    const original = fs[`${name}Sync`];
    if (original) fs[`${name}Sync`] = Object.assign(overlaid(original, own), original.native && { native: overlaid(original.native, own) });
  }
  // Some loggers write to descriptor 1, which carries the protocol.
  for (const name of Object.keys(fs).filter((name) => /^(writev?|writeFile|appendFile)(Sync)?$/.test(name))) {
    fs[name] = new Proxy(fs[name], {
      apply(original, _, [file, ...rest]) {
        if (file === 1 || file === 2) currentProcess()?.onOutput(String(rest[0]));
        return original(file === 1 ? 2 : file, ...rest);
      },
    });
  }
}

function installFilePromises() {
  for (const name of Object.keys(promiseFunctions).filter((name) => name in fs.promises)) {
    const original = fs.promises[name];
    fs.promises[name] = (/** @type {unknown[]} */ ...args) => (currentProcess() ? promiseFunctions[name] : original)(...args);
  }
}

module.exports = { installFilePromises, installFiles };
