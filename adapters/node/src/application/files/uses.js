// Notices a file through which processes talk. Lockstep remembers a process's answers, so the two sides need not meet in one run or
// child: all uses of a search are compared, whatever their order.
"use strict";
const { homedir, tmpdir } = require("node:os");
const { dirname, join } = require("node:path");
const { fail } = require("../../errors");
const { issuer } = require("../causes");
const { framesOutside, lineOf, shorten, sourceLine } = require("../frames");

/**
 * `look` asks whether it exists or for its size, and `claim` depends on whether a folder exists. `write` includes removing.
 * `reread` is for a file whose whole content the process has written.
 * @typedef {"read" | "reread" | "look" | "list" | "claim" | "write" | "append" | "folder"} Kind
 */
/**
 * `life` tells the starts of one process apart. A use is direct if no library makes it.
 * @typedef {{kind: Kind, path: string, process: string, life: number, isDirect: boolean, at: string}} Use
 */

const changes = ["write", "append", "folder"];
/** What a library keeps here, such as an id for telemetry, it also does without. */
const caches = [process.env.XDG_CACHE_HOME, process.env.XDG_CONFIG_HOME, join(homedir(), ".cache/"), join(homedir(), ".config/"), join(tmpdir(), "tsx")];

/**
 * A logger looks at the size of its file, and makes its folder unless that exists.
 * @type {(reader: Use, writer: Use) => boolean}
 */
function learnsOf(reader, writer) {
  if (reader.kind === "reread") return false;
  if (changes.includes(reader.kind) || !changes.includes(writer.kind) || (reader.process === writer.process && reader.life === writer.life)) return false;
  if (reader.path !== (reader.kind === "list" ? dirname(writer.path) : writer.path)) return false;
  if (reader.kind === "read" || writer.kind === "write") return true;
  if (reader.kind === "list" && writer.kind === "folder" && writer.isDirect) return true; // A library such as glob would go on into it.
  return reader.isDirect && !(reader.kind === "look" && writer.kind === "folder");
}

/** @type {(reader: Use, writer: Use) => never} */
function refuseTalk(reader, writer) {
  const other = reader.process === writer.process ? "it changes before a restart" : `${writer.process} changes`;
  fail(
    `${reader.at && `${reader.at}: `}${reader.process} depends on the file ${shorten(writer.path)}, which ${other}${writer.at && ` at ${writer.at}`}, ` +
      "but processes share no files: use sim.recorder(), Redis or PostgreSQL. Write a file that all of them only read in the test's body, " +
      "and a temporary one into a folder from fs.mkdtemp()",
  );
}

class FileUses {
  /** @type {Map<string, Use[]>} by path, and changes also by their folder with a slash */
  #uses = new Map();
  #compared = 0;
  #notes;

  /** @param {import("../notes").Notes} notes */
  constructor(notes) {
    this.#notes = notes;
  }

  /** @type {(kind: Kind, path: string, user: {role?: string, name: string, life: number}) => void} */
  add(kind, path, { role, name, life }) {
    if (role === (changes.includes(kind) ? "check" : "setup") || path.includes("/node_modules/")) return;
    const isDirect = framesOutside([])[0]?.file.includes("/node_modules/") === false;
    if (!isDirect && caches.some((folder) => folder && path.startsWith(folder) && !process.cwd().startsWith(folder))) return;
    if (kind === "reread" && issuer().some((frame) => sourceLine(frame).includes("lockstep: ignore"))) return;
    const who = role === "check" ? "the final check" : role === "setup" ? "sim.setup()" : name;
    this.#notes.add("file", { kind, path, process: who, life, isDirect, at: lineOf(issuer()) });
    for (const all = this.#notes.all("file"); this.#compared < all.length; this.#compared++) this.#compare(all[this.#compared]);
  }

  /** @param {Use} use */
  #compare(use) {
    const keys = use.kind === "list" ? [`${use.path}/`] : changes.includes(use.kind) ? [use.path, `${dirname(use.path)}/`] : [use.path];
    for (const key of keys) {
      const others = this.#uses.get(key) ?? [];
      for (const other of others) {
        if (learnsOf(use, other)) refuseTalk(use, other);
        if (learnsOf(other, use)) refuseTalk(other, use);
      }
      others.push(use);
      this.#uses.set(key, others);
    }
  }
}

module.exports = { FileUses };
