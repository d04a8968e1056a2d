// The modules of one client: require and import, on code that is compiled once.
"use strict";
const Module = require("node:module");
const { fileURLToPath } = require("node:url");
const { running } = require("./process");
const { Source } = require("./sources");

/**
 * `evaluated` is a promise if a top-level await holds the module up.
 * @typedef {{exports?: any, namespace?: any, evaluated?: Promise<unknown>}} Instance
 */

/** @type {(instance: Instance, importer: Source) => any} */
function namespaceFor({ exports, namespace }, { compiled }) {
  const unwraps = compiled.kind === "module" && compiled.isLenient && exports?.__esModule && "default" in exports;
  return unwraps ? exports : namespace;
}

/** @type {(namespace: object, other: Instance) => void} */
function exportAll(namespace, other) {
  for (const name of Object.keys(other.namespace)) {
    if (name !== "default" && !(name in namespace)) Object.defineProperty(namespace, name, { enumerable: true, get: () => other.namespace[name] });
  }
}

/** @param {Instance} instance */
function withNamespace(instance) {
  instance.namespace ??= { ...instance.exports, default: instance.exports };
  return instance;
}

class Modules {
  /** @type {{find(importer: Source, specifier: string, way: "require" | "import"): Instance | undefined} | undefined} */
  mocks;
  /** @type {Record<string, Instance>} */
  #cache = Object.create(null);
  /** @type {Instance | undefined} */
  #main;
  #entry;

  /** @param {Source} entry */
  constructor(entry) {
    this.#entry = entry;
  }

  /** Runs the program. */
  start() {
    return this.load(this.#entry).evaluated;
  }

  /** Each module is evaluated again when it is next needed. */
  forget() {
    for (const file of Object.keys(this.#cache)) delete this.#cache[file];
  }

  /** @param {Source} source */
  requireActual(source) {
    const { exports, namespace } = this.load(source);
    if (source.compiled.kind !== "module") return exports;
    return "module.exports" in namespace ? namespace["module.exports"] : namespace;
  }

  /** @param {Source} source */
  importActual(source) {
    return withNamespace(this.load(source));
  }

  /** @param {Source} source */
  requireFrom(source) {
    const require = (/** @type {string} */ specifier) => {
      const mock = this.mocks?.find(source, specifier, "require");
      return mock ? mock.exports : this.requireActual(source.resolve(specifier, "require"));
    };
    const { resolve, extensions } = source.nativeRequire;
    return Object.assign(require, { resolve, extensions, cache: this.#cache, main: this.#main });
  }

  /** @param {Source} source */
  #importFrom(source) {
    return async (/** @type {string | URL} */ specifier) => {
      await undefined; // The importer ends first.
      const instance = this.#import(source, String(specifier));
      await instance.evaluated;
      return namespaceFor(instance, source);
    };
  }

  /** @type {(importer: Source, specifier: string) => Instance} */
  #import(importer, specifier) {
    return withNamespace(this.mocks?.find(importer, specifier, "import") ?? this.load(importer.resolve(specifier, "import")));
  }

  /**
   * @param {Source} source
   * @returns {Instance}
   */
  load(source) {
    const { compiled, file } = source;
    if (compiled.kind === "shared") return compiled;
    if (file in this.#cache) return this.#cache[file];
    try {
      return compiled.kind === "module" ? this.#runModule(source, compiled) : this.#runScript(source, compiled.evaluate);
    } catch (error) {
      delete this.#cache[file];
      throw error;
    }
  }

  /**
   * @param {Source} source
   * @param {Function} evaluate
   */
  #runScript(source, evaluate) {
    const { file, folder } = source;
    const isMain = source === this.#entry;
    const require = this.requireFrom(source);
    const parent = isMain ? null : (this.#main ?? {});
    const module = { id: file, filename: file, path: folder, exports: {}, loaded: false, parent, children: [], paths: source.paths, require };
    if (isMain) this.#main = require.main = module;
    this.#cache[file] = module;
    evaluate.call(module.exports, module, module.exports, require, file, folder, this.#importFrom(source));
    module.loaded = true;
    return module;
  }

  /**
   * @param {Source} source
   * @param {Extract<import("./sources").Compiled, {kind: "module"}>} compiled
   */
  #runModule(source, { evaluate, requests, isLenient }) {
    const { url, file: filename, folder: dirname } = source;
    const resolve = (/** @type {string} */ specifier) => source.resolve(specifier, "import").url;
    /** @type {Instance & {imports: object[], meta: object, hoisted?: () => Promise<void> | void}} */
    const module = { imports: [], meta: { url, filename, dirname, resolve, main: source === this.#entry } };
    this.#cache[filename] = module;
    if (isLenient) Object.assign(module.meta, { env: process.env });
    const commonjs = isLenient ? [this.requireFrom(source), {}, filename, dirname] : [];
    const steps = evaluate(module, this.#importFrom(source), ...commonjs)();
    steps.next();
    const { namespace } = module;
    if ("default" in namespace && !("__esModule" in namespace)) Object.defineProperty(namespace, "__esModule", { value: true });
    const run = () => {
      const waits = [];
      for (const { specifier, exportsAll } of requests) {
        const other = this.#import(source, specifier);
        module.imports.push(namespaceFor(other, source));
        if (exportsAll) exportAll(namespace, other);
        if (exportsAll) other.evaluated?.then(() => exportAll(namespace, other), () => {}); // Only then does a mock know its names.
        if (other.evaluated) waits.push(other.evaluated);
      }
      return waits.length > 0 ? Promise.all(waits).then(() => steps.next()) : steps.next();
    };
    const last = module.hoisted?.()?.then(run) ?? run();
    if (last instanceof Promise) module.evaluated = last;
    return module;
  }
}

function installCreateRequire() {
  const { createRequire } = Module;
  Module.createRequire = (from) => {
    const file = String(from).startsWith("file:") ? fileURLToPath(from) : String(from);
    const require = running.process.modules?.requireFrom(Source.of(file)) ?? createRequire(from);
    return /** @type {NodeJS.Require} */ (require);
  };
}

module.exports = { Modules, installCreateRequire };
