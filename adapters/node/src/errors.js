// Tells bugs from failed requests, and reports bugs with their place.
"use strict";
const path = require("node:path");
const { fileURLToPath } = require("node:url");
const { exit, isWorker, say, send } = require("./channel");
const { running } = require("./running");

/** Unwinds the code of a client that has crashed. */
class Ended extends Error {}

/**
 * Reports an error to Lockstep and exits, so that no library can catch it and retry.
 * @param {string} text
 * @returns {never}
 */
function fail(text) {
  if (running.process?.isTentative) running.process.crash(text);
  if (running.process?.hasCrashed) throw new Ended();
  if (isWorker) say(`error ${text}`);
  else send({ error: text });
  return exit(1);
}

/** @param {{file: string}} frame */
const isOwn = ({ file }) => !file.includes("/node_modules/");

/**
 * The frames outside Node.js and the adapter, the innermost first.
 * @param {unknown} error
 */
function framesOf(error) {
  const stack = error instanceof Error ? (error.stack ?? "") : "";
  return [...stack.matchAll(/^ +at .*?(?<=[( ])((?:file:\/\/)?\/.*?):(\d+):\d+\)?$/gm)]
    .map(([, file, line]) => ({ file: file.startsWith("file:") ? fileURLToPath(file) : file, line }))
    .filter(({ file }) => !file.startsWith(__dirname + path.sep));
}

/**
 * "file:line: " of the innermost frame in the user's own code, or else in a library.
 * @param {unknown} error
 */
function placeOf(error) {
  const frames = framesOf(error);
  const frame = frames.find(isOwn) ?? frames[0];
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
  fail(`${wording.place()}${text}`);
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

/**
 * Whether the exception is a bug that arose in the user's own code, and not in a library.
 * @param {unknown} error
 */
function isOwnBug(error) {
  const [innermost] = framesOf(error);
  return isBug(error) && innermost !== undefined && isOwn(innermost);
}

/** The parts of messages that are about lock files. An application test has its own. */
const wording = {
  subject: "the lock",
  place: () => placeOf(new Error()),
  /** @param {string[]} [hosts] */
  redisOnly: (hosts) =>
    `--lock-command simulates Redis only, reached with net.connect to the client's nodes${hosts ? ` (${hosts.join(", ")})` : ""}`,
  ownConnection: "create it in the function given to serve()",
  insteadOfProcess: "",
  insteadOfCompiling: ', or pass { shared: "all" } to serve()',
};

/** @param {string[]} [hosts] */
const redisOnly = (hosts) => wording.redisOnly(hosts);

module.exports = { Ended, describe, fail, isBug, isOwnBug, placeOf, redisOnly, refuse, wording };
