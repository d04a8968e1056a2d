// Tells the user, once for each test file, what isolation has done or cannot do.
"use strict";
const { shorten } = require("../frames");

/** @type {Set<string>} */
const given = new Set();
/** @type {Set<string>} */
const urgent = new Set();
/** @type {string | undefined} */
let place;

/** @param {string} message */
const print = (message) => process.stderr.write(`Warning: ${place ? `${place}: ` : ""}${message}\n`);

/** @param {string} message */
function warn(message) {
  if (place && !given.has(message)) print(message);
  given.add(message);
}

/** @param {string} message that matters even in a file without application tests */
function warnAtOnce(message) {
  if (!urgent.has(message)) print(message);
  urgent.add(message);
}

const warnOfPlaceholder = () => warnAtOnce("REDIS_URL was not set when lockstep-adapter/test was imported, so it leads ordinary tests to no server");

/** @param {string} file that declares an application test. Until one does, warnings are kept back */
function showWarnings(file) {
  if (place) return;
  place = shorten(file);
  given.forEach((message) => print(message));
}

module.exports = { showWarnings, warn, warnAtOnce, warnOfPlaceholder };
