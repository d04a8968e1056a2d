// Notices when a process changes memory that the rest of the test reads. Each has its own copy, so such a test would check nothing.
// The search follows the expressions in each function. It leaves out services, which may have state of their own:
// the application's functions and objects that await something, or use a client of Redis or PostgreSQL, or a recorder.
"use strict";
const { types } = require("node:util");
const { codeOf, factsOf } = require("./functions");
const { forgetInternals, internalsOf, scopesOf } = require("./internals");
const { isSqlClient } = require("./postgres/pg");
const { isRecorder } = require("./recorder");
const { Sim } = require("./sim");

/** @typedef {import("../sources").Source} Source */
/** @typedef {{name: string, read: () => any}} Place */
/**
 * @typedef {object} Reader a function that the search has reached
 * @property {boolean} isCheck whether an assertion at the end leads to it, and not another process
 * @property {boolean} isTest whether it is in the test file
 * @property {boolean} [isHandler] whether a handler of sim.http() leads to it. All the user's code then counts as the test's
 * @property {Place[]} places what it reads
 * @property {Reader[]} callees
 * @property {boolean} [waits]
 */

/** @typedef {{read: () => unknown, initial: unknown[]}} Given a value that an object has had from the start */

const maxDepth = 6;

/** @param {any} value */
const isObject = (value) => Object(value) === value;

/** @param {any} value */
const isConnection = (value) => isObject(value) && ("sendCommand" in value || isSqlClient(value) || value instanceof Sim || isRecorder(value));

/** @param {any} value */
const isData = (value) => Array.isArray(value) || ArrayBuffer.isView(value) || [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** @param {any} value */
const isPlain = (value) => isObject(value) && Object.getPrototypeOf(value) === Object.prototype && !isConnection(value);

/** @type {(one: unknown[], other: unknown[]) => boolean} */
const areSame = (one, other) => one.length === other.length && one.every((item, index) => Object.is(item, other[index]));

/** @type {(value: object) => boolean} */
const hasPrivate = (value) => Boolean(value) && (/\.#/.test(String(value.constructor)) || hasPrivate(Object.getPrototypeOf(value)));

/** @param {object} value */
function membersOf(value) {
  if (value instanceof Map || value instanceof Set) return [value.size, ...value];
  const own = Object.values(Object.getOwnPropertyDescriptors(value)).map((property) => property.value);
  return !isData(value) && hasPrivate(value) ? [...own, ...Object.values(internalsOf(value))] : own;
}

/** @param {any} value */
const holdsConnection = (value) => isConnection(value) || (isObject(value) && membersOf(value).some(isConnection));

/** @type {(value: object | null, key: string) => PropertyDescriptor | undefined} */
const propertyOf = (value, key) => (value ? (Object.getOwnPropertyDescriptor(value, key) ?? propertyOf(Object.getPrototypeOf(value), key)) : undefined);

/**
 * Runs no getter but that of an export. Any other stands for itself, like a method.
 * @type {(value: any, key: string) => unknown}
 */
function memberOf(value, key) {
  if (!isObject(value)) return undefined;
  if (key.startsWith("#")) return internalsOf(value)[key];
  try {
    const property = propertyOf(value, key);
    if (!property?.get) return property?.value;
    const isExport = "__esModule" in value || !Object.getPrototypeOf(value) || codeOf(property.get).startsWith("()");
    return isExport ? value[key] : property.get;
  } catch {
    return undefined; // It is not initialized yet.
  }
}

/**
 * The calls of a mock of node:test, Sinon or Jest.
 * @param {any} value
 */
const callCount = (value) => value.mock?.calls?.length ?? value.callCount;

/** @param {any} value */
const isReadWhole = (value) =>
  !isObject(value) ||
  isConnection(value) ||
  [Array, Map, Set, Date].some((type) => value instanceof type) ||
  ArrayBuffer.isView(value) ||
  (typeof value === "function" && callCount(value) !== undefined);

/** @type {(reader: Reader, seen?: Set<Reader>) => boolean} */
function isService(reader, seen = new Set()) {
  if (reader.isTest || seen.has(reader)) return false;
  seen.add(reader);
  return reader.waits || reader.places.some(({ read }) => holdsConnection(read())) || reader.callees.some((callee) => isService(callee, seen));
}

class SharedState {
  /** @type {Function[]} these use what the test's body uses after explore() */
  lateReaders = [];
  /** @type {Reader[]} */
  #roots = [];
  /** @type {{target: Function, self: unknown, reader: Reader}[]} */
  #entered = [];
  /** @type {Set<{place: Place, reader: Reader, initial: unknown[], given?: Given[]}>} */
  #watched = new Set();
  /** @type {Map<Source, unknown>} */
  #exports = new Map();
  /** @type {{source: Source, follow: () => void}[]} uses of modules that are not loaded yet */
  #pending = [];
  #testFile;
  #onCompleted;

  /**
   * @param {string} testFile
   * @param {(name: string) => void} onCompleted for an object that only gains properties, as options do when a library adds its defaults
   */
  constructor(testFile, onCompleted) {
    this.#onCompleted = onCompleted;
    this.#testFile = testFile;
  }

  /**
   * @param {Function[]} workers the functions of other processes
   * @param {Function[]} checks
   * @param {Function[]} handlers
   */
  watch(workers, checks, handlers) {
    forgetInternals();
    for (const target of [...handlers, ...checks, ...this.lateReaders, ...workers]) {
      const root = { isCheck: !workers.includes(target), isTest: true, isHandler: handlers.includes(target), places: [], callees: [] };
      this.#roots.push(root);
      this.#enter(target, undefined, root, root.isCheck);
    }
  }

  /** @type {(source: Source, exports: unknown) => void} */
  onLoaded(source, exports) {
    if (this.#exports.has(source)) return;
    this.#exports.set(source, exports);
    forgetInternals();
    for (const { follow } of this.#pending.filter((use) => use.source === source)) follow();
  }

  /** The name of a watched place that has changed. */
  findChange() {
    forgetInternals();
    for (const watch of this.#watched) {
      const { place, reader, initial, given = [] } = watch;
      const value = place.read();
      if (isConnection(value)) this.#watched.delete(watch); // Reading a variable is slow.
      const now = this.#flatten(value, reader);
      if (areSame(now, initial)) continue;
      // A service that connects lazily can only be recognized now.
      const readers = new Set(this.#roots);
      for (const { callees } of readers) for (const callee of callees) if (!isService(callee)) readers.add(callee);
      if (!readers.has(reader) || (holdsConnection(value) && !isReadWhole(value) && !isData(value))) {
        this.#watched.delete(watch);
        continue;
      }
      if (given.length === 0 || given.some((member) => !areSame(this.#flatten(member.read(), reader), member.initial))) return place.name;
      this.#onCompleted(place.name);
      watch.initial = now;
    }
    return undefined;
  }

  /** @type {(read: () => any, reader: Reader, depth?: number) => Given[]} */
  #givenIn(read, reader, depth = 0) {
    const value = read();
    if (isPlain(value) && depth < maxDepth) return Object.keys(value).flatMap((key) => this.#givenIn(() => memberOf(read(), key), reader, depth + 1));
    return value === undefined ? [] : [{ read, initial: this.#flatten(value, reader) }];
  }

  /** @param {unknown} value */
  #isTestCode(value) {
    return typeof value === "function" && factsOf(value).source?.file === this.#testFile;
  }

  /** @type {(target: Function, owner: Place | undefined, caller: Reader, isAssertion?: boolean) => void} */
  #enter(target, owner, caller, isAssertion = false) {
    if (String(target.name).startsWith("bound ")) {
      const { "[[TargetFunction]]": inner, "[[BoundThis]]": self } = internalsOf(target);
      if (inner) return this.#enter(inner, { name: "this", read: () => self }, caller);
    }
    const { source, uses, assigns, variables, waits } = factsOf(target);
    const { isCheck, isHandler } = caller;
    const isTest = this.#isTestCode(target) || Boolean((isAssertion || isHandler) && source);
    if (!isTest && !isCheck) return;
    const self = owner?.read();
    const earlier = this.#entered.find((other) => other.target === target && other.self === self && other.reader.isCheck === isCheck);
    const reader = earlier?.reader ?? { isCheck, isTest, isHandler, waits, places: [], callees: [] };
    caller.callees.push(reader);
    if (earlier || (waits && !isTest)) return;
    this.#entered.push({ target, self, reader });
    const isOwnState = !isObject(self) || (isTest && !isData(self) && holdsConnection(self));
    let scopes;
    for (const [name, ...keys] of new Map(uses.map((path) => [path.join(), path])).values()) {
      /** @type {Place | undefined} */
      let place;
      if (name === "this") {
        if (!isOwnState && (source || keys.length > 0)) place = owner;
      } else if (source && (name === "require" || name === "import")) {
        this.#followModule(source, name, keys, reader);
      } else if (source) {
        scopes ??= scopesOf(target);
        const index = scopes.findIndex((scope) => name in scope);
        const scope = scopes[index];
        if (scope) place = { name, read: () => memberOf(variables.includes(name) ? scopesOf(target)[index] : scope, name) };
      }
      if (place) this.#follow(place, keys, reader, isTest ? [] : assigns);
    }
  }

  /** @type {(importer: Source, way: "require" | "import", path: string[], reader: Reader) => void} */
  #followModule(importer, way, [specifier = "", ...keys], reader) {
    if (!reader.isCheck) return;
    let source;
    try {
      source = importer.resolve(specifier, way);
    } catch {
      return; // The check reports that itself.
    }
    const follow = () => {
      const exports = Object(this.#exports.get(source));
      const path = keys[0] === "default" && !("default" in exports) ? keys.slice(1) : keys;
      this.#follow({ name: specifier, read: () => exports }, path, reader, []);
    };
    if (this.#exports.has(source)) follow();
    else this.#pending.push({ source, follow });
  }

  /**
   * Watches what an expression depends on: `list` for `list.sort`, but only what the method uses for `bank.count`.
   * @type {(place: Place, keys: string[], reader: Reader, assigned: string[]) => void}
   */
  #follow(place, keys, reader, assigned) {
    let owner;
    let value = place.read();
    for (const key of keys) {
      if (isReadWhole(value) || (typeof value === "function" && key in Function.prototype)) break;
      const { name, read } = (owner = place);
      place = { name: `${name}.${key}`, read: () => memberOf(read(), key) };
      value = place.read();
    }
    reader.places.push(place);
    const isLazy = (value ?? null) === null && assigned.includes(place.name.replace(/.*\./, ""));
    if (isLazy || isConnection(value)) return;
    const initial = this.#flatten(value, reader);
    this.#watched.add({ place, reader, initial, given: isPlain(value) && !reader.isHandler ? this.#givenIn(place.read, reader) : [] });
    if (typeof value === "function") this.#enter(value, owner, reader);
    else for (const item of initial) if (this.#isTestCode(item)) this.#enter(item, undefined, reader);
  }

  /**
   * Lists the data in a value. Connections count as absent, and services and the objects of libraries only by their identity.
   * @type {(value: any, reader: Reader, list?: any[], seen?: Set<unknown>, depth?: number) => any[]}
   */
  #flatten(value, reader, list = [], seen = new Set(), depth = 0) {
    if (typeof value === "function") {
      list.push(value, callCount(value));
    } else if (!isObject(value)) {
      if (value !== undefined && value !== null) list.push(value);
    } else if (types.isDate(value) || types.isNativeError(value)) {
      list.push(value.valueOf());
    } else if (depth < maxDepth && !seen.has(value) && !isConnection(value) && !types.isPromise(value)) {
      seen.add(value);
      if (isData(value) || isReadWhole(value) || this.#isFake(value, reader)) {
        for (const member of [value.constructor, ...membersOf(value)]) this.#flatten(member, reader, list, seen, depth + 1);
      } else {
        list.push(value);
      }
    }
    return list;
  }

  /** @type {(value: object, reader: Reader) => boolean} */
  #isFake(value, { isCheck }) {
    if (typeof value.constructor !== "function") return false;
    const { source, waits } = factsOf(value.constructor);
    return Boolean(source) && (this.#isTestCode(value.constructor) || (isCheck && !waits)) && !holdsConnection(value);
  }
}

module.exports = { SharedState };
