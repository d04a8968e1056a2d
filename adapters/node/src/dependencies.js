// `npm install FOLDER` links the folder without installing its dependencies, so the user's project is searched too.
"use strict";
const { dirname } = require("node:path");
const { fail } = require("./errors");

/** @param {string} name */
function locate(name) {
  try {
    return require.resolve(name, { paths: [__dirname, dirname(process.argv[1] ?? "."), process.cwd()] });
  } catch {
    return undefined;
  }
}

/**
 * @param {string} name
 * @returns {never}
 */
function missing(name) {
  fail(`lockstep-adapter is linked without its dependency ${name}: install it with npm install --install-links`);
}

/** @param {string} name */
const dependency = (name) => require(locate(name) ?? missing(name));

module.exports = { dependency, locate, missing };
