// The synchronous functions of node:fs on an Overlay. Each returns `real` if the real function is to answer, which is never one that writes to a path.
"use strict";
const crypto = require("node:crypto");
const { builtIn } = require("../runners/detect");
/** @type {typeof import("node:fs")} */
const { Dirent, constants, readlinkSync, realpathSync, writeSync } = builtIn("node:fs");
const { basename, dirname, join, relative, resolve } = require("node:path");
const { fileURLToPath } = require("node:url");
const { refuse } = require("../../errors");
const { Entry, systemError } = require("./entry");
const { opensToWrite, realStats } = require("./overlay");

/** @typedef {import("./overlay").Overlay} Overlay */
/** @typedef {import("./overlay").OpenFile} OpenFile */

const { COPYFILE_EXCL, O_APPEND, O_CREAT, O_EXCL, O_RDWR, O_TRUNC, O_WRONLY } = constants;
const real = Symbol("real");
const streams = /^\/(dev\/(stdout|stderr|tty)|(dev|proc\/\w+)\/fd\/[12])$/;
/** @type {Map<string, string>} */
const realFolders = new Map([["/", "/"]]);

/** @type {(folder: string) => string} */
function withoutLinks(folder) {
  const found = realFolders.get(folder) ?? (realStats(folder) ? realpathSync.native(folder) : join(withoutLinks(dirname(folder)), basename(folder)));
  realFolders.set(folder, found);
  return found;
}

/** @param {any} file */
function pathOf(file) {
  const path = resolve(file instanceof URL ? fileURLToPath(file) : Buffer.isBuffer(file) ? String(file) : file);
  return join(withoutLinks(dirname(path)), basename(path));
}

/** @param {string | number} flags */
function flagsOf(flags) {
  if (typeof flags === "number") return flags;
  const creation = flags.includes("w") ? O_CREAT | O_TRUNC : flags.includes("a") ? O_CREAT | O_APPEND : 0;
  return creation | (flags.includes("+") ? O_RDWR : creation && O_WRONLY) | (flags.includes("x") ? O_EXCL : 0);
}

/** @param {any} options */
const optionsOf = (options) => (typeof options === "string" ? { encoding: options } : (options ?? {}));
/** @param {any} mode */
const modeOf = (mode) => (typeof mode === "string" ? parseInt(mode, 8) : typeof mode === "number" ? mode : undefined);
/** @param {any} position */
const positionOf = (position) => ((position ?? -1) >= 0 ? Number(position) : undefined);
/** @param {any} time */
const msOf = (time) => (time instanceof Date ? time.getTime() : Number(time) * 1000);
/** @type {(data: any, encoding?: BufferEncoding) => Buffer} */
const bytesOf = (data, encoding) => (ArrayBuffer.isView(data) ? Buffer.from(data.buffer, data.byteOffset, data.byteLength) : Buffer.from(data, encoding));

/** @type {(buffer: unknown, rest: any[]) => [Buffer, number | undefined]} the part and the position that a read or write names */
function rangeOf(buffer, rest) {
  const { offset, length, position } = Object(rest[0]) === rest[0] ? rest[0] : { offset: rest[0], length: rest[1], position: rest[2] };
  return [bytesOf(buffer).subarray(offset ?? 0).subarray(0, length ?? undefined), positionOf(position)];
}

/** @type {(files: Overlay, path: string, flags: number) => number} */
function openDevice(files, path, flags) {
  const write = (/** @type {Uint8Array} */ bytes) => void (streams.test(path) && writeSync(2, bytes));
  return files.add({ entry: Object.assign(new Entry(0, false, 0o666), { write }), path, flags, position: 0, hasWritten: true });
}

/** @type {(files: Overlay, file: unknown, flags?: string | number, mode?: unknown) => number | typeof real} */
function open(files, file, given, mode) {
  const [path, flags] = [pathOf(file), flagsOf(given ?? "r")];
  if (files.covers(path)) return files.open(path, flags, modeOf(mode));
  if (!opensToWrite(flags)) {
    files.observe("read", path);
    return real;
  }
  if (path === "/dev/null" || streams.test(path)) return openDevice(files, path, flags);
  const stats = realStats(path);
  if (stats && !stats.isFile() && !stats.isDirectory()) refuse(`writing to the device or pipe ${path} is not allowed. For such an effect, use sim.recorder()`);
  return files.open(path, flags, modeOf(mode));
}

/** @type {(files: Overlay, file: any, flags: string, mode: unknown, action: (file: OpenFile) => unknown) => unknown} */
function withOpen(files, file, flags, mode, action) {
  const given = typeof file === "number" ? file : file?.fd;
  const descriptor = given ?? open(files, file, flags, mode);
  const opened = files.descriptors.get(descriptor);
  if (given === undefined) files.descriptors.delete(descriptor);
  return opened ? action(opened) : real;
}

/** @typedef {(files: Overlay, ...args: any[]) => any} FileFunction */

/** @type {(action: (files: Overlay, file: OpenFile, ...rest: any[]) => unknown) => FileFunction} */
const ofDescriptor = (action) => (files, descriptor, ...rest) => {
  const file = files.descriptors.get(descriptor);
  return file ? action(files, file, ...rest) : real;
};

/**
 * A file that is open only for reading is the real one, and its attributes can be changed all the same.
 * @type {(action: (entry: Entry, ...rest: any[]) => void) => FileFunction}
 */
const ofAttributes = (action) => (files, descriptor, ...rest) => {
  const link = `/proc/self/fd/${descriptor}`;
  const own = files.descriptors.get(descriptor)?.entry;
  if (!own && !realStats(link)) throw systemError("EBADF", "fstat");
  const entry = own ?? (files.find(readlinkSync(link)) && files.touch(readlinkSync(link), "fstat"));
  if (entry) action(entry, ...rest);
};

/** @type {(action: (files: Overlay, path: string, ...rest: any[]) => unknown) => FileFunction} */
const lookUp = (action) => (files, file, ...rest) => {
  if (typeof file !== "string" && !(file instanceof URL) && !Buffer.isBuffer(file)) return real;
  const path = pathOf(file);
  files.observe("look", path);
  return files.covers(path) ? action(files, path, ...rest) : real;
};

/** @type {(flag: string) => FileFunction} */
const writeWhole = (flag) => (files, file, data, given) => {
  const options = optionsOf(given);
  const bytes = bytesOf(data, options.encoding);
  return withOpen(files, file, options.flag ?? flag, options.mode, (opened) => void files.write(opened, bytes));
};

/** @type {(step: (buffer: Buffer, position?: number) => number, buffers: unknown[], position: unknown) => number} */
function eachBuffer(step, buffers, position) {
  const start = positionOf(position);
  return buffers.reduce((/** @type {number} */ sum, buffer) => sum + step(bytesOf(buffer), start === undefined ? undefined : start + sum), 0);
}

const stat = lookUp((files, path, options) => (options?.throwIfNoEntry === false ? files.find(path) : files.get(path, "stat"))?.stats(options?.bigint));
/** @type {FileFunction} */
const chown = (files, file) => void files.touch(pathOf(file), "chown");
/** @type {FileFunction} */
const utimes = (files, file, _, time) => void (files.touch(pathOf(file), "utime").changedMs = msOf(time));
const ignored = ofDescriptor(() => {});
const link = () => refuse("a link between files is not simulated: copy the file");

/** @type {Record<string, FileFunction>} */
const functions = {
  open,
  close: (files, descriptor) => (files.descriptors.delete(descriptor) ? undefined : real),
  read: ofDescriptor((files, file, buffer, ...rest) => {
    const [target, position] = rangeOf(buffer, rest);
    return files.read(file, target.length, position).copy(target);
  }),
  write: ofDescriptor((files, file, data, ...rest) =>
    typeof data === "string" ? files.write(file, bytesOf(data, rest[1]), positionOf(rest[0])) : files.write(file, ...rangeOf(data, rest)),
  ),
  readv: ofDescriptor((files, file, buffers, position) => eachBuffer((target, at) => files.read(file, target.length, at).copy(target), buffers, position)),
  writev: ofDescriptor((files, file, buffers, position) => eachBuffer((bytes, at) => files.write(file, bytes, at), buffers, position)),
  fstat: ofDescriptor((_, { entry }, options) => entry.stats(options?.bigint)),
  ftruncate: ofDescriptor((_, { entry }, size = 0) => entry.truncate(size)),
  fchmod: ofAttributes((entry, mode) => void (entry.mode = modeOf(mode) ?? 0)),
  futimes: ofAttributes((entry, accessed, time) => void (entry.changedMs = msOf(time))),
  fchown: ofAttributes(() => {}),
  fdatasync: ignored,
  fsync: ignored,

  readFile(files, file, options) {
    const { encoding, flag = "r" } = optionsOf(options);
    return withOpen(files, file, flag, undefined, (opened) => (encoding ? files.read(opened, Infinity).toString(encoding) : files.read(opened, Infinity)));
  },
  writeFile: writeWhole("w"),
  appendFile: writeWhole("a"),
  truncate: (files, file, size = 0) => withOpen(files, file, "r+", undefined, ({ entry }) => entry.truncate(size)),
  copyFile(files, from, to, mode = 0) {
    files.observe("read", pathOf(from));
    const source = files.get(pathOf(from), "copyfile");
    if (source.isFolder) throw systemError("EISDIR", "copyfile", pathOf(from));
    functions.writeFile(files, to, source.read(), { flag: mode & COPYFILE_EXCL ? "wx" : "w", mode: source.mode });
  },
  cp(files, source, target, options = {}) {
    const [from, to] = [source, target].map(pathOf);
    if (options.filter && !options.filter(from, to)) return;
    files.observe("look", from);
    const { isFolder } = files.get(from, "lstat");
    if (isFolder && (!options.recursive || `${to}/`.startsWith(`${from}/`))) throw systemError(options.recursive ? "EINVAL" : "EISDIR", "cp", from);
    files.makeFolder(isFolder ? to : dirname(to), true);
    if (isFolder) files.observe("list", from);
    if (isFolder) for (const name of files.names(from)) functions.cp(files, join(from, name), join(to, name), options);
    else if (options.force !== false || options.errorOnExist || !files.find(to)) functions.copyFile(files, from, to, options.force === false ? COPYFILE_EXCL : 0);
  },

  stat,
  lstat: stat,
  exists: lookUp((files, path) => Boolean(files.find(path))),
  access: lookUp((files, path) => void files.get(path, "access")),
  realpath: lookUp((files, path) => files.get(path, "realpath") && path),
  chmod: (files, file, mode) => void (files.touch(pathOf(file), "chmod").mode = modeOf(mode) ?? 0),
  chown,
  lchown: chown,
  utimes,
  lutimes: utimes,
  link,
  symlink: link,

  mkdir(files, folder, options) {
    const first = files.makeFolder(pathOf(folder), options?.recursive, modeOf(options?.mode ?? options));
    return options?.recursive ? first : undefined;
  },
  /** A folder that the test makes for all processes has one name, so that talking through it is noticed. */
  mkdtemp(files, prefix) {
    for (let attempt = 0; ; attempt++) {
      const suffix = files.hasStarted ? crypto.randomBytes(6).toString("base64url").replace(/[-_]/g, "x").slice(2) : String(attempt).padStart(6, "0");
      const folder = (prefix instanceof URL ? fileURLToPath(prefix) : prefix) + suffix;
      if (!files.find(pathOf(folder))) return files.makeFolder(pathOf(folder), false, 0o700) && folder;
    }
  },
  mkdtempDisposable(files, prefix) {
    const path = functions.mkdtemp(files, prefix);
    const remove = () => files.remove(pathOf(path));
    return { path, remove, [Symbol.dispose]: remove, [Symbol.asyncDispose]: remove };
  },
  readdir(files, folder, options) {
    const root = withoutLinks(pathOf(folder));
    files.observe("list", root);
    if (!files.hasChangesIn(root) && !options?.recursive) return real;
    const isFolder = (/** @type {string} */ path) => files.linkStats(path, "scandir").isDirectory();
    const paths = files.names(root).map((name) => join(root, name));
    for (const path of options?.recursive ? paths : []) {
      if (!isFolder(path)) continue;
      files.observe("list", path);
      paths.push(...files.names(path).map((name) => join(path, name)));
    }
    if (!files.hasChangesIn(root)) return real;
    if (!options?.withFileTypes) return paths.map((path) => relative(root, path));
    const typeOf = (/** @type {string} */ path) => Reflect.get(constants, isFolder(path) ? "UV_DIRENT_DIR" : "UV_DIRENT_FILE");
    return paths.map((path) => Reflect.construct(Dirent, [basename(path), typeOf(path), join(typeof folder === "string" ? folder : root, relative(root, dirname(path)))]));
  },
  rename: (files, from, to) => files.rename(pathOf(from), pathOf(to)),
  unlink(files, file) {
    const path = pathOf(file);
    files.observe("look", path);
    if (files.linkStats(path, "unlink").isDirectory()) throw systemError("EISDIR", "unlink", path);
    files.remove(path);
  },
  rmdir(files, folder, options) {
    const path = pathOf(folder);
    files.observe("look", path);
    if (files.names(path).length > 0 && !options?.recursive) throw systemError("ENOTEMPTY", "rmdir", path);
    files.remove(path);
  },
  rm(files, file, options) {
    const path = pathOf(file);
    if (!options?.force) files.observe("look", path);
    else if (!files.find(path)) return;
    if (files.linkStats(path, "lstat").isDirectory() && !options?.recursive) throw Object.assign(systemError("EISDIR", "rm", path), { code: "ERR_FS_EISDIR" });
    files.remove(path);
  },
};

/** @type {(name: string) => never} */
const refuseFunction = (name) => refuse(`fs.${name}() is not simulated, and would use the real files: use a function such as readdir, readFile or writeFile`);

/**
 * Those that change nothing, and can answer only for real files.
 * @type {Record<string, FileFunction>}
 */
const readers = {
  readlink: lookUp((files, path) => {
    files.get(path, "readlink");
    throw systemError("EINVAL", "readlink", path);
  }),
  statfs: lookUp(() => real),
  openAsBlob(files, file) {
    files.observe("read", pathOf(file));
    return files.covers(pathOf(file)) ? refuseFunction("openAsBlob") : real;
  },
  // Imports may look for their modules in these ways.
  glob: (files) => (files.hasStarted ? refuseFunction("glob") : real),
  opendir: (files, folder, options) => (files.hasStarted && functions.readdir(files, folder, options) !== real ? refuseFunction("opendir") : real),
};

module.exports = { flagsOf, functions, pathOf, readers, real, refuseFunction };
