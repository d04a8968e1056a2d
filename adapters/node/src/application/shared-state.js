// Notices when a process changes a variable that another one reads. Each has its own copy, so such a test would check nothing.
"use strict";
const { types } = require("node:util");
const { exposeVariables } = require("./instrument");
const { capturedBy, usedAfterExplore } = require("./syntax");

/** @typedef {import("./syntax").Path} Path */

const maxDepth = 6;
let testCode = "";

/** @type {(code: string, file: string) => string} */
const instrumentTest = (code, file) => (testCode = exposeVariables(code, file));

/**
 * Analyses a function's code once for all processes.
 * @template T
 * @param {(code: string) => T} analyse
 * @returns {(target: Function) => T}
 */
function byCode(analyse) {
  const known = new Map();
  return (target) => {
    const code = Function.prototype.toString.call(target);
    if (!known.has(code)) known.set(code, analyse(code));
    return known.get(code);
  };
}

const isInTestFile = byCode((code) => testCode.includes(code.replaceAll("$import", "import").replaceAll("$module.meta", "import.meta")));
const capturesOf = byCode(capturedBy);
const fieldsOf = byCode((code) => (/\b(async|then|yield)\b/.test(code) ? [] : code.match(/(?<=\bthis\.)[\w$]+/g) ?? []));
const lateUsesOf = byCode(usedAfterExplore);

/** @param {any} value */
const isOfTestClass = (value) => typeof value.constructor === "function" && isInTestFile(value.constructor);

/** @param {object} value */
const isClient = (value) => "sendCommand" in value;

/** @param {any} value */
const isData = (value) => Array.isArray(value) || ArrayBuffer.isView(value) || [Object.prototype, null].includes(Object.getPrototypeOf(value));

/**
 * The calls of a mock of node:test, Sinon or Jest.
 * @param {any} value
 */
const callCount = (value) => value.mock?.calls?.length ?? value.callCount;

/**
 * Lists the data in a value, without running getters. It is usual for each process to connect lazily and to change the
 * application's objects, so connections count as absent, and such objects only by their identity.
 * @param {any} value
 * @param {unknown[]} list
 * @param {Set<unknown>} seen
 */
function flatten(value, list = [], seen = new Set(), depth = 0) {
  if (typeof value === "function") {
    list.push(value, callCount(value));
  } else if (typeof value !== "object" || value === null) {
    if (value !== undefined && value !== null) list.push(value);
  } else if (types.isDate(value) || types.isNativeError(value)) {
    list.push(value.valueOf());
  } else if (depth < maxDepth && !seen.has(value) && !isClient(value) && !types.isPromise(value)) {
    seen.add(value);
    /** @type {unknown[]} */
    let members = [];
    if (value instanceof Map || value instanceof Set) {
      members = [value.size, ...value];
    } else if (isData(value) || isOfTestClass(value)) {
      members = [value.constructor, ...Object.values(Object.getOwnPropertyDescriptors(value)).map((property) => property.value)];
    } else {
      list.push(value);
    }
    for (const member of members) flatten(member, list, seen, depth + 1);
  }
  return list;
}

/**
 * The value that an expression depends on: `list` for `list.sort`, but only the member for `application.run`.
 * @param {() => any} read the variable
 * @param {Path} path
 */
function follow(read, [variable, ...members]) {
  let name = variable;
  let value = read();
  for (const key of members) {
    if (Object(value) !== value || Array.isArray(value) || isClient(value)) break;
    const property = Object.getOwnPropertyDescriptor(value, key);
    const isExport = property?.get && (value.__esModule || !Object.getPrototypeOf(value));
    if (!property || (property.get && !isExport)) break;
    const member = value[key];
    if (typeof member === "function" && isInTestFile(member)) break;
    name += `.${key}`;
    value = member;
  }
  return { name, value };
}

/**
 * The fields behind a getter or synchronous method, which can only report what is in memory: `bank.paid` for `bank.count`.
 * @param {() => unknown} read the variable
 * @param {Path} path
 */
function fieldsBehind(read, path) {
  const { name, value } = follow(read, path.slice(0, Math.max(1, path.length - 1)));
  if (typeof value !== "object" || !value || isClient(value)) return [];
  const owner = name.split(".");
  for (let holder = value; holder; holder = Object.getPrototypeOf(holder)) {
    const property = Object.getOwnPropertyDescriptor(holder, path[owner.length]);
    const method = property?.get ?? property?.value;
    if (typeof method === "function") return fieldsOf(method).map((field) => [...owner, field]);
  }
  return [];
}

/** @param {unknown} value */
const usesOf = (value) => (typeof value === "function" && isInTestFile(value) ? capturesOf(value) : []);

/** @param {() => unknown} read */
function isInitialized(read) {
  try {
    read();
    return true;
  } catch {
    return false;
  }
}

class SharedState {
  /** @type {[name: string, read: () => unknown][]} those that exist before explore() */
  #variables = [];
  /** @type {{read: () => unknown, path: Path, initial: unknown[]}[] | undefined} */
  #watched;

  /** @param {[name: string, read: () => unknown][]} variables */
  declare(variables) {
    if (!this.#watched) this.#variables.push(...variables);
  }

  /**
   * @param {Function[]} workers the functions of other processes
   * @param {Function[]} checks
   * @param {Function} body whose end runs in the test runner
   */
  watch(workers, checks, body) {
    const checked = [...checks.flatMap(usesOf), ...(isInTestFile(body) ? lateUsesOf(body) : [])];
    this.#watched = [...this.#reach(checked, true), ...this.#reach(workers.flatMap(usesOf), false)];
  }

  /**
   * These variables, and those that the functions in them use.
   * @param {Path[]} paths
   * @param {boolean} entersMethods
   */
  *#reach(paths, entersMethods) {
    const seen = new Set();
    for (const path of paths) {
      if (seen.has(path.join())) continue;
      seen.add(path.join());
      for (const [, read] of this.#variables.filter(([name, read]) => name === path[0] && isInitialized(read))) {
        const initial = flatten(follow(read, path).value);
        yield { read, path, initial };
        paths.push(...initial.flatMap(usesOf), ...(entersMethods ? fieldsBehind(read, path) : []));
      }
    }
  }

  /** The name of a watched variable that has changed. */
  findChange() {
    for (const { read, path, initial } of this.#watched ?? []) {
      const { name, value } = follow(read, path);
      const now = flatten(value);
      if (now.length !== initial.length || now.some((item, index) => !Object.is(item, initial[index]))) return name;
    }
    return undefined;
  }
}

module.exports = { SharedState, instrumentTest };
