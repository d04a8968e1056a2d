// Evaluates shared packages once even if they are ES modules, which `require` cannot load.
"use strict";
const { asLoader } = require("../globals");
const { Modules } = require("../modules");

/** @typedef {import("../sources").Source} Source */

/** @type {Modules | undefined} */
let common;

/** @param {Source} source */
const packageOf = ({ file }) => /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1];

class ApplicationModules extends Modules {
  #shared;

  /**
   * @param {Source} entry
   * @param {string[]} shared
   */
  constructor(entry, shared) {
    super(entry);
    this.#shared = shared;
    common ??= new Modules(entry);
  }

  /** @type {Modules["load"]} */
  load(source) {
    const name = source.compiled.kind === "shared" ? undefined : packageOf(source);
    if (name && this.#shared.includes(name)) return asLoader(() => /** @type {Modules} */ (common).load(source));
    return super.load(source);
  }
}

module.exports = { ApplicationModules };
