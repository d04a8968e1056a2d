// `vi` and `jest` in the simulated processes. Each process has its own mocks, also on objects that all share, such as console.
"use strict";
const { refuse } = require("../../errors");
const { keepForProcess } = require("../../globals");
const { running } = require("../../running");
const { Source } = require("../../sources");
const { ownFrames } = require("../frames");
const { ModuleMocks, patternOf } = require("./module-mocks");
const { importPackage, requirePackage } = require("./project");

/** @typedef {import("../../modules").Modules} Modules */
/** @typedef {Record<string, (...args: any[]) => unknown>} Methods */

const ways = /** @type {const} */ (["require", "import"]);

/** @type {(name: string, create: (modules: Modules, self: object) => Methods) => any} */
function perProcess(name, create) {
  /** @type {WeakMap<Modules, Methods>} */
  const known = new WeakMap();
  /** @type {(method: string, args: unknown[]) => unknown} */
  function call(method, args) {
    const modules = running.process.modules ?? refuse(`a package in the option shared must not use ${name}`);
    const methods = known.get(modules) ?? { mocked: (value) => value, useRealTimers: () => self, ...create(modules, self) };
    known.set(modules, methods);
    if (method in methods) return methods[method](...args);
    const advice = /Time|^wait/.test(method) ? "time is simulated already, so use setTimeout" : "leave it out of files with application tests";
    return refuse(`${name}.${method}() is not simulated: ${advice}`);
  }
  const self = new Proxy({}, { get: (_, key) => (typeof key === "string" && key !== "then" ? (/** @type {unknown[]} */ ...args) => call(key, args) : undefined) });
  return self;
}

/** @type {(self: object, methods: Methods) => Methods} */
const chained = (self, methods) => Object.fromEntries(Object.entries(methods).map(([name, method]) => [name, (...args) => (method(...args), self)]));

/** @param {string} testFile */
const callerOr = (testFile) => Source.of(ownFrames()[0]?.file ?? testFile);

/** @param {() => any} owner of the properties */
function stubsOf(owner) {
  /** @type {Map<string, unknown>} */
  const originals = new Map();
  /** @type {(name: string, value: unknown) => unknown} */
  const set = (name, value) =>
    value === undefined ? delete owner()[name] : Reflect.set(owner(), name, value) || Object.defineProperty(owner(), name, { value, writable: true });
  return {
    /** @type {(name: string, value: unknown) => void} */
    stub(name, value) {
      if (!originals.has(name)) originals.set(name, owner()[name]);
      set(name, value);
    },
    restore() {
      originals.forEach((value, name) => set(name, value));
      originals.clear();
    },
  };
}

/** @type {(file: string, real: any) => Promise<any>} */
async function createVi(file, real) {
  const { mockObject } = await importPackage(file, "vitest", "@vitest/mocker");
  const { createMockInstance } = await importPackage(file, "vitest", "@vitest/mocker", "@vitest/spy");
  return perProcess("vi", (modules, self) => {
    // Vitest leaves packages and require() to Node.js.
    const mocks = (modules.mocks = new ModuleMocks((importer, way) => way === "import" && !importer.file.includes("/node_modules/")));
    /** @type {Set<any>[]} Vitest's own lists are those of all processes */
    const [functions, spies] = [new Set(), new Set()];
    /** @type {(create: Function, list?: Set<unknown>) => (...args: unknown[]) => unknown} */
    const listed = (create, list = functions) => (...args) => {
      const mock = create(...args);
      list.add(mock);
      return mock;
    };
    const tools = { globalConstructors: { Object, Function, RegExp, Array, Map }, createMockInstance: listed(createMockInstance), spyOn: listed(real.spyOn) };
    /** @type {(object: object, options?: {spy?: boolean}) => any} */
    const automock = (object, options) => mockObject({ ...tools, type: options?.spy ? "autospy" : "automock" }, { ...object }, {});
    /** @type {(source: Source, convert?: (namespace: any) => unknown) => unknown} */
    const actual = (source, convert = (namespace) => namespace) => {
      const { evaluated, namespace } = modules.importActual(source);
      return evaluated ? evaluated.then(() => convert(namespace)) : convert(namespace);
    };
    /** @type {(importer: Source, specifier: string, factory?: any) => unknown} */
    function create(importer, specifier, factory) {
      if (typeof factory === "function") return factory(async () => actual(importer.resolve(specifier, "import")));
      const { source, isManual } = factory?.spy ? { source: importer.resolve(specifier, "import"), isManual: false } : patternOf(importer, specifier, "import");
      return actual(source, (namespace) => (isManual ? namespace : automock(namespace, factory)));
    }
    /** @type {(specifier: string, factory?: unknown, importer?: Source) => void} */
    const doMock = (specifier, factory, importer = callerOr(file)) =>
      mocks.set(importer, specifier, "import", { isModule: true, create: () => create(importer, specifier, factory) });
    const unmock = (/** @type {string} */ specifier) => mocks.set(callerOr(file), specifier, "import", undefined);
    const [variables, globals] = [stubsOf(() => process.env), stubsOf(() => globalThis)];
    return {
      fn: listed(real.fn),
      spyOn: (object, key, ...rest) => listed(listed(real.spyOn), spies)(keepForProcess(object, key), key, ...rest),
      isMockFunction: real.isMockFunction,
      isFakeTimers: () => false,
      mockObject: (value, options) => automock({ value }, options).value,
      hoisted: (action) => action(),
      mock(specifier, factory) {
        if (!ownFrames()[0]?.name?.startsWith("$hoisted")) refuse("vi.mock() is simulated only at the top level of a file: move it there, or use vi.doMock()");
        doMock(specifier, factory);
      },
      doMock,
      unmock,
      doUnmock: unmock,
      importActual: async (specifier) => actual(callerOr(file).resolve(specifier, "import")),
      importMock: async (specifier) => create(callerOr(file), specifier),
      ...chained(self, {
        clearAllMocks: () => functions.forEach((mock) => mock.mockClear()),
        resetAllMocks: () => functions.forEach((mock) => mock.mockReset()),
        restoreAllMocks: () => spies.forEach((spy) => spies.delete(spy) && spy.mockRestore()),
        resetModules: () => modules.forget(),
        stubEnv: variables.stub,
        unstubAllEnvs: variables.restore,
        stubGlobal: (name, value) => keepForProcess(globalThis, name) && globals.stub(name, value),
        unstubAllGlobals: globals.restore,
        setConfig() {},
        resetConfig() {},
      }),
    };
  });
}

/** @param {string} file */
function createJest(file) {
  const { ModuleMocker } = requirePackage(file, "jest", "@jest/core", "jest-runtime", "jest-mock");
  return perProcess("jest", (modules, self) => {
    const mocker = new ModuleMocker(globalThis);
    const mocks = (modules.mocks = new ModuleMocks(() => true));
    const automock = (/** @type {Source} */ source) => mocker.generateFromMetadata(mocker.getMetadata(modules.requireActual(source)));
    /** @type {(importer: Source, specifier: string) => unknown} */
    function create(importer, specifier) {
      const { source, isManual } = patternOf(importer, specifier, "require");
      return isManual ? modules.requireActual(source) : automock(source);
    }
    /** @type {(specifier: string, factory?: () => unknown) => void} */
    function mock(specifier, factory) {
      const importer = callerOr(file);
      const given = { isModule: false, create: factory ?? (() => create(importer, specifier)) };
      for (const way of ways) mocks.set(importer, specifier, way, given);
    }
    const unmock = (/** @type {string} */ specifier) => ways.forEach((way) => mocks.set(callerOr(file), specifier, way, undefined));
    return {
      fn: (implementation) => mocker.fn(implementation),
      spyOn: (object, key, ...rest) => mocker.spyOn(keepForProcess(object, key), key, ...rest),
      replaceProperty: (object, key, value) => mocker.replaceProperty(keepForProcess(object, key), key, value),
      isMockFunction: (value) => mocker.isMockFunction(value),
      requireActual: (specifier) => modules.requireActual(callerOr(file).resolve(specifier, "require")),
      requireMock: (specifier) => mocks.find(callerOr(file), specifier, "require")?.exports ?? create(callerOr(file), specifier),
      createMockFromModule: (specifier) => automock(callerOr(file).resolve(specifier, "require")),
      ...chained(self, {
        mock,
        doMock: mock,
        setMock: (specifier, exports) => mock(specifier, () => exports),
        unstable_mockModule: (specifier, factory) => mocks.set(callerOr(file), specifier, "import", { isModule: true, create: factory }),
        unmock,
        dontMock: unmock,
        clearAllMocks: () => mocker.clearAllMocks(),
        resetAllMocks: () => mocker.resetAllMocks(),
        restoreAllMocks: () => mocker.restoreAllMocks(),
        resetModules() {
          modules.forget();
          mocks.forgetInstances();
        },
        setTimeout() {},
        retryTimes() {},
      }),
    };
  });
}

module.exports = { createJest, createVi };
