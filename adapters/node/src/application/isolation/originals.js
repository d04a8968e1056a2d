// Real files as they were at some moment. Each is copied just before its first change since then.
"use strict";
const { dirname, join } = require("node:path");
const { realStats } = require("../files/overlay");
const { builtIn } = require("../runners/detect");

/** @type {typeof import("node:fs")} a copy, which no mock changes */
const fs = { ...builtIn("node:fs") };
const { COPYFILE_FICLONE, S_IFDIR, S_IFMT, S_IWUSR } = fs.constants;
/** A hook may set TMPDIR to a folder that it removes. */
const temporary = builtIn("node:os").tmpdir();

/** @typedef {{mode: number, inode?: number, link?: string, copy?: string}} Original its mode is 0 if there was nothing */

/** @param {Original} original */
const isFolder = ({ mode }) => (mode & S_IFMT) === S_IFDIR;

/** @type {<T>(action: () => T) => T | undefined} the caller looks at the outcome */
function attempt(action) {
  try {
    return action();
  } catch {
    return undefined;
  }
}

/** @type {(path: string) => boolean} what a link in the place of its folder leads to is another file */
const isDirect = (path) => attempt(() => fs.realpathSync.native(dirname(path))) === dirname(path);
/** @param {string} path */
const present = (path) => (isDirect(path) ? realStats(path, fs.lstatSync) : undefined);

/** @type {(path: string) => string[]} with itself, and each folder before what it holds */
function below(path) {
  const names = present(path)?.isDirectory() ? attempt(() => fs.readdirSync(path)) : [];
  return [path, ...(names ?? []).flatMap((name) => below(join(path, name)))];
}

/** @type {(from: string, to: string) => void} */
function copyWithTimes(from, to) {
  const { atime, mtime } = fs.statSync(from);
  fs.copyFileSync(from, to, COPYFILE_FICLONE);
  fs.utimesSync(to, atime, mtime);
}

/** @type {(path: string, original: Original) => void} */
function putBack(path, original) {
  const { mode, inode, link, copy } = original;
  fs.mkdirSync(dirname(path), { recursive: true });
  if (!isDirect(path) || !(isFolder(original) || link || (copy && present(copy)))) return;
  const stats = present(path);
  // A file that is rewritten stays the one that others have open.
  const stays = isFolder(original) ? stats?.isDirectory() : copy && stats?.ino === inode && stats?.mode === mode && mode & S_IWUSR;
  if (stats && !stays) {
    if (stats.isDirectory()) fs.rmSync(path, { recursive: true });
    else fs.unlinkSync(path);
  }
  if (link) fs.symlinkSync(link, path);
  else if (copy) copyWithTimes(copy, path);
  else if (!stays) fs.mkdirSync(path);
}

class Originals {
  /** @type {Map<string, Original>} */
  kept = new Map();
  /** @type {string | undefined} of the copies */
  folder;
  /** @type {Map<string, number>} the tests' own bytes, in the files that they have only appended to */
  appended = new Map();
  /** @type {Map<string, string | undefined>} later copies, with what others have appended */
  #laterCopies = new Map();
  #hasFailed = false;

  /**
   * Before any change. Of a folder, it does not keep what is in it.
   * @param {string} path
   * @param {boolean} appends
   * @param {string} [shared] a copy of its present content
   * @returns {string | undefined} the same, for the next Originals
   */
  keep(path, appends, shared) {
    if (this.kept.has(path)) {
      if (appends) return shared;
      if (this.#hasTextOfOthers(path)) this.#laterCopies.set(path, attempt(() => this.#copy(path, shared, ".lockstep-later")));
      this.appended.delete(path);
      return shared;
    }
    const parent = this.kept.get(dirname(path));
    const stats = parent && !isFolder(parent) ? undefined : present(path);
    const copy = stats?.isFile() ? attempt(() => this.#copy(path, shared)) : undefined;
    this.kept.set(path, { mode: stats?.mode ?? 0, inode: stats?.ino, copy, link: stats?.isSymbolicLink() ? fs.readlinkSync(path) : undefined });
    if (appends) this.appended.set(path, 0);
    return copy ?? shared;
  }

  /** @type {(path: string, shared?: string, suffix?: string) => string} */
  #copy(path, shared, suffix = "") {
    this.folder ??= fs.realpathSync.native(fs.mkdtempSync(join(temporary, "lockstep-originals-")));
    const copy = this.folder + path + suffix;
    fs.mkdirSync(dirname(copy), { recursive: true });
    if (shared) fs.linkSync(shared, copy);
    else copyWithTimes(path, copy);
    return copy;
  }

  /** @type {(path: string) => number | undefined} in bytes, if the file was only opened to append, and still begins with all that it had */
  growth(path) {
    if (!this.appended.has(path)) return undefined;
    return attempt(() => {
      const [before, now] = [fs.readFileSync(this.kept.get(path)?.copy ?? "/dev/null"), fs.readFileSync(path)];
      return before.equals(now.subarray(0, before.length)) ? now.length - before.length : undefined;
    });
  }

  /** @param {string} path such as a log that another program has written to, or has rotated */
  #hasTextOfOthers(path) {
    if (!this.appended.has(path)) return false;
    const isReplaced = ![undefined, present(path)?.ino].includes(this.kept.get(path)?.inode);
    return isReplaced || ![undefined, 0, this.appended.get(path)].includes(this.growth(path));
  }

  /** @param {string} path */
  isIntact(path) {
    const [original, stats] = [this.kept.get(path), present(path)];
    if (!original) return true;
    if (original.mode !== (stats?.mode ?? 0)) return false;
    if (original.link) return original.link === fs.readlinkSync(path);
    return !stats?.isFile() || Boolean(attempt(() => original.copy && fs.readFileSync(original.copy).equals(fs.readFileSync(path))));
  }

  /** @param {(path: string) => boolean} isWanted */
  restore(isWanted) {
    const differing = [...this.kept].filter(([path, { mode }]) => mode && isWanted(path) && !this.isIntact(path)).sort(([a], [b]) => (a < b ? -1 : 1));
    const shared = differing.map(([path]) => path).filter((path) => this.#hasTextOfOthers(path) || this.#laterCopies.get(path));
    const changed = differing.filter(([path]) => !this.#hasTextOfOthers(path));
    for (const [path, original] of changed) {
      original.copy = this.#laterCopies.get(path) ?? original.copy;
      attempt(() => putBack(path, original));
    }
    // At last, since a folder may be read-only.
    for (const [path, original] of changed) if (isFolder(original) && present(path)?.isDirectory()) attempt(() => fs.chmodSync(path, original.mode));
    /** @type {{restored: string[], failed: string[]}} */
    const result = { restored: [], failed: [] };
    for (const [path] of changed) result[this.isIntact(path) ? "restored" : "failed"].push(path);
    this.#hasFailed ||= result.failed.length > 0;
    return { ...result, shared };
  }

  /** A folder stays if others have put something there. */
  removeNew() {
    const paths = [...this.kept].flatMap(([path, { mode }]) => (!mode && present(path) && !this.#hasTextOfOthers(path) ? [path] : [])).sort();
    for (const path of [...paths].reverse()) attempt(() => (present(path)?.isDirectory() ? fs.rmdirSync(path) : fs.unlinkSync(path)));
    return paths.filter((path) => !present(path));
  }

  /** Begins anew. The copies stay if a file could not be restored. */
  clear() {
    if (this.folder && !this.#hasFailed) fs.rmSync(this.folder, { recursive: true, force: true });
    this.folder = undefined;
    this.#hasFailed = false;
    this.kept.clear();
    this.appended.clear();
    this.#laterCopies.clear();
  }
}

module.exports = { Originals, attempt, below };
