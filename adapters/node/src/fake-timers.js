// `npm install FOLDER` links the folder without installing its dependencies, so the user's project is searched too.
"use strict";
const { fail } = require("./errors");

/** @returns {typeof import("@sinonjs/fake-timers")} */
function load() {
  const paths = [__dirname, require("node:path").dirname(process.argv[1] ?? "."), process.cwd()];
  let file;
  try {
    file = require.resolve("@sinonjs/fake-timers", { paths });
  } catch {
    fail("lockstep-adapter is linked without its dependency. Run: npm install @sinonjs/fake-timers@15");
  }
  return require(file);
}

module.exports = load();
