// An application test in the process of `node --test`. Simulated processes get declarations.js instead.
"use strict";
const { AsyncResource } = require("node:async_hooks");
const nodeTest = require("node:test");
const { compileFunction } = require("node:vm");
const { outsideProcess } = require("./advice");
const { lineOf, ownFrames, shorten } = require("./frames");
const { idleApplication, importsEnded } = require("./idle");
const { identify, launch } = require("./launch");
const { mayRunElsewhere, readReplay } = require("./replay");
const { plainError, unwrap } = require("./results");
const { Sim, outline, redisUrl } = require("./sim");
const { BodyContext, currentBody, currentSuites, isInOrdinaryTest, mayFail, trackContexts } = require("./test-context");

/** @typedef {import("../../test").Body} Body */
/** @typedef {{id: string, file: string, names: string[], occurrence: number}} Declared */

const replay = readReplay();
/** @type {Declared[]} */
const declared = [];
let hasReplayed = false;
/** @type {Map<TestRun, string>} what keeps each test from passing, whatever becomes of its result in node:test */
const unpassed = new Map();
const declareAtRoot = AsyncResource.bind((/** @type {string} */ name, /** @type {() => Promise<void>} */ body) => nodeTest.test(name, body));

/** One execution of a test's body. */
class TestRun {
  /** @type {import("../../test").Result[]} */
  #results = [];
  /** @type {Error | undefined} fails the test even if the body catches it */
  #mistake;
  #isExploring = false;
  #unexploredPlan = () => false;
  #abort = new AbortController();
  #test;
  #context;

  /**
   * @param {Declared} test
   * @param {import("node:test").TestContext} context
   */
  constructor(test, context) {
    this.file = test.file;
    this.#test = test;
    this.#context = context;
    context.signal.addEventListener("abort", () => this.#abort.abort());
  }

  /** @param {Body} body */
  async run(body) {
    const isExcused = mayFail();
    if (!isExcused) unpassed.set(this, `"${this.#test.id}" has not passed`);
    try {
      await this.#runBody(body);
      unpassed.delete(this);
    } catch (error) {
      if (isExcused && Object(error).result?.outcome === "error") {
        const reason = `${this.#test.names.join(" > ")}: no verdict is not an expected failure`;
        unpassed.set(this, reason);
        declareAtRoot(reason, () => Promise.reject(error));
      }
      throw error;
    }
  }

  /** @param {Body} body */
  async #runBody(body) {
    try {
      await new BodyContext(this.refuse).runInAsyncScope(body, undefined, new Sim(this));
    } finally {
      this.#abort.abort();
    }
    if (this.#mistake) throw this.#mistake;
    if (this.#isExploring) throw plainError("the test ended before its search: write await sim.explore()");
    if (this.#results.length === 0) throw plainError("nothing was tested: end the test with await sim.explore()");
    if (this.#unexploredPlan()) throw plainError("a function given to sim after the last sim.explore() never runs: move it up");
  }

  isExploring = () => this.#isExploring;

  /** @type {(text: string) => never} */
  refuse = (text) => {
    throw (this.#mistake ??= plainError([lineOf(ownFrames()), text].filter(Boolean).join(": ")));
  };

  /** @param {import("../protocol").RecorderRequest} request */
  request({ recorder }) {
    return this.refuse(outsideProcess(`the recorder "${recorder}"`));
  }

  /** @type {import("./sim").Host["explore"]} */
  async explore(plan, options, shared) {
    const { id, ...test } = this.#test;
    const search = this.#results.length + 1;
    const identity = identify(search > 1 ? `${id} > explore #${search}` : id, test.names[test.names.length - 1], test.file);
    const selection = { ...test, earlier: this.#results, shared, outline: outline(plan), explore: { ...identity, options } };
    const size = Object.values(plan).flat().length;
    this.#unexploredPlan = () => Object.values(plan).flat().length > size;
    this.#isExploring = true;
    hasReplayed ||= replay?.search === search;
    let result;
    try {
      result = await launch(selection, replay?.search === search ? replay.file : undefined, this.#abort.signal);
    } catch (error) {
      if (this.#abort.signal.aborted) return new Promise(() => {}); // The test has failed already.
      throw (this.#mistake ??= /** @type {Error} */ (error));
    } finally {
      this.#isExploring = false;
    }
    this.#results.push(result);
    for (const { at, message } of (result.warnings ??= [])) this.#context.diagnostic(`Warning: ${at}: ${message}`);
    for (const line of unwrap(result).report.split("\n").filter(Boolean)) this.#context.diagnostic(line);
    return result;
  }
}

/** Without isolation, the process of `node --test` loads all test files itself. */
const testFile = () => (process.execArgv.includes("--test") ? ownFrames().slice(-1)[0].file : require.resolve(process.argv[1]));

/** @param {import("node:test").TestOptions} defaults */
function declarer(defaults) {
  return (/** @type {string} */ name, /** @type {any[]} */ ...rest) => {
    const body = rest.pop();
    if (!name || typeof name !== "string" || typeof body !== "function") throw new TypeError("test() takes a name and a function of sim");
    if (isInOrdinaryTest() || currentBody()) throw new Error("an application test cannot be inside another test: use describe()");
    const file = testFile();
    const names = [...currentSuites(), name];
    const occurrence = declared.filter((other) => other.file === file && other.names.join("\n") === names.join("\n")).length + 1;
    const test = { id: [shorten(file), ...names].join(" > ") + (occurrence > 1 ? ` #${occurrence}` : ""), file, names, occurrence };
    declared.push(test);
    importsEnded(file);
    const options = { ...rest[0], ...defaults, ...(replay && replay.test !== test.id && { skip: "not the replayed test" }) };
    return callFrom(ownFrames()[0], nodeTest.test, name, options, (/** @type {any} */ context) => new TestRun(test, context).run(body));
  };
}

/**
 * node:test reports its caller as the place of a test.
 * @param {import("./frames").Frame | undefined} frame
 * @param {Function} callee
 * @param {unknown[]} args
 */
function callFrom(frame, callee, ...args) {
  const place = frame && { filename: frame.file, lineOffset: frame.line - 2 };
  return compileFunction("return (\ncallee(...args))", ["callee", "args"], place)(callee, args);
}

function failIfNotReplayed() {
  if (!replay || hasReplayed) return;
  const isItsFile = declared.some(({ file }) => shorten(file) === replay.testFile);
  if (!isItsFile && mayRunElsewhere(replay.testFile)) return;
  let reason = isItsFile ? `there is no test "${replay.test}"` : `${replay.file} belongs to ${replay.testFile}: run that file`;
  if (declared.some(({ id }) => id === replay.test)) reason = `"${replay.test}" was skipped, or ended before the saved search`;
  console.error(`LOCKSTEP_REPLAY: nothing was replayed: ${reason}`);
  process.exitCode = 1;
}

/** After process.exit(0), node:test would report a success. */
function failIfUnpassed() {
  if (unpassed.size === 0 || Number(process.exitCode ?? 0) !== 0) return;
  for (const reason of unpassed.values()) console.error(`Lockstep: ${reason}`);
  process.exitCode = 1;
}

process.env.REDIS_URL = redisUrl;
process.on("exit", failIfNotReplayed).on("exit", failIfUnpassed);
trackContexts();
idleApplication();

const test = Object.assign(declarer({}), { only: declarer({ only: true }), skip: declarer({ skip: true }), todo: declarer({ todo: true }) });

module.exports = { test };
