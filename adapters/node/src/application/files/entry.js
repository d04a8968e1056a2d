// A file or folder in the memory of one process.
"use strict";
const { builtIn } = require("../runners/detect");
/** @type {typeof import("node:fs")} */
const { constants, readFileSync, statSync } = builtIn("node:fs");
/** @type {typeof import("node:os").constants} */
const { errno } = builtIn("node:os").constants;
const { getSystemErrorMap } = require("node:util");

const [plainStats, bigStats] = [false, true].map((bigint) => Object.getPrototypeOf(statSync("/", { bigint })));

/** @type {(code: keyof typeof errno, syscall: string, path?: string) => Error} */
function systemError(code, syscall, path) {
  const message = `${code}: ${getSystemErrorMap().get(-errno[code])?.[1]}, ${syscall}${path ? ` '${path}'` : ""}`;
  return Object.assign(new Error(message), { errno: -errno[code], code, syscall, path });
}

class Entry {
  /** Whether the process's function has made all of it, so that it says nothing about other processes. */
  isOwn = false;
  changedMs = Date.now();
  size = 0;
  #bytes = Buffer.alloc(0);
  /** @type {{path: string, size: number} | undefined} the real file before those bytes. Appending to a long log does not read it */
  #start;

  /**
   * @param {number} inode
   * @param {boolean} isFolder
   * @param {number} mode
   */
  constructor(inode, isFolder, mode) {
    this.inode = inode;
    this.isFolder = isFolder;
    this.mode = mode;
    /** Of a folder: whether the files of the real one are in it too. */
    this.showsReal = false;
  }

  /** @type {(path: string, stats: import("node:fs").Stats) => Entry} */
  static ofReal(path, stats) {
    const entry = Object.assign(new Entry(stats.ino, stats.isDirectory(), stats.mode), { size: stats.size, changedMs: stats.mtimeMs, showsReal: true });
    entry.#start = { path, size: stats.size };
    return entry;
  }

  read() {
    if (this.#start) this.#bytes = Buffer.concat([Buffer.concat([readFileSync(this.#start.path)], this.#start.size), this.#bytes]);
    this.#start = undefined;
    return this.#bytes.subarray(0, this.size);
  }

  /** @type {(bytes: Uint8Array, position: number) => void} */
  write(bytes, position) {
    if (bytes.length === 0) return;
    if (position < this.size) this.read();
    const offset = position - (this.#start?.size ?? 0);
    if (offset + bytes.length > this.#bytes.length) this.#bytes = Buffer.concat([this.#bytes], offset * 2 + bytes.length);
    this.#bytes.set(bytes, offset);
    this.size = Math.max(this.size, position + bytes.length);
    this.changedMs = Date.now();
  }

  /** @param {number} size */
  truncate(size) {
    this.#bytes = Buffer.concat(size > 0 ? [this.read()] : [], size);
    this.#start = undefined;
    this.size = size;
    this.changedMs = Date.now();
  }

  stats(bigint = false) {
    const { size, changedMs } = this;
    const mode = (this.isFolder ? constants.S_IFDIR : constants.S_IFREG) | (this.mode & 0o7777);
    const numbers = { dev: 1, mode, nlink: 1, uid: process.getuid?.(), gid: process.getgid?.(), rdev: 0, blksize: 4096, ino: this.inode, size, blocks: Math.ceil(size / 512) };
    const convert = (value = 0) => (bigint ? BigInt(Math.trunc(value)) : value);
    const stats = Object.create(bigint ? bigStats : plainStats);
    for (const [name, value] of Object.entries(numbers)) stats[name] = convert(value);
    for (const time of ["atime", "mtime", "ctime", "birthtime"]) {
      stats[`${time}Ms`] = convert(changedMs);
      if (bigint) stats[`${time}Ns`] = stats[`${time}Ms`] * 1000000n;
      Object.defineProperty(stats, time, { value: new Date(changedMs), writable: true });
    }
    return stats;
  }
}

module.exports = { Entry, systemError };
