// What one simulated process does: the test file, the test's body up to explore(), and then its own functions.
"use strict";
const { fail, refuse } = require("../errors");
const { outsideProcess } = require("./advice");
const { lineOf } = require("./frames");
const { ApplicationProcess, currentProcess } = require("./process");
const { unwrap } = require("./results");
const { SharedState } = require("./shared-state");
const { Sim, outline } = require("./sim");

/** @typedef {import("./sim").Plan} Plan */

const repeatable = "It must not depend on hooks, other tests, the time or random numbers";

class Role {
  refuse = refuse;
  /** The tests with the selected names so far. */
  occurrences = 0;
  /** The number of suites around the running code. */
  depth = 0;
  /** @type {{depth: number, declare: Function}[]} those that may contain the test */
  suites = [];
  /** @type {import("../../test").Body | undefined} */
  body;
  /** @type {Plan | undefined} */
  #plan;
  /** @type {import("./frames").Frame[]} where the test gave the running function */
  #declaredAt = [];
  #searches = 0;
  #hasReturned = false;
  #requestsAtStart = 0;
  /** @type {string[]} the timers of the imports do not keep the process alive */
  #earlierTimers = [];
  #start;
  #selection;

  /**
   * @param {import("../protocol").Start} start
   * @param {import("./launch").Selection} selection
   */
  constructor(start, selection) {
    this.process = new ApplicationProcess(start);
    this.file = selection.file;
    this.state = new SharedState(selection.file);
    this.#start = start;
    this.#selection = selection;
  }

  /** @param {import("../modules").Modules} modules */
  async run(modules) {
    this.process.modules = modules;
    try {
      await modules.start();
      for (const { depth, declare } of this.suites) {
        this.depth = depth;
        await declare({ name: this.#selection.names[depth - 1] });
      }
      const { body } = this;
      if (!body) fail(`a simulated process did not find the test "${this.#selection.names.join(" > ")}". ${repeatable}`);
      await body(new Sim(this));
      if (!this.#plan) fail(`the test did not reach sim.explore() in a simulated process. ${repeatable}`);
    } catch (error) {
      this.process.onError(error, undefined, "Every process repeats the imports and the test's body, without hooks such as beforeEach.");
    }
  }

  isExploring = () => Boolean(this.#plan);

  /** @param {import("../protocol").RecorderRequest} request */
  request(request) {
    // A mock on a built-in module may lead to the recorder of another process.
    return currentProcess()?.request(request) ?? refuse(outsideProcess("a recorder"));
  }

  /** @param {Plan} plan */
  async explore(plan) {
    const earlier = this.#selection.earlier[this.#searches++];
    if (earlier) return unwrap(earlier);
    if (JSON.stringify(outline(plan)) !== JSON.stringify(this.#selection.outline)) {
      refuse(`the test declares other processes or recorders in a simulated process than in the test runner. ${repeatable}`);
    }
    this.#plan = plan;
    this.#play(plan).catch((error) => this.process.onError(error));
    return /** @type {Promise<never>} */ (new Promise(() => {}));
  }

  /** @param {Plan} plan */
  async #play(plan) {
    await undefined; // Keeps the test's body out of tracebacks.
    const { role, group = 0 } = this.#start;
    const own = role === "process" ? plan.groups[group] : undefined;
    const others = plan.groups.filter((other) => other !== own || own.options.count > 1 || own.options.restart !== false);
    const [workers, checks] = [others, plan.checks].map((tasks) => (role === "check" ? [] : tasks.map(({ run }) => run)));
    this.state.watch(workers, checks);
    this.#earlierTimers = this.process.timerLines;
    this.#requestsAtStart = this.process.requests;
    for (const { run, frames } of own ? [own] : role === "setup" ? plan.setups : plan.checks) {
      this.#declaredAt = this.process.seenAt(frames);
      if ((await run()) === false && role === "check") this.process.crash("the function of sim.atEnd() returned false");
    }
    this.#hasReturned = !own?.options.daemon;
  }

  /** Called when nothing is left to run at this instant. */
  answer() {
    const changed = this.state.findChange();
    if (changed) {
      return {
        error:
          `${lineOf(this.#declaredAt)}: ${this.#start.name} changes "${changed}", but processes share no memory, so the rest of the test ` +
          "cannot see that: use sim.recorder(). If each process is to have its own, declare it inside the process's function",
      };
    }
    if (this.#hasReturned && !this.process.hasCrashed && !this.process.awaitsReply) this.#end();
    return this.process.takeAnswer();
  }

  #end() {
    const { role } = this.#start;
    if (role === "process" && this.process.timerLines.some((line) => !this.#earlierTimers.includes(line))) return;
    if (role === "check" && this.process.requests === this.#requestsAtStart) {
      const at = lineOf(this.#declaredAt);
      fail(`${at}: sim.atEnd() reads neither Redis nor a recorder, and processes share no memory: use sim.recorder()`);
    }
    if (role === "setup") this.process.stop({ do: "explore", ...this.#selection.explore, ...this.#selection.outline });
    else this.process.exit();
  }
}

module.exports = { Role };
