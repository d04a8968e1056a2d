// The modules that one process has replaced with vi.mock() or jest.mock().
"use strict";
const { existsSync } = require("node:fs");
const path = require("node:path");
const { isPromise } = require("node:util/types");
const { Source } = require("../../sources");

/** @typedef {import("../../modules").Instance} Instance */
/** @typedef {"require" | "import"} Way */
/** @typedef {{create: () => any, isModule: boolean, instance?: Instance}} Mock a module's result is its namespace, or a promise of it */

const extensions = ["", ".ts", ".js", ".tsx", ".jsx", ".mts", ".mjs", ".cts", ".cjs"];

/** @type {(importer: Source, specifier: string, way: Way) => string} */
function keyOf(importer, specifier, way) {
  try {
    return importer.resolve(specifier, way).file.replace(/^node:/, "");
  } catch {
    return specifier.startsWith(".") ? path.resolve(importer.folder, specifier) : specifier; // A virtual one.
  }
}

/** @type {(importer: Source, specifier: string, way: Way) => string | undefined} its file in a folder __mocks__ */
function manualMockOf(importer, specifier, way) {
  const file = keyOf(importer, specifier, way);
  const isOwn = path.isAbsolute(file) && !file.includes("/node_modules/");
  const stems = isOwn ? [path.join(path.dirname(file), "__mocks__", path.parse(file).name)] : [];
  for (let folder = importer.folder; !isOwn && folder !== "/" && folder.startsWith(process.cwd()); folder = path.dirname(folder)) {
    stems.push(path.join(folder, "__mocks__", specifier.replace(/^node:/, "")));
  }
  return stems.flatMap((stem) => extensions.map((extension) => stem + extension)).find((name) => /\.[cm]?[jt]sx?$/.test(name) && existsSync(name));
}

/** @type {(result: any) => Instance} */
function moduleOf(result) {
  if (!isPromise(result)) return { exports: result, namespace: result };
  const namespace = {};
  return { namespace, evaluated: result.then((given) => Object.defineProperties(namespace, Object.getOwnPropertyDescriptors(given))) };
}

class ModuleMocks {
  /** @type {Map<string, Mock>} */
  #mocks = new Map();
  /** @type {Set<Mock>} what their factories load gets the real module */
  #creating = new Set();
  #applies;

  /** @param {(importer: Source, way: Way) => boolean} applies */
  constructor(applies) {
    this.#applies = applies;
  }

  /** @type {(importer: Source, specifier: string, way: Way, mock: Mock | undefined) => void} */
  set(importer, specifier, way, mock) {
    if (mock) this.#mocks.set(keyOf(importer, specifier, way), mock);
    else this.#mocks.delete(keyOf(importer, specifier, way));
  }

  /** @type {(importer: Source, specifier: string, way: Way) => Instance | undefined} */
  find(importer, specifier, way) {
    const mock = this.#mocks.size > 0 && this.#applies(importer, way) && this.#mocks.get(keyOf(importer, specifier, way));
    if (!mock || this.#creating.has(mock)) return undefined;
    this.#creating.add(mock);
    try {
      return (mock.instance ??= mock.isModule ? moduleOf(mock.create()) : { exports: mock.create() });
    } finally {
      this.#creating.delete(mock);
    }
  }

  forgetInstances() {
    for (const mock of this.#mocks.values()) mock.instance = undefined;
  }
}

/** @type {(importer: Source, specifier: string, way: Way) => {source: Source, isManual: boolean}} what a mock without a factory is made of */
function patternOf(importer, specifier, way) {
  const manual = manualMockOf(importer, specifier, way);
  return { source: manual ? Source.of(manual) : importer.resolve(specifier, way), isManual: Boolean(manual) };
}

module.exports = { ModuleMocks, patternOf };
