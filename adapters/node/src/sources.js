// Finds and compiles each file once, for all clients.
"use strict";
const fs = require("node:fs");
const Module = require("node:module");
const path = require("node:path");
const { fileURLToPath, pathToFileURL } = require("node:url");
const vm = require("node:vm");
const { locate, missing } = require("./dependencies");
const { fail, wording } = require("./errors");
const { asLoader } = require("./globals");
const { rewriteModule, rewriteScript } = require("./rewrite");

/**
 * @typedef {{kind: "shared", exports: any, namespace?: object}
 *   | {kind: "commonjs", evaluate: Function, module?: Module}
 *   | {kind: "module", evaluate: Function, requests: {specifier: string, exportsAll: boolean}[], isLenient?: boolean}} Compiled
 *   A lenient module is one of Vitest or Jest: it has `require` too, and its default imports respect `__esModule`.
 */
/**
 * How a test runner treats the user's own files. Where it gives no answer, the rules of Node.js apply.
 * @typedef {object} Toolchain
 * @property {(file: string) => {code: string, isModule: boolean} | undefined} compile
 * @property {(code: string) => string} hoist
 * @property {(specifier: string, importer: string, way: "require" | "import") => string | undefined} resolve
 */

/** Evaluated only once, since that takes far longer than a run. Their state is in the connections that they create. */
const redisClients = ["ioredis", "iovalkey", "redis-errors", "redis", "@redis/client"];

const parameters = ["module", "exports", "require", "__filename", "__dirname", "$import"];
const { createRequire } = Module;
/** @type {Map<string, Source>} */
const sources = new Map();
let sharedPackages = redisClients;
/** @type {((specifier: string, parent: string) => string) | undefined} */
let resolveImport;
/** @type {Toolchain | undefined} */
let toolchain;

/** @param {Toolchain} given */
const useToolchain = (given) => void (toolchain = given);

/** @param {string} file */
const toolchainOf = (file) => (file.includes("/node_modules/") ? undefined : toolchain);

/** @param {string[] | undefined} shared */
async function prepareSources(shared) {
  sharedPackages = shared ?? redisClients;
  const resolver = locate("import-meta-resolve");
  if (resolver) resolveImport = (await import(pathToFileURL(resolver).href)).resolve;
}

/**
 * The manifests above a file, the nearest first.
 * @param {string} file
 * @returns {{name?: string, type?: string}[]}
 */
function manifestsOf(file) {
  const folder = path.dirname(file);
  if (folder === file || path.basename(folder) === "node_modules") return [];
  const manifest = path.join(folder, "package.json");
  return [...(fs.existsSync(manifest) ? [require(manifest)] : []), ...manifestsOf(folder)];
}

/**
 * A file's code, after whatever hook is registered for its extension, such as that of tsx.
 * @param {string} file
 */
function read(file) {
  const extension = path.extname(file);
  const hook = /^\.[cm]?js$/.test(extension) ? undefined : require.extensions[extension.replace(/^\.[cm]ts$/, ".ts")];
  let code = fs.readFileSync(file, "utf8").replace(/^\uFEFF/, "");
  if (hook) hook(Object.assign(new Module(file), { _compile: (/** @type {string} */ text) => (code = text) }), file);
  else if (/^\.[cm]?ts$/.test(extension)) code = Module.stripTypeScriptTypes(code);
  return { code, isTranspiled: Boolean(hook) };
}

/**
 * Node.js applies a source map only to a module of its own, and while that lives. The other name keeps the map apart
 * from that of the same file as an ES module.
 * @param {string} code
 * @param {string} filename
 * @returns {Compiled}
 */
function compileWithSourceMap(code, filename) {
  const module = /** @type {Module & {_compile(code: string, filename: string): void}} */ (new Module(filename));
  module._compile(`module.exports = function (${parameters}) {${code}\n}`, `${filename}.cjs`);
  return { kind: "commonjs", evaluate: module.exports, module };
}

/**
 * @param {string} filename
 * @param {(code: string) => string} instrument
 * @returns {Compiled}
 */
function compile(filename, instrument) {
  const extension = path.extname(filename);
  const isBuiltIn = !path.isAbsolute(filename);
  const manifests = isBuiltIn ? [] : manifestsOf(filename);
  const isShared = sharedPackages.includes(manifests.find(({ name }) => name)?.name ?? "");
  const isModule = /^\.m[jt]s$/.test(extension) || (/^\.[jt]s$/.test(extension) && manifests[0]?.type === "module");
  if (isBuiltIn || extension === ".node" || filename.startsWith(__dirname + path.sep) || (isShared && !isModule)) {
    return { kind: "shared", exports: require(filename) };
  }
  const isLenient = Boolean(toolchainOf(filename));
  const output = toolchainOf(filename)?.compile(filename);
  // Under the file's own name, a failed assert.ok() would quote the wrong part of it.
  if (output) return compileCode(instrument(output.code), `${filename}.cjs`, output.isModule, isLenient);
  const { code: original, isTranspiled } = read(filename);
  const code = instrument(original);
  if (extension === ".json") {
    return { kind: "commonjs", evaluate: (/** @type {NodeJS.Module} */ module) => (module.exports = JSON.parse(code)) };
  }
  if (isTranspiled) return compileWithSourceMap(rewriteScript(code), filename);
  return compileCode(code, filename, isModule, isLenient);
}

/** @type {(code: string, filename: string, isModule: boolean, isLenient: boolean) => Compiled} */
function compileCode(code, filename, isModule, isLenient) {
  if (!isModule) {
    try {
      return { kind: "commonjs", evaluate: vm.compileFunction(rewriteScript(code), parameters, { filename }) };
    } catch (error) {
      if (!/\b(import|export|await)\b/.test(String(error))) throw error; // Otherwise a module, told by its syntax.
    }
  }
  const { code: body, requests } = rewriteModule(code);
  const names = ["$module", "$import", ...(isLenient ? ["require", "module", "__filename", "__dirname"] : [])];
  return { kind: "module", requests, isLenient, evaluate: vm.compileFunction(body, names, { filename }) };
}

class Source {
  /** The text of a compiled file of the user's own. */
  code = "";
  /** @param {string} code */
  instrument = (code) => code;
  /** @type {Compiled | undefined} */
  #compiled;
  /** @type {NodeJS.Require | undefined} */
  #require;
  /** @type {string[] | null | undefined} */
  #paths;
  /** @type {Record<"require" | "import", Map<string, Source | Error>>} */
  #resolved = { require: new Map(), import: new Map() };

  /** @param {string} file a path, or the name of a built-in module */
  constructor(file) {
    this.file = file;
    this.folder = path.dirname(file);
    this.url = path.isAbsolute(file) ? pathToFileURL(file).href : file;
  }

  /** @param {string} file */
  static of(file) {
    if (!sources.has(file)) sources.set(file, new Source(file));
    return /** @type {Source} */ (sources.get(file));
  }

  get compiled() {
    return (this.#compiled ??= asLoader(() => this.#compile()));
  }

  /** @param {unknown} exports what all clients get in the place of this module */
  substitute(exports) {
    this.#compiled = { kind: "shared", exports };
  }

  #compile() {
    try {
      const isOwn = !/\/node_modules\/|\.json$/.test(this.file);
      return compile(this.file, isOwn ? (code) => (this.code = this.instrument(toolchain?.hoist(code) ?? code)) : this.instrument);
    } catch (error) {
      if (error instanceof SyntaxError) error.message += `, in ${/^\/.*:\d+$/m.exec(error.stack ?? "")?.[0] ?? this.file}`;
      if (!/\.[cm]?tsx?$/.test(this.file)) throw error;
      if (toolchain) fail(`${this.file} cannot be compiled for the simulated processes: ${error}`);
      fail(`${this.file} cannot be compiled for each client: ${error}\nRun it with tsx and without a top-level await${wording.insteadOfCompiling}`);
    }
  }

  get paths() {
    return (this.#paths ??= this.nativeRequire.resolve.paths("a-package"));
  }

  get nativeRequire() {
    return (this.#require ??= createRequire(this.file));
  }

  /**
   * @param {string} specifier
   * @param {"require" | "import"} way
   */
  resolve(specifier, way) {
    let found = this.#resolved[way].get(specifier);
    if (!found) {
      try {
        found = Source.of(asLoader(() => this.#find(specifier, way)));
      } catch (error) {
        found = /** @type {Error} */ (error);
      }
      this.#resolved[way].set(specifier, found);
    }
    if (found instanceof Source) return found;
    throw found;
  }

  /**
   * Transpiled code requires what was written as an import, and the hooks of tsx resolve only for require.
   * @param {string} specifier
   * @param {"require" | "import"} way
   * @returns {string}
   */
  #find(specifier, way) {
    if (Module.isBuiltin(specifier)) return specifier;
    const found = toolchainOf(this.file)?.resolve(specifier, this.file, way);
    if (found) return found;
    const imported = () => {
      return fs.realpathSync(fileURLToPath((resolveImport ?? missing("import-meta-resolve"))(specifier, this.url)));
    };
    try {
      return way === "import" ? imported() : this.nativeRequire.resolve(specifier);
    } catch (error) {
      const { code } = /** @type {NodeJS.ErrnoException} */ (error);
      if (way === "import") return this.nativeRequire.resolve(specifier);
      if (code === "ERR_PACKAGE_PATH_NOT_EXPORTED" && /\.[cm]?tsx?$/.test(this.file)) return imported();
      throw error;
    }
  }
}

const ownSources = () => [...sources.values()].filter(({ code }) => code);

module.exports = { Source, ownSources, prepareSources, redisClients, useToolchain };
