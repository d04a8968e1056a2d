// SQLite is not simulated. It tells a write from a read: a connection that outlasts its process is made read-only.
"use strict";
const { EventEmitter } = require("node:events");
const { fail } = require("../errors");
const { running } = require("../running");
const { lineOf, ownFrames } = require("./frames");

/** @typedef {import("./frames").Frame} Frame */
/** @typedef {{name: string, isFile: boolean, connection: any}} Database */

/** Those of a connection or a statement that run SQL, in node:sqlite, better-sqlite3, libsql and sqlite3. */
const methods = ["all", "each", "exec", "get", "iterate", "pragma", "prepare", "run"];
const watchedClasses = new WeakSet();

/** @param {unknown} error */
const isDeniedWrite = (error) => error instanceof Error && /attempt to write a readonly database/.test(error.message);

/** @type {(name: string, frames: Frame[]) => never} */
function refuseWrite(name, frames) {
  const line = lineOf(frames);
  const advice = "use PostgreSQL at sim.postgresUrl, or sim.recorder(), in its place";
  fail(`${line && `${line}: `}SQLite is not simulated, so a write to the database ${name} cannot be tested: ${advice}`);
}

/**
 * Stops at a denied write before the application can catch its error.
 * @param {any} target a connection or a statement
 * @param {string} name
 */
function watch(target, name) {
  for (const method of methods.filter((method) => typeof target?.[method] === "function")) {
    const original = target[method];
    const value = function (/** @type {unknown[]} */ ...args) {
      const callback = args.at(-1);
      if (typeof callback === "function") {
        const frames = ownFrames();
        args[args.length - 1] = new Proxy(callback, {
          apply: (_, self, results) => (isDeniedWrite(results[0]) ? refuseWrite(name, frames) : callback.apply(self, results)),
        });
      }
      try {
        const result = original.apply(target, args);
        return method === "prepare" ? watch(result, name) : result;
      } catch (error) {
        if (isDeniedWrite(error)) refuseWrite(name, ownFrames());
        throw error;
      }
    };
    Object.defineProperty(target, method, { value, configurable: true, writable: true });
  }
  return target;
}

/** The connections to SQLite of one process. */
class Databases {
  /** @type {Database[]} */
  #opened = [];
  /** @type {string[]} */
  #protected = [];
  #hasStarted = false;
  #mayWriteFiles = false;

  /**
   * @param {any} connection
   * @param {unknown} path
   */
  onOpened(connection, path) {
    const isFile = path instanceof URL || (typeof path === "string" && path !== "" && path !== ":memory:");
    const database = { name: isFile ? String(path) : ":memory:", isFile, connection };
    if (!this.#hasStarted) this.#opened.push(database);
    else if (isFile) this.#protect(database);
    if (!this.#hasStarted || isFile) watch(connection, database.name);
  }

  /**
   * Called when the process's own function starts. A database that it then opens in memory is its own.
   * @param {boolean} mayWriteFiles as the setup may, which runs once and before all others
   */
  protect(mayWriteFiles) {
    this.#hasStarted = true;
    this.#mayWriteFiles = mayWriteFiles;
    for (const database of this.#opened) this.#protect(database);
  }

  /** @param {Database} database */
  #protect({ name, isFile, connection }) {
    if (isFile && this.#mayWriteFiles) return;
    this.#protected.push(name);
    const callback = connection instanceof EventEmitter ? [() => {}] : []; // sqlite3 would emit its error.
    try {
      connection.exec("PRAGMA query_only = ON", ...callback);
    } catch {
      // It is closed.
    }
  }

  /**
   * For the writes that a driver makes by itself, such as BEGIN IMMEDIATE.
   * @type {(error: unknown, frames: Frame[]) => void}
   */
  refuseIfWrite(error, frames) {
    if (this.#protected.length > 0 && isDeniedWrite(error)) refuseWrite(this.#protected.join(" or "), frames);
  }
}

/**
 * Tells the running process of each connection, if a module exports a class with `exec` and `prepare`.
 * @param {import("../modules").Instance} module
 */
function watchDriver(module) {
  for (const [owner, key] of [[module, "exports"], [module.exports, "Database"], [module.exports, "DatabaseSync"]]) {
    const Class = owner?.[key];
    if (!Class?.prototype?.exec || !Class.prototype.prepare || watchedClasses.has(Class)) continue;
    /** @type {(connection: object, args: unknown[]) => object} */
    const opened = (connection, [path]) => {
      /** @type {{databases?: Databases}} */ (running.process).databases?.onOpened(connection, path);
      return connection;
    };
    const watched = new Proxy(Class, {
      apply: (_, self, args) => opened(Class.apply(self, args) ?? self, args),
      construct: (_, args, newTarget) => opened(Reflect.construct(Class, args, newTarget), args),
    });
    watchedClasses.add(watched);
    Reflect.set(owner, key, watched);
  }
  return module;
}

module.exports = { Databases, watchDriver };
