"use strict";
const { existsSync, readFileSync } = require("node:fs");
const { plainError } = require("./results");

/**
 * The failure that LOCKSTEP_REPLAY names.
 * @returns {{file: string, testFile: string, test: string, search: number} | undefined}
 */
function readReplay() {
  const file = process.env.LOCKSTEP_REPLAY;
  if (!file) return undefined;
  let saved;
  try {
    saved = JSON.parse(readFileSync(file, "utf8"));
  } catch (error) {
    throw plainError(`LOCKSTEP_REPLAY: cannot read ${file}: ${/** @type {Error} */ (error).message}`);
  }
  const [, test, testFile, search = 1] = /^((.*?) > .*?)(?: > explore #(\d+))?$/s.exec(saved?.test) ?? [];
  if (!test) throw plainError(`LOCKSTEP_REPLAY: ${file} is not a saved failure of node --test`);
  if (!existsSync(testFile)) throw plainError(`LOCKSTEP_REPLAY: ${file} belongs to ${testFile}, which is not in this folder`);
  return { file, testFile, test, search: Number(search) };
}

module.exports = { readReplay };
