// fs.promises and its file handles for private files. The real ones work in other threads.
"use strict";
const { createInterface } = require("node:readline");
const { builtIn } = require("../runners/detect");

/** @type {Record<string, Function>} */
const fs = builtIn("node:fs");

/** @type {(file: unknown, flags?: unknown, mode?: unknown) => Promise<object>} */
async function openHandle(file, flags, mode) {
  /** @type {(name: string) => (...args: unknown[]) => Promise<any>} */
  const method = (name) => async (...args) => fs[`${name}Sync`](handle.fd, ...args);
  /** @type {(name: string, count: string, data: string) => (...args: unknown[]) => Promise<object>} */
  const transfer = (name, count, data) => async (...args) => ({ [count]: await method(name)(...args), [data]: args[0] });
  /** @type {(name: string) => (options?: object) => any} */
  const stream = (name) => (options) => fs[name]("", { ...options, fd: handle.fd }).once("close", () => (handle.fd = -1));
  const read = transfer("read", "bytesRead", "buffer");
  async function close() {
    if (handle.fd >= 0) fs.closeSync(handle.fd);
    handle.fd = -1;
  }
  const handle = {
    fd: fs.openSync(file, flags, mode),
    ...Object.fromEntries(["appendFile", "readFile", "writeFile"].map((name) => [name, method(name)])),
    ...Object.fromEntries(["chmod", "chown", "datasync", "stat", "sync", "truncate", "utimes"].map((name) => [name, method(`f${name}`)])),
    read: (/** @type {any[]} */ ...args) => (ArrayBuffer.isView(args[0]) ? read(...args) : read(args[0]?.buffer ?? Buffer.alloc(16384), args[0] ?? {})),
    readv: transfer("readv", "bytesRead", "buffers"),
    write: transfer("write", "bytesWritten", "buffer"),
    writev: transfer("writev", "bytesWritten", "buffers"),
    createReadStream: stream("createReadStream"),
    createWriteStream: stream("createWriteStream"),
    readLines: (/** @type {object} */ options) => createInterface({ input: stream("createReadStream")(options), crlfDelay: Infinity }),
    close,
    [Symbol.asyncDispose]: close,
  };
  return handle;
}

/**
 * Those of fs.promises that have no synchronous twin with the same arguments and result.
 * @type {Record<string, (...args: any[]) => Promise<unknown>>}
 */
const promiseFunctions = {
  open: openHandle,
  mkdtempDisposable: async (prefix) => fs.mkdtempDisposableSync(prefix),
  async writeFile(file, data, options) {
    if (typeof data === "string" || ArrayBuffer.isView(data)) return fs.writeFileSync(file, data, options);
    const chunks = [];
    for await (const chunk of data) chunks.push(Buffer.from(chunk, typeof options === "string" ? options : options?.encoding));
    return fs.writeFileSync(file, Buffer.concat(chunks), options);
  },
};

module.exports = { promiseFunctions };
