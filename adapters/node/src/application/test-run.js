"use strict";
const { setInterval } = require("node:timers");
const { outsideProcess } = require("./advice");
const { doubtsAbout } = require("./files/doubts");
const { warnOfAddons } = require("./isolation/addons");
const { filesBeforeRepeatedCode } = require("./isolation/restoration");
const { identify, launch } = require("./launch");
const { Notes } = require("./notes");
const { mistake, plainError, unwrap } = require("./results");
const { runnerName } = require("./runners/detect");
const { Sim, outline } = require("./sim");
const { BodyContext, asRunner } = require("./test-context");

/** @typedef {import("../../test").Body} Body */
/** @typedef {import("./runner").Declared} Declared */

/**
 * Lockstep's text is for all languages.
 * @param {{at: string, message: string}} warning
 */
const withAwaitHint = ({ at, message }) => ({ at, message: message.replace(/^This assertion reads.*?\./, "$& If it is given a promise, add await.") });

/** One execution of a test's body in the test runner. */
class TestRun {
  /** @type {import("../../test").Result[]} */
  #results = [];
  /** @type {Error | undefined} fails the test even if the body catches it */
  #mistake;
  /** @type {(error: Error) => void} */
  #onRefused = () => {};
  #isExploring = false;
  #unexploredPlan = () => false;
  #abort = new AbortController();
  #test;
  #context;
  #runner;
  #replay;

  /**
   * @param {Declared} test
   * @param {import("./runner").Context} context
   * @param {import("./runner").Runner} runner
   * @param {ReturnType<typeof import("./replay").readReplay>} replay
   */
  constructor(test, context, runner, replay) {
    this.file = test.file;
    this.#test = test;
    this.#context = context;
    this.#runner = runner;
    this.#replay = replay;
    context.signal?.addEventListener("abort", () => this.#abort.abort());
  }

  /** @param {Body} body */
  async run(body) {
    const watchdog = this.#startWatchdog();
    try {
      // A refused request gets no reply, so the body may never end.
      const refused = new Promise((resolve) => (this.#onRefused = resolve));
      await Promise.race([new BodyContext(this.refuse).runInAsyncScope(body, undefined, new Sim(this)), refused]);
    } finally {
      watchdog?.close();
      this.#abort.abort();
      warnOfAddons();
    }
    if (this.#mistake) throw this.#mistake;
    if (this.#isExploring) throw plainError("the test ended before its search: write await sim.explore()");
    if (this.#results.length === 0) throw plainError("nothing was tested: end the test with await sim.explore()");
    if (this.#unexploredPlan()) throw plainError("a function given to sim after the last sim.explore() never runs: move it up");
  }

  /** A body may wait for an idle connection or timer. node:test notices that by itself, once nothing is left to run. */
  #startWatchdog() {
    const { patienceSeconds } = this.#runner;
    if (!patienceSeconds) return undefined;
    let seconds = 0;
    return setInterval(() => {
      seconds = this.#isExploring ? 0 : seconds + 1;
      if (seconds < patienceSeconds) return;
      this.#onRefused((this.#mistake ??= plainError(`the test has waited for ${seconds} s. Perhaps ${outsideProcess("a server or a timer")}`)));
    }, 1000);
  }

  isExploring = () => this.#isExploring;

  /** @type {(text: string) => never} */
  refuse = (text) => {
    this.#onRefused((this.#mistake ??= mistake(text)));
    throw this.#mistake;
  };

  /** @param {import("../protocol").RecorderRequest} request */
  request({ recorder }) {
    return this.refuse(outsideProcess(`the recorder "${recorder}"`));
  }

  /** @type {import("./sim").Host["explore"]} */
  async explore(plan, options, { shared, hooks = runnerName !== "node:test" }) {
    const { id, ...test } = this.#test;
    const search = this.#results.length + 1;
    const identity = identify(search > 1 ? `${id} > explore #${search}` : id, test.names[test.names.length - 1], this.#runner.command(test.file));
    const notes = new Notes();
    notes.add("originals", filesBeforeRepeatedCode(hooks));
    const selection = { ...test, earlier: this.#results, shared, hooks, notes: notes.address, outline: outline(plan), explore: { ...identity, options } };
    const size = Object.values(plan).flat().length;
    this.#unexploredPlan = () => Object.values(plan).flat().length > size;
    this.#isExploring = true;
    const replay = this.#replay?.search === search ? this.#replay : undefined;
    if (replay) replay.hasRun = true;
    let result;
    try {
      result = await asRunner(() => this.#runner.serving((runner) => launch({ ...selection, runner }, replay?.file, this.#abort.signal)));
      result.warnings = [...(result.warnings ?? []).map(withAwaitHint), ...notes.all("warning"), ...(this.#runner.warnings?.splice(0) ?? [])];
      result.warnings.push(...doubtsAbout(notes.all("file"), result.outcome === "failed"));
    } catch (error) {
      if (this.#abort.signal.aborted) return new Promise(() => {}); // The test has failed already.
      throw (this.#mistake ??= /** @type {Error} */ (error));
    } finally {
      this.#isExploring = false;
      notes.close();
    }
    this.#results.push(result);
    this.#context.show(result.warnings.flatMap(({ at, message }) => `Warning: ${at || identity.test}: ${message}`.trimEnd().split("\n")));
    this.#context.show(unwrap(result).report.split("\n").filter(Boolean));
    return result;
  }
}

module.exports = { TestRun };
