// The files as one process sees them: its changes, which stay in memory, over the real ones. Paths are absolute.
"use strict";
const { builtIn } = require("../runners/detect");
/** @type {typeof import("node:fs")} */
const { constants, lstatSync, readdirSync, statSync } = builtIn("node:fs");
const { basename, dirname, join } = require("node:path");
const { Entry, systemError } = require("./entry");

/** @typedef {{entry: Entry, path: string, flags: number, position: number, hasWritten?: boolean}} OpenFile */

const { O_APPEND, O_CREAT, O_EXCL, O_RDWR, O_TRUNC, O_WRONLY } = constants;
/** Above those of real files. */
const firstDescriptor = 2 ** 30;

/** @param {number} flags */
const opensToWrite = (flags) => Boolean(flags & (O_CREAT | O_RDWR | O_TRUNC | O_WRONLY));

/** @type {(path: string, stat?: typeof statSync) => import("node:fs").Stats | undefined} */
function realStats(path, stat = statSync) {
  try {
    return stat(path, { throwIfNoEntry: false });
  } catch {
    return undefined; // What is above it is no folder, or is closed to this user.
  }
}

class Overlay {
  /** @type {Map<number, OpenFile>} */
  descriptors = new Map();
  /** Whether the process's function has begun. Every process makes the earlier changes alike. */
  hasStarted = false;
  /** @type {Map<string, Entry | undefined>} undefined for what is removed */
  #entries = new Map();
  /** @type {Set<string>} */
  #removedByItself = new Set();
  /** @type {Set<string>} */
  #lookedUp = new Set();
  /** @type {Set<string>} the originals that it has not changed */
  #shown = new Set();
  #numbers = 0;
  #onUse;

  /** @param {(kind: import("./uses").Kind, path: string) => void} onUse */
  constructor(onUse) {
    this.#onUse = onUse;
  }

  /**
   * Code that the test runner has run already must find the files as it did there: it could not rename one twice.
   * @param {[string, import("../isolation/originals").Original][]} originals
   */
  showOriginals(originals) {
    for (const [path, { mode, copy }] of originals.filter(([path]) => !this.covers(path))) {
      const [now, copied] = [realStats(path, lstatSync), copy && realStats(copy)];
      const isFolder = (mode & constants.S_IFMT) === constants.S_IFDIR;
      if (now?.isSymbolicLink() || (mode && now && !copied && !isFolder)) continue; // An Entry cannot stand for a link or a device.
      const entry = copy && copied ? Entry.ofReal(copy, copied) : new Entry(0, isFolder, mode);
      this.#entries.set(path, mode ? Object.assign(entry, { inode: ++this.#numbers, showsReal: Boolean(now?.isDirectory()) }) : undefined);
      this.#shown.add(path);
    }
  }

  /** The process's function begins. It also gets those of the runner's changes that were not repeated. */
  start() {
    for (const path of this.#shown) this.#entries.delete(path);
    this.hasStarted = true;
  }

  /**
   * Whether the real file has no say.
   * @param {string} path
   */
  covers(path) {
    if (this.#entries.has(path)) return true;
    for (let above = dirname(path); this.#entries.size > 0 && above !== "/"; above = dirname(above)) {
      const entry = this.#entries.get(above);
      if (this.#entries.has(above) && !(entry?.isFolder && entry.showsReal)) return true;
    }
    return false;
  }

  /** @param {string} folder */
  hasChangesIn(folder) {
    return this.covers(folder) || [...this.#entries.keys()].some((path) => path.startsWith(join(folder, "/")));
  }

  /** @param {string} path */
  find(path) {
    if (this.covers(path)) return this.#entries.get(path);
    const stats = realStats(path);
    return stats && Entry.ofReal(path, stats);
  }

  /** @type {(path: string, syscall: string) => Entry} */
  get(path, syscall) {
    const entry = this.find(path);
    if (entry) return entry;
    let above = dirname(path);
    while (!this.find(above)) above = dirname(above);
    throw systemError(this.find(above)?.isFolder ? "ENOENT" : "ENOTDIR", syscall, path);
  }

  /** @type {(kind: "read" | "look" | "list" | "claim", path: string) => void} */
  observe(kind, path) {
    if (kind === "look") this.#lookedUp.add(path);
    const isOwn = this.hasStarted ? (this.#entries.get(path)?.isOwn ?? this.#removedByItself.has(path)) : this.covers(path);
    if (!isOwn || kind === "list") this.#onUse(kind, path);
    else if (kind === "read" && this.hasStarted) this.#onUse("reread", path);
  }

  /** @type {(kind: "write" | "append" | "folder", path: string, entry: Entry | undefined) => void} */
  #change(kind, path, entry) {
    this.#entries.set(path, entry);
    this.#shown.delete(path);
    if (!this.hasStarted) return;
    if (!entry) this.#removedByItself.add(path);
    this.#onUse(kind, path);
  }

  /** @type {(path: string, syscall: string) => void} */
  #needParent(path, syscall) {
    if (this.find(dirname(path))?.isFolder) return;
    this.observe("claim", dirname(path));
    this.get(path, syscall);
  }

  /** @type {(path: string, flags: number, mode?: number) => number} */
  open(path, flags, mode = 0o666) {
    const isExclusive = Boolean(flags & O_CREAT && flags & O_EXCL);
    if (isExclusive || !(flags & O_CREAT)) this.observe("read", path);
    if (flags & O_CREAT) this.#needParent(path, "open");
    const found = flags & O_CREAT ? this.find(path) : this.get(path, "open");
    if (found && isExclusive) throw systemError("EEXIST", "open", path);
    if (found?.isFolder && opensToWrite(flags)) throw systemError("EISDIR", "open", path);
    const entry = found ?? new Entry(++this.#numbers, false, mode & ~0o022);
    if (flags & O_TRUNC) entry.truncate(0);
    if (flags & O_TRUNC || isExclusive) entry.isOwn = this.hasStarted;
    if (opensToWrite(flags)) this.#change(flags & O_APPEND ? "append" : "write", path, entry);
    return this.add({ entry, path, flags, position: 0, hasWritten: this.hasStarted });
  }

  /** @param {OpenFile} file */
  add(file) {
    do this.#numbers++;
    while (this.descriptors.has(firstDescriptor + this.#numbers));
    this.descriptors.set(firstDescriptor + this.#numbers, file);
    return firstDescriptor + this.#numbers;
  }

  /** @type {(file: OpenFile, bytes: Uint8Array, position?: number) => number} */
  write(file, bytes, position) {
    if (!(file.flags & (O_RDWR | O_WRONLY))) throw systemError("EBADF", "write");
    if (this.hasStarted && !file.hasWritten) this.#onUse("append", file.path);
    file.hasWritten ||= this.hasStarted;
    const start = file.flags & O_APPEND ? file.entry.size : (position ?? file.position);
    file.entry.write(bytes, start);
    if (position === undefined) file.position = start + bytes.length;
    return bytes.length;
  }

  /** @type {(file: OpenFile, length: number, position?: number) => Buffer} */
  read(file, length, position) {
    if (file.flags & O_WRONLY) throw systemError("EBADF", "read");
    if (file.entry.isFolder) throw systemError("EISDIR", "read");
    this.observe("read", file.path);
    const bytes = file.entry.read().subarray(position ?? file.position).subarray(0, length);
    if (position === undefined) file.position += bytes.length;
    return Buffer.from(bytes);
  }

  /** @type {(path: string, syscall: string) => Entry} whose mode or time is to change */
  touch(path, syscall) {
    this.observe("look", path);
    const entry = this.get(path, syscall);
    this.#change(entry.isFolder ? "folder" : "append", path, entry);
    return entry;
  }

  /** @type {(path: string, recursive?: boolean, mode?: number) => string | undefined} the first folder that is new */
  makeFolder(path, recursive, mode = 0o777) {
    if (!recursive && !this.#lookedUp.has(path)) this.observe("claim", path);
    const found = this.find(path);
    if (found && !(recursive && found.isFolder)) throw systemError("EEXIST", "mkdir", path);
    if (found) return undefined;
    const first = recursive && !this.find(dirname(path)) ? this.makeFolder(dirname(path), true, mode) : path;
    this.#needParent(path, "mkdir");
    this.#change("folder", path, Object.assign(new Entry(++this.#numbers, true, mode & ~0o022), { isOwn: this.hasStarted }));
    return first;
  }

  /** @param {string} folder */
  names(folder) {
    const { isFolder, showsReal } = this.get(folder, "scandir");
    if (!isFolder) throw systemError("ENOTDIR", "scandir", folder);
    const names = new Set(showsReal ? readdirSync(folder) : []);
    for (const [path, entry] of this.#entries) if (dirname(path) === folder) names[entry ? "add" : "delete"](basename(path));
    return [...names].sort();
  }

  /** @type {(path: string, syscall: string) => {isDirectory(): boolean}} without following a real link */
  linkStats(path, syscall) {
    return (this.covers(path) ? undefined : realStats(path, lstatSync)) ?? this.get(path, syscall).stats();
  }

  /** @param {string} path with all that is in it */
  remove(path) {
    for (const inner of this.#entries.keys()) if (inner.startsWith(`${path}/`)) this.#entries.delete(inner);
    this.#change("write", path, undefined);
  }

  /** @type {(from: string, to: string) => void} */
  rename(from, to) {
    this.observe("read", from);
    for (const path of [from, to]) this.#needParent(path, "rename");
    const [source, target] = [this.get(from, "rename"), this.find(to)];
    if (from === to) return;
    if (to.startsWith(`${from}/`)) throw systemError("EINVAL", "rename", from);
    if (from.startsWith(`${to}/`)) throw systemError("ENOTEMPTY", "rename", from);
    if (target && target.isFolder !== source.isFolder) throw systemError(target.isFolder ? "EISDIR" : "ENOTDIR", "rename", from);
    if (target?.isFolder && this.names(to).length > 0) throw systemError("ENOTEMPTY", "rename", from);
    this.#move(from, to);
    this.remove(from);
  }

  /** @type {(from: string, to: string) => void} */
  #move(from, to) {
    const entry = this.get(from, "rename");
    for (const name of entry.isFolder ? this.names(from) : []) this.#move(join(from, name), join(to, name));
    this.#change("write", to, Object.assign(entry, { showsReal: false }));
  }
}

module.exports = { Overlay, opensToWrite, realStats };
