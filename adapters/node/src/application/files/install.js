// Leads node:fs to the running process's own files. thread-pool.js builds the asynchronous functions on these.
"use strict";
const { currentProcess } = require("../process");
const { functions, real } = require("./functions");
const { openHandle } = require("./handle");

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

function installFiles() {
  for (const [name, own] of Object.entries(functions)) {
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

/** Those that have no synchronous twin with the same arguments and result. */
function installFilePromises() {
  /** @type {Record<string, (...args: any[]) => Promise<unknown>>} */
  const own = {
    open: openHandle,
    mkdtempDisposable: async (prefix) => fs.mkdtempDisposableSync(prefix),
    async writeFile(file, data, options) {
      if (typeof data === "string" || ArrayBuffer.isView(data)) return fs.writeFileSync(file, data, options);
      const chunks = [];
      for await (const chunk of data) chunks.push(Buffer.from(chunk, typeof options === "string" ? options : options?.encoding));
      return fs.writeFileSync(file, Buffer.concat(chunks), options);
    },
  };
  for (const name of Object.keys(own).filter((name) => name in fs.promises)) {
    const original = fs.promises[name];
    fs.promises[name] = (/** @type {unknown[]} */ ...args) => (currentProcess() ? own[name] : original)(...args);
  }
}

module.exports = { installFilePromises, installFiles };
