// In the test runner, code that has been given an invented reply destroys no real file: it may delete the uploads that no row names.
// Such a change goes to an Overlay, which that code sees until an ordinary test runs. New files and appended text are real, and so
// are the files that it has changed before, which it must be able to restore. restoration.js puts back what is lost in that way.
"use strict";
const { dirname } = require("node:path");
const { setImmediate } = require("node:timers");
const { flagsOf, functions, pathOf, real } = require("../files/functions");
const { promiseFunctions } = require("../files/handle");
const { Overlay, opensToWrite, realStats } = require("../files/overlay");
const { ownFrames, shorten } = require("../frames");
const { builtIn } = require("../runners/detect");
const { currentBody, currentHook } = require("../test-context");
const { isAwake, isBackground, whenAwake } = require("./background");
const { hasInventedReply, isInIsolatedHook, isIsolated } = require("./hooks");
const { attempt, below } = require("./originals");
const { countAppended, currentOriginals, isWithin, notePrivateChange, restoration, wholeFile } = require("./restoration");
const { warnAtOnce } = require("./warnings");

/** @type {Record<string, any>} */
const fs = builtIn("node:fs");
const { constants, lstatSync, readlinkSync, realpathSync } = fs;
const unguardedKey = Symbol.for("lockstep.unguarded");
const startMs = Date.now();

/** @typedef {"read" | "add" | "destroy"} Use of a file that exists */

/** @type {Set<string>} with all that is in them */
const changed = new Set();
/** @type {Set<string>} those of them that hold nothing older than the tests */
const created = new Set();
/** @type {Overlay["descriptors"]} they outlast an overlay */
const descriptors = new Map();
/** @type {Overlay | undefined} */
let overlay;
/** Some real functions call others. */
let isNested = false;

/** @type {(name: string, args: any[]) => number} 0 if it opens no file to write */
function flagsOfCall(name, args) {
  if (name === "open") return flagsOf(args[1] ?? "r");
  return name === "writeFile" || name === "appendFile" ? flagsOf(args[2]?.flag ?? name[0]) : 0;
}

/** @type {(flags: number) => Use} */
function useOfFlags(flags) {
  if (!opensToWrite(flags)) return "read";
  return flags & constants.O_EXCL || (flags & constants.O_APPEND && !(flags & constants.O_TRUNC)) ? "add" : "destroy";
}

/** @type {(name: string, args: any[]) => Use[]} of the leading arguments */
function usesOf(name, args) {
  if (flagsOfCall(name, args)) return [useOfFlags(flagsOfCall(name, args))];
  if (name === "rename") return ["destroy", "destroy"];
  if (name === "copyFile" || name === "cp") return ["read", "destroy"];
  if (name === "link" || name === "symlink") return ["read", "add"];
  if (name === "mkdir") return ["add"];
  return [/^(rm|rmdir|unlink|f?truncate|[fl]?(chmod|chown|utimes))$/.test(name) ? "destroy" : "read"];
}

/** @type {(name: string, file: any) => string | undefined} */
function fileOf(name, file) {
  const named = typeof file === "number" && /^f(ch|utimes)/.test(name) ? readlinkSync(`/proc/self/fd/${file}`) : file;
  if (typeof named !== "string" && !(named instanceof URL) && !Buffer.isBuffer(named)) return undefined;
  const path = pathOf(named);
  const stats = realStats(path);
  if (path.includes("/node_modules/") || /^\/(dev(?!\/shm)|proc)\//.test(path) || stats?.isFIFO() || stats?.isSocket()) return undefined;
  return stats && !overlay?.covers(path) && !/^(rm|rename|unlink|l)/.test(name) ? realpathSync.native(path) : path;
}

/** @type {(path: string) => boolean} */
const isChanged = (path) => isWithin(path, changed);
/** @param {string} path */
const isUsers = (path) => !isChanged(path) && Boolean(realStats(path, lstatSync));

/** @type {(path: string, use: Use) => void} */
function noteRealChange(path, use) {
  if (use === "read" || (use === "add" && realStats(path)?.isDirectory())) return;
  let outermost = path;
  while (!realStats(dirname(outermost))) outermost = dirname(outermost);
  changed.add(outermost);
}

/** @type {(path: string) => string[]} the outermost first */
const missingFolders = (path) => (realStats(path, lstatSync) ? [] : [...missingFolders(dirname(path)), path]);

/** @type {(name: string, paths: string[]) => string[]} all that a call may create, change or remove */
function affectedBy(name, paths) {
  const [source, target] = [paths[0], paths[paths.length - 1]];
  if (name === "mkdir") return missingFolders(target);
  if (name === "rm" || name === "rmdir") return below(target);
  if (name !== "rename" && name !== "cp") return [target];
  const sources = below(source);
  return [...(name === "rename" ? sources : missingFolders(dirname(target))), ...sources.map((path) => target + path.slice(source.length))];
}

/** @type {(name: string, args: any[], files: {path: string, use: Use}[], isGuarded: boolean) => void} */
function keepOriginals(name, args, files, isGuarded) {
  if (files.every(({ use }) => use === "read")) return;
  const all = currentOriginals(isGuarded);
  const appends = (flagsOfCall(name, args) & (constants.O_APPEND | constants.O_TRUNC)) === constants.O_APPEND;
  // Both ends of a move count even if one is not guarded, or the only copy could be taken for a new file.
  const paths = name === "rename" ? args.slice(0, 2).map(pathOf) : files.map(({ path }) => path);
  for (const path of affectedBy(name, paths)) {
    let copy = isGuarded || wholeFile.kept.has(path) || !isRecent(path) ? wholeFile.keep(path, appends) : undefined;
    for (const originals of all) copy = originals.keep(path, appends, copy);
  }
}

/** @param {string} path which an ordinary test or another program may have changed unseen. Then a copy would not be the original */
function isRecent(path) {
  const stats = realStats(path, lstatSync);
  return Boolean(stats && (stats.isDirectory() ? stats.birthtimeMs : stats.ctimeMs) > startMs);
}

/** @type {(name: string, args: any[]) => number} */
function sizeOfWrite(name, [, data, option, length]) {
  if (Array.isArray(data)) return data.reduce((sum, part) => sum + Buffer.byteLength(part), 0);
  if (typeof data === "string") return Buffer.byteLength(data, name === "write" ? length : (option?.encoding ?? option));
  return name === "write" && typeof length === "number" ? length : (data?.byteLength ?? 0);
}

/** @type {(name: string, args: any[]) => void} before a real call */
function countWrite(name, args) {
  if (isNested || restoration.isRunning || !/^(writev?|writeFile|appendFile)$/.test(name)) return;
  const file = args[0]?.fd ?? args[0];
  const path = () => attempt(() => (typeof file === "number" ? readlinkSync(`/proc/self/fd/${file}`) : fileOf(name, file))) ?? "";
  unguarded(() => countAppended(path, () => sizeOfWrite(name, args)));
}

function currentOverlay() {
  if (overlay) return overlay;
  const made = (overlay = Object.assign(new Overlay(() => {}), { descriptors }));
  whenAwake(() => (overlay = undefined));
  return made;
}

/** The runner's own work goes on meanwhile. */
const isWithoutServers = () => isInIsolatedHook() || Boolean(currentBody()) || ((isIsolated() || (isBackground() && !isAwake())) && ownFrames().length > 0);

/** @type {(name: string, args: any[]) => boolean} */
function isPrivate(name, args) {
  if (descriptors.has(args[0]?.fd ?? args[0])) return true;
  const uses = usesOf(name, args);
  if (!overlay && uses.every((use) => use === "read")) return false;
  const isGuarded = isWithoutServers();
  const isOrdinary = !isGuarded && !currentHook();
  if (isOrdinary && !(hasInventedReply() && ownFrames().length > 0)) return false;
  const files = uses.flatMap((use, index) => [fileOf(name, args[index]) ?? []].flat().map((path) => ({ path, use })));
  if (isGuarded && name !== "link" && name !== "symlink") {
    const spared = files.filter(({ path, use }) => use === "destroy" && hasInventedReply() && isUsers(path));
    if (spared.length > 0 && !overlay) {
      warnAtOnce(`code that got an empty reply in a server's place has changed only a private copy of ${shorten(spared[0].path)}, and of any other existing file`);
    }
    if (spared.length > 0 || files.some(({ path }) => (name === "readdir" ? overlay?.hasChangesIn(path) : overlay?.covers(path)))) {
      for (const { path, use } of files) if (use !== "read") notePrivateChange(path);
      return true;
    }
  }
  keepOriginals(name, args, files, isGuarded);
  if (isOrdinary) return false;
  for (const { path, use } of files) {
    if (name === "rename") created.delete(path);
    else if (use !== "read" && !isChanged(path) && !realStats(path)) created.add(path);
  }
  // Of a folder that exists, these change only a part.
  for (const { path, use } of files) noteRealChange(path, use === "destroy" && name !== "rename" && realStats(path)?.isDirectory() ? "add" : use);
  return false;
}

/** @type {<T>(action: () => T) => T} */
function unguarded(action) {
  const before = isNested;
  isNested = true;
  try {
    return action();
  } finally {
    isNested = before;
  }
}

/** @type {(name: string, args: any[]) => boolean} */
const goesToOverlay = (name, args) => !isNested && !restoration.isRunning && unguarded(() => isPrivate(name, args));

/** @type {(name: string, args: any[]) => unknown} */
const callOverlay = (name, args) =>
  unguarded(() => {
    const result = functions[name](currentOverlay(), ...args);
    if (name === "rename" && created.delete(pathOf(args[0])) && realStats(pathOf(args[0]))?.isFile()) fs.unlinkSync(args[0]); // a backup
    return result === real ? fs[`${name}Sync`](...args) : result;
  });

/** @type {(name: string, result: any) => unknown} */
function noteResult(name, result) {
  if (!name.startsWith("mkdtemp") || !result || isNested) return result;
  const path = unguarded(() => pathOf(result.path ?? result));
  changed.add(path);
  created.add(path);
  for (const originals of [wholeFile, ...currentOriginals(isWithoutServers())]) originals.kept.set(path, { mode: 0 });
  return result;
}

/** @typedef {(name: string, original: Function, args: any[]) => unknown} Guard */

/** @type {Guard} */
function guardSync(name, original, args) {
  if (goesToOverlay(name, args)) return callOverlay(name, args);
  countWrite(name, args);
  return noteResult(name, unguarded(() => original(...args)));
}

/** @type {Guard} */
function guardCallback(name, original, args) {
  const [rest, callback] = typeof args.at(-1) === "function" ? [args.slice(0, -1), args.at(-1)] : [args, () => {}];
  if (!goesToOverlay(name, rest)) {
    if (!name.endsWith("File")) countWrite(name, rest); // Those call fs.write.
    if (name !== "mkdtemp") return original(...args);
    return original(...rest, (/** @type {unknown} */ error, /** @type {unknown} */ folder) => callback(error, noteResult(name, folder)));
  }
  try {
    setImmediate(callback, ...(name === "exists" ? [] : [null]), callOverlay(name, rest), ...(/^(read|write)v?$/.test(name) ? [rest[1]] : []));
  } catch (error) {
    setImmediate(callback, error);
  }
}

/** @type {Guard} */
function guardPromise(name, original, args) {
  if (goesToOverlay(name, args)) return promiseFunctions[name]?.(...args) ?? new Promise((resolve) => resolve(callOverlay(name, args)));
  countWrite(name, args);
  return name.startsWith("mkdtemp") ? original(...args).then((/** @type {unknown} */ folder) => noteResult(name, folder)) : original(...args);
}

function guardFiles() {
  for (const name of Object.keys(functions)) {
    /** @type {[Record<string, any>, string, Guard][]} */
    const forms = [[fs, `${name}Sync`, guardSync], [fs, name, guardCallback], [fs.promises, name, guardPromise]];
    for (const [owner, key, guard] of forms) {
      // Jest loads the adapter for each test file, and all share node:fs. So the guard of an earlier one is replaced.
      const original = owner[key]?.[unguardedKey] ?? owner[key];
      if (!original) continue;
      const guarded = (/** @type {unknown[]} */ ...args) => guard(name, original, args);
      owner[key] = Object.defineProperties(guarded, { ...Object.getOwnPropertyDescriptors(original), [unguardedKey]: { value: original } });
    }
  }
}

module.exports = { guardFiles };
