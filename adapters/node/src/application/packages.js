// Evaluates shared packages once even if they are ES modules, which `require` cannot load.
"use strict";
const { asLoader } = require("../globals");
const { Modules } = require("../modules");
const { traceCauses } = require("./causes");
const { watchDriver } = require("./databases");
const { observePg } = require("./postgres/pg");

/** @typedef {import("../sources").Source} Source */

/** @type {Modules | undefined} */
let common;

/** @param {Source} source */
const packageOf = ({ file }) => /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1];

/** @param {Source} source */
const mayBeSqlDriver = (source) => source.file === "node:sqlite" || (source.file.includes("sql") && packageOf(source)?.includes("sql"));

/** What an application imports to reach PostgreSQL. Its first statement may already be a lazy one. */
const postgresPackages = ["pg", "postgres", "drizzle-orm", "@prisma/adapter-pg"];

class ObservedModules extends Modules {
  /** @type {Modules["load"]} */
  load(source) {
    const instance = super.load(source);
    observePg(source.file, instance.exports);
    return instance;
  }
}

class ApplicationModules extends ObservedModules {
  #shared;
  #state;
  /** @type {Set<Source>} */
  #seen = new Set();

  /**
   * @param {Source} entry
   * @param {string[]} shared
   * @param {import("./shared-state").SharedState} state
   */
  constructor(entry, shared, state) {
    super(entry);
    this.#shared = shared;
    this.#state = state;
    common ??= new ObservedModules(entry);
  }

  /** @type {Modules["load"]} */
  load(source) {
    const name = packageOf(source) ?? "";
    if (postgresPackages.includes(name)) traceCauses();
    if (source.compiled.kind !== "shared" && this.#shared.includes(name)) return asLoader(() => /** @type {Modules} */ (common).load(source));
    if (mayBeSqlDriver(source)) return watchDriver(super.load(source));
    if (!source.code || this.#seen.has(source)) return super.load(source);
    this.#seen.add(source);
    const instance = super.load(source);
    const report = () => this.#state.onLoaded(source, instance.exports ?? instance.namespace);
    if (instance.evaluated) instance.evaluated.then(report, () => {});
    else report();
    return instance;
  }
}

module.exports = { ApplicationModules };
