// A hook that fails without its server may not reach the line that restores a file. The next test would then overwrite the backup.
"use strict";
const { shorten } = require("../frames");
const { builtIn } = require("../runners/detect");
const { whenAwake } = require("./background");
const { warn } = require("./warnings");

/** @type {typeof import("node:fs")} */
const { existsSync, lstatSync, readFileSync, writeFileSync } = builtIn("node:fs");

/** @type {Map<string, {bytes: Buffer, mode: number}>} */
const originals = new Map();
/** @type {Set<string>} those that were changed for a test which has yet to run */
const inUse = new Set();
const restoration = { isRunning: false };

/** @param {string} path that is about to change for the first time */
function keepOriginal(path) {
  try {
    const stats = lstatSync(path);
    if (stats.isFile()) originals.set(path, { bytes: readFileSync(path), mode: stats.mode });
    whenAwake(() => originals.delete(path)); // An ordinary test may change it for good.
  } catch {
    // This user may remove it, but not read it.
  }
}

function restoreOriginals() {
  restoration.isRunning = true;
  for (const [path, { bytes, mode }] of originals) {
    try {
      if (inUse.has(path) || (existsSync(path) && bytes.equals(readFileSync(path)))) continue;
      writeFileSync(path, bytes, { mode });
      warn(`a hook has not run to its end, so Lockstep has restored ${shorten(path)}`);
    } catch (error) {
      warn(`a hook has not run to its end, and ${shorten(path)} could not be restored: ${error}`);
    }
  }
  restoration.isRunning = false;
}

module.exports = { inUse, keepOriginal, restoration, restoreOriginals };
