// Loads the project's own tools. Each package of a chain is a dependency of the one before, since pnpm hoists none.
"use strict";
const { createRequire } = require("node:module");
const { pathToFileURL } = require("node:url");
const { locate, missing } = require("../../dependencies");

/** @type {(file: string, chain: string[]) => string} */
const importerOf = (file, chain) => chain.slice(0, -1).reduce((from, name) => createRequire(from).resolve(`${name}/package.json`), file);

/** @type {(file: string, ...chain: string[]) => any} */
const requirePackage = (file, ...chain) => createRequire(importerOf(file, chain))(chain[chain.length - 1]);

/** @type {(file: string, ...chain: string[]) => Promise<any>} */
async function importPackage(file, ...chain) {
  const { resolve } = await import(pathToFileURL(locate("import-meta-resolve") ?? missing("import-meta-resolve")).href);
  return import(resolve(chain.at(-1), pathToFileURL(importerOf(file, chain)).href));
}

module.exports = { importPackage, requirePackage };
