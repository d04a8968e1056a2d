// Finds the selected test among what a file declares in a simulated process, in the same order as its runner.
"use strict";
const { fail } = require("../errors");
const { lineOf, ownFrames } = require("./frames");

/** @typedef {(test: string) => unknown} Hook */
/** @typedef {{parent?: Suite, depth: number, deferred: (() => unknown)[], refusal?: string, warnings?: [string, string][], beforeAll?: Hook[], beforeEach?: Hook[]}} Suite */

class Collector {
  /** @type {Suite} */
  #suite = { depth: 0, deferred: [] };
  /** The tests with the selected names so far. */
  #occurrences = 0;
  /** @type {{body: import("../../test").Body, suite: Suite} | undefined} */
  #found;
  #selection;

  /**
   * @param {import("./launch").Selection} selection
   * @param {import("./notes").Notes} notes
   */
  constructor(selection, notes) {
    this.warn = (/** @type {string} */ message, at = lineOf(ownFrames())) => notes.add("warning", { at, message });
    this.#selection = selection;
  }

  /** @type {(name: string, body: import("../../test").Body) => void} */
  onTest(name, body) {
    const { names, occurrence, runner } = this.#selection;
    const matches = name === names.at(-1) && (runner || this.#suite.depth === names.length - 1);
    if (matches && ++this.#occurrences === occurrence) this.#found = { body, suite: this.#suite };
  }

  /**
   * Of the suites of node:test, only those that may contain the test are entered.
   * @type {(name: string, declare: Function) => void}
   */
  onNodeSuite(name, declare) {
    const { names, runner } = this.#selection;
    const { depth } = this.#suite;
    if (runner) this.enter(() => declare({ name }));
    else if (depth < names.length - 1 && name === names[depth]) this.defer(() => declare({ name }));
  }

  /** @param {() => unknown} declare a suite's content, at once */
  enter(declare) {
    const parent = this.#suite;
    this.#suite = { parent, depth: parent.depth + 1, deferred: parent.deferred };
    declare();
    this.#suite = parent;
  }

  /** @param {() => unknown} declare a suite's content, after that of the enclosing one */
  defer(declare) {
    this.#suite.deferred.push(declare);
  }

  /** @param {string} refusal for the tests of the current suite */
  refuseSuite(refusal) {
    this.#suite.refusal ??= refusal;
  }

  /** @param {string} message for the tests of the current suite */
  warnSuite = (message) => void (this.#suite.warnings ??= []).push([message, lineOf(ownFrames())]);

  /** @type {(kind: "beforeAll" | "beforeEach", hook: Hook) => void} */
  onHook(kind, hook) {
    (this.#suite[kind] ??= []).push(hook);
  }

  /** @param {Suite} parent */
  async #enterDeferred(parent) {
    for (const declare of parent.deferred) {
      this.#suite = { parent, depth: parent.depth + 1, deferred: [] };
      await declare();
      await this.#enterDeferred(this.#suite);
    }
  }

  /** The test's body and the hooks before it, once the file has been evaluated. */
  async find() {
    await this.#enterDeferred(this.#suite);
    const suites = [];
    for (let suite = this.#found?.suite; suite; suite = suite.parent) suites.unshift(suite);
    for (const { refusal } of suites) if (refusal) fail(refusal);
    for (const [message, at] of suites.flatMap((suite) => suite.warnings ?? [])) this.warn(message, at);
    const { names, hooks: areWanted } = this.#selection;
    const hooks = areWanted ? [...suites.flatMap((suite) => suite.beforeAll ?? []), ...suites.flatMap((suite) => suite.beforeEach ?? [])] : [];
    return { body: this.#found?.body, hooks: hooks.map((hook) => () => hook(names[names.length - 1])) };
  }
}

module.exports = { Collector };
