// Tells bugs from failed requests, and reports bugs with their place.
"use strict";
const path = require("node:path");
const { fileURLToPath } = require("node:url");
const { send } = require("./channel");

/**
 * Reports an error to Lockstep and exits, so that no library can catch it and retry.
 * @param {string} text
 * @returns {never}
 */
function fail(text) {
  send({ error: text });
  process.exit(1);
}

/**
 * "file:line: " of the innermost frame in the user's own code, or else in a library.
 * @param {unknown} error
 */
function placeOf(error) {
  const stack = error instanceof Error ? (error.stack ?? "") : "";
  const frames = [...stack.matchAll(/^ +at .*?(?<=[( ])((?:file:\/\/)?\/.*?):(\d+):\d+\)?$/gm)]
    .map(([, file, line]) => ({ file: file.startsWith("file:") ? fileURLToPath(file) : file, line }))
    .filter(({ file }) => path.dirname(file) !== __dirname);
  const frame = frames.find(({ file }) => !file.includes("/node_modules/")) ?? frames[0];
  if (!frame) return "";
  const relative = path.relative(".", frame.file);
  return `${relative.startsWith("..") ? frame.file : relative}:${frame.line}: `;
}

/** @param {unknown} error */
function describe(error) {
  return `${placeOf(error)}${String(error)}`;
}

/**
 * Fails at the place that called into the adapter.
 * @param {string} text
 * @returns {never}
 */
function refuse(text) {
  Error.stackTraceLimit = 50;
  fail(`${placeOf(new Error())}${text}`);
}

/**
 * Whether no fault of the network or a server explains the exception.
 * @param {unknown} error
 */
function isBug(error) {
  if (!(error instanceof Error)) return true;
  if ([TypeError, ReferenceError, SyntaxError, RangeError, URIError].some((type) => error instanceof type)) return true;
  const { code } = /** @type {NodeJS.ErrnoException} */ (error);
  return code === "ERR_ASSERTION" || code === "MODULE_NOT_FOUND" || /^(ERR|WRONGTYPE) /.test(error.message);
}

/** An uncaught exception ends a real process, unless the program has a handler of its own. */
function reportUncaught() {
  process.on("uncaughtException", (error, origin) => {
    if (process.listenerCount("uncaughtException") > 1 && !isBug(error)) return;
    const kind = origin === "unhandledRejection" ? "an unhandled rejection" : "an uncaught exception";
    fail(isBug(error) ? describe(error) : `${describe(error)} (${kind}, which would end the process)`);
  });
}

module.exports = { fail, refuse, describe, isBug, reportUncaught };
