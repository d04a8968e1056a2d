// Gives each process its own additions to globalThis, its own fetch and process.env, and its own listeners on process.
"use strict";
const { AsyncLocalStorage } = require("node:async_hooks");
const { loader, running } = require("./process");

/** @typedef {import("./process").Process} Process */

/** EventEmitter keeps its listeners in these two fields. */
const emitter = /** @type {{_events: Record<string, unknown>, _eventsCount: number}} */ (/** @type {unknown} */ (process));

/** Listing the names that are not enumerable would cost as much as a whole event. */
const globalKeys = () => [...Object.keys(globalThis), ...Object.getOwnPropertySymbols(globalThis)];

/** @type {{keys: Set<string | symbol>, env: NodeJS.ProcessEnv, events: Record<string, unknown>, fetch: typeof fetch}} */
let initial;

/** @type {Set<AsyncLocalStorage<unknown>>} */
const storages = new Set();

/** undici keeps its connections here, in properties that cannot be deleted. */
const dispatcherKeys = [1, 2].map((version) => Symbol.for(`undici.globalDispatcher.${version}`));

class Globals {
  /** @type {NodeJS.ProcessEnv | undefined} */
  env;
  /** @type {Record<string, unknown>} */
  #events = { __proto__: null, ...initial.events };
  #eventsCount = Object.keys(initial.events).length;
  /** @type {[string | symbol, PropertyDescriptor][]} */
  #added = [];
  #fetch = initial.fetch;
  /** @type {unknown[]} */
  #dispatchers = [];
  /** @type {{owner: object, key: PropertyKey, other?: PropertyDescriptor}[]} `other` is the property that is not in place now */
  kept = [];

  #swapKept() {
    for (const property of this.kept) {
      const { owner, key, other } = property;
      property.other = Object.getOwnPropertyDescriptor(owner, key);
      if (other) Reflect.defineProperty(owner, key, other);
      else Reflect.deleteProperty(owner, key);
    }
  }

  save() {
    this.#swapKept();
    this.#dispatchers = dispatcherKeys.map((key) => Reflect.get(globalThis, key));
    this.#fetch = globalThis.fetch;
    this.#events = emitter._events;
    this.#eventsCount = emitter._eventsCount;
    const keys = globalKeys();
    if (keys.length === initial.keys.size) return;
    for (const key of keys.filter((key) => !initial.keys.has(key))) {
      const property = /** @type {PropertyDescriptor} */ (Object.getOwnPropertyDescriptor(globalThis, key));
      if (Reflect.deleteProperty(globalThis, key)) this.#added.push([key, property]);
      else initial.keys.add(key);
    }
  }

  restore() {
    dispatcherKeys.forEach((key, index) => key in globalThis && Reflect.set(globalThis, key, this.#dispatchers[index]));
    if (globalThis.fetch !== this.#fetch) globalThis.fetch = this.#fetch;
    emitter._events = this.#events;
    emitter._eventsCount = this.#eventsCount;
    for (const [key, property] of this.#added.splice(0)) Object.defineProperty(globalThis, key, property);
    this.#swapKept();
  }
}

/**
 * From now on, only the running process sees what it does to this property.
 * @type {<T extends object>(owner: T, key: PropertyKey) => T}
 */
function keepForProcess(owner, key) {
  const { kept } = (running.process.globals ??= new Globals());
  const isNew = Object(owner) === owner && !kept.some((property) => property.owner === owner && property.key === key);
  if (isNew) kept.push({ owner, key, other: Object.getOwnPropertyDescriptor(owner, key) });
  return owner;
}

/** @param {Process} next */
function switchTo(next) {
  if (next === running.process) return;
  (running.process.globals ??= new Globals()).save();
  (next.globals ??= new Globals()).restore();
  running.process = next;
}

/**
 * Runs code whose effects outlast the client that happens to need it first.
 * @template T
 * @param {() => T} action
 */
function asLoader(action) {
  const client = running.process;
  switchTo(loader);
  try {
    return action();
  } finally {
    switchTo(client);
  }
}

/** Node.js holds on to every storage in use, and updates each of them for every promise. */
function disableStorages() {
  for (const storage of storages) storage.disable();
  storages.clear();
}

/** @param {NodeJS.UncaughtExceptionListener} onUncaught the only listener that a new process has */
function installGlobals(onUncaught) {
  process.on("uncaughtException", onUncaught);
  const { env } = process;
  initial = { keys: new Set(globalKeys()), env: { ...env }, events: { uncaughtException: onUncaught }, fetch: globalThis.fetch };
  loader.globals = Object.assign(new Globals(), { env });
  const current = () => /** @type {Globals} */ (running.process.globals);
  Object.defineProperty(process, "env", {
    get: () => (current().env ??= new Proxy({ ...initial.env }, { set: (variables, name, value) => Reflect.set(variables, name, `${value}`) })),
    set(value) {
      current().env = value;
    },
  });
  for (const name of /** @type {const} */ (["run", "enterWith"])) {
    const original = AsyncLocalStorage.prototype[name];
    AsyncLocalStorage.prototype[name] = function (/** @type {unknown[]} */ ...args) {
      storages.add(this);
      return Reflect.apply(original, this, args);
    };
  }
}

module.exports = { Globals, asLoader, disableStorages, installGlobals, keepForProcess, switchTo };
