"use strict";
const path = require("node:path");
const { plainError } = require("./results");
const { builtIn } = require("./runners/detect");

/** @type {typeof import("node:fs")} */
const { existsSync, readFileSync, realpathSync } = builtIn("node:fs");

/**
 * The failure that LOCKSTEP_REPLAY names.
 * @returns {{file: string, testFile: string, test: string, search: number, hasRun?: boolean} | undefined}
 */
function readReplay() {
  const file = process.env.LOCKSTEP_REPLAY;
  if (!file) return undefined;
  let saved;
  try {
    saved = JSON.parse(readFileSync(file, "utf8").trimStart()); // also of a byte order mark
  } catch (error) {
    throw plainError(`LOCKSTEP_REPLAY: cannot read ${file}: ${/** @type {Error} */ (error).message}`);
  }
  const [, test, testFile, search = 1] = /^((.*?) > .*?)(?: > explore #(\d+))?$/s.exec(saved?.test) ?? [];
  if (!test) throw plainError(`LOCKSTEP_REPLAY: ${file} is not a saved failure of node --test, Vitest or Jest`);
  if (!existsSync(testFile)) throw plainError(`LOCKSTEP_REPLAY: ${file} belongs to ${testFile}, which is not in this folder`);
  return { file, testFile, test, search: Number(search) };
}

/**
 * Whether the `node --test` that started this process may run that file in another one. Only its command line tells.
 * @param {string} testFile
 */
function mayRunElsewhere(testFile) {
  if (!process.env.NODE_TEST_CONTEXT) return false;
  const commandLine = `/proc/${process.ppid}/cmdline`;
  if (!existsSync(commandLine)) return true;
  const words = readFileSync(commandLine, "utf8").split("\0").filter(Boolean);
  /** @type {(word: string, file: string) => boolean} */
  const selects = (word, file) =>
    existsSync(word) ? `${file}/`.startsWith(`${realpathSync(word)}/`) : /[*?[{]/.test(word) && path.matchesGlob?.(file, path.resolve(word));
  const isNamed = (/** @type {string} */ file) => words.some((word) => selects(word, realpathSync(file)));
  return isNamed(testFile) || !isNamed(process.argv[1]);
}

module.exports = { mayRunElsewhere, readReplay };
