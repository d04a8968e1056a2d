// What one simulated process does: the test file, its hooks, the test's body up to explore(), and then its own functions.
"use strict";
const { fail, refuse } = require("../errors");
const { asLoader } = require("../globals");
const { outsideProcess, simulatedHooks } = require("./advice");
const { traceCauses } = require("./causes");
const { Collector } = require("./collector");
const { Overlay } = require("./files/overlay");
const { libraryOriginOf, lineOf } = require("./frames");
const { CommonValues } = require("./hooks/common-values");
const { HookRecording } = require("./hooks/recording");
const { handlerAdvice } = require("./http/handler");
const { Inspection } = require("./inspection");
const { ApplicationProcess, currentProcess } = require("./process");
const { unwrap } = require("./results");
const { SharedState } = require("./shared-state");
const { Sim, outline } = require("./sim");

/** @typedef {import("./sim").Plan} Plan */

const repeatable = "It must not depend on setup files, other tests, the time or random numbers";

/** @param {string} name */
const addsProperties = (name) =>
  `This function adds properties to "${name}", which the rest of the test cannot see. If they are a library's defaults, that is harmless: pass it a copy.`;

class Role {
  refuse = refuse;
  /** @type {unknown} */
  redis;
  /** @type {import("../protocol").Event[]} those that it has answered */
  events = [];
  /** @type {Inspection | undefined} while the checks of an inspection run are running */
  inspection;
  /** @type {Plan | undefined} */
  #plan;
  /** @type {import("./frames").Frame[]} where the test gave the running function */
  #declaredAt = [];
  #searches = 0;
  #hasReturned = false;
  #requestsAtStart = 0;
  #drawsAtStart = 0;
  /** @type {string[]} the timers of the imports do not keep the process alive */
  #earlierTimers = [];
  #start;
  #selection;
  #probed;
  #commonValues;
  #originals;

  /**
   * @param {import("../protocol").Start} start
   * @param {{selection: import("./launch").Selection, notes: import("./notes").Notes, fileUses: import("./files/uses").FileUses}} search
   * @param {import("./probed-file").ProbedFile} [probed] in an inspection run
   */
  constructor(start, { selection, notes, fileUses }, probed) {
    this.process = new ApplicationProcess(start);
    this.collector = new Collector(selection, notes);
    this.file = selection.file;
    this.hooks = new HookRecording(this.process, start.role === "setup", notes);
    this.#commonValues = new CommonValues(notes);
    if (start.role === "process") this.process.onCommonDraw = (bytes) => this.#commonValues.noteDraw(bytes);
    this.files = this.process.files = new Overlay((kind, path) => probed || fileUses.add(kind, path, { ...start, life: start.restarts ?? 0 }));
    this.state = new SharedState(selection.file, (name) => notes.add("warning", { at: lineOf(this.#declaredAt), message: addsProperties(name) }));
    this.#originals = notes.all("originals")[0] ?? [];
    this.#probed = probed;
    this.#start = start;
    this.#selection = selection;
  }

  /** @param {import("../modules").Modules} modules */
  async run(modules) {
    this.process.modules = modules;
    try {
      await modules.start();
      const { body, hooks } = await this.collector.find();
      if (!body) fail(`a simulated process did not find the test "${this.#selection.names.join(" > ")}". ${repeatable}`);
      this.files.showOriginals(this.#originals);
      if (hooks.length > 0) await this.hooks.run(hooks);
      else this.hooks.end();
      await body(new Sim(this));
      if (!this.#plan) fail(`the test did not reach sim.explore() in a simulated process. ${repeatable}`);
    } catch (error) {
      this.process.onError(error, undefined, `${libraryOriginOf(error)}Every process repeats the imports and the test's body. ${simulatedHooks}.`);
    }
  }

  isExploring = () => Boolean(this.#plan);

  /** @param {import("../protocol").RecorderRequest} request */
  request(request) {
    // A mock on a built-in module may lead to the recorder of another process.
    return currentProcess()?.request(request) ?? refuse(outsideProcess("a recorder"));
  }

  /** @type {NonNullable<import("./sim").Host["serve"]>} */
  serve(address, service) {
    asLoader(() => globalThis.Response); // Node.js loads it at its first use, which must not set one run apart.
    this.process.httpServices.set(address, service);
    traceCauses();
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
    const handlers = [...this.process.httpServices.values()].map(({ handler }) => handler);
    if (!this.#probed) this.state.watch(workers, checks, handlers);
    this.process.databases.protect(role === "setup");
    this.files.start();
    this.#earlierTimers = this.process.timerLines;
    this.#drawsAtStart = this.process.draws;
    if (role === "check") return this.#check(plan);
    for (const { run, frames } of own ? [own] : plan.setups) {
      this.#declaredAt = this.process.seenAt(frames);
      await run();
    }
    if (this.#start.role === role) this.#hasReturned = !own?.options.daemon;
  }

  /** @param {Plan} plan */
  async #check({ checks }) {
    this.#requestsAtStart = this.process.requests;
    if (this.#probed) this.inspection = new Inspection(this.#probed.sites, this.process);
    for (const { run, frames } of checks) {
      this.#declaredAt = this.process.seenAt(frames);
      const result = await run();
      this.inspection?.onResult(result);
      if (result === false) this.process.crash("the function of sim.atEnd() returned false");
    }
    this.#hasReturned = true;
  }

  /** @param {number} seed that a clean copy would have for the checks */
  checkInOwnMemory(seed) {
    this.process.revive();
    Object.assign(this.process, { seed, draws: this.#drawsAtStart });
    this.#start = { ...this.#start, role: /** @type {const} */ ("check") };
    this.#hasReturned = false;
    this.redis = undefined;
    if (this.#plan) this.#check(this.#plan).catch((error) => this.process.onError(error));
    else this.process.crash("it has not reached its function");
  }

  /** Called when nothing is left to run at this instant. */
  answer() {
    const changed = this.state.findChange();
    if (changed) {
      return {
        error:
          `${lineOf(this.#declaredAt)}: ${this.#start.name} changes "${changed}", but processes share no memory, so the rest of the test ` +
          "cannot see that: use sim.recorder(). If each process is to have its own, declare it inside the process's function" +
          (this.process.httpServices.size > 0 ? `. ${handlerAdvice}` : ""),
      };
    }
    if (this.#hasReturned && !this.process.hasCrashed && !this.process.awaitsReply) this.#end();
    const answer = this.process.takeAnswer();
    const [probed, { actions = [] }] = [this.#probed, answer];
    if (this.#plan && !probed) this.#commonValues.noteSent(this.#start.name, actions);
    if (!probed || !this.inspection || !this.process.hasCrashed) return answer;
    return { actions: [...actions.slice(0, -1), ...this.inspection.takeActions((site) => probed.lineOf(site)), ...actions.slice(-1)] };
  }

  #end() {
    const { role } = this.#start;
    if (role === "process" && this.process.timerLines.some((line) => !this.#earlierTimers.includes(line))) return;
    if (role === "check" && !this.#probed && this.process.requests === this.#requestsAtStart) {
      const at = lineOf(this.#declaredAt);
      fail(`${at}: sim.atEnd() reads neither Redis nor a recorder nor PostgreSQL, and processes share no memory: use sim.recorder()`);
    }
    if (role === "setup") this.process.stop({ do: "explore", ...this.#selection.explore, ...this.#selection.outline });
    else this.process.exit();
  }
}

module.exports = { Role };
