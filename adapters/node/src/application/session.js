// Plays the processes of an application test, as extras/application/README.md describes.
"use strict";
const { syncBuiltinESMExports } = require("node:module");
const { mock } = require("node:test");
const { reserveStandardStreams } = require("../channel");
const { refuse, wording } = require("../errors");
const { EventLoop } = require("../event-loop");
const { running } = require("../process");
const simulation = require("../simulation");
const { Source, prepareSources, redisClients } = require("../sources");
const { otherServices } = require("./advice");
const { issuer } = require("./causes");
const { observeClients } = require("./clients");
const { waitForDebugger } = require("./debugger");
const { installDeclarations } = require("./declarations");
const { installFilePromises, installFiles } = require("./files/install");
const { FileUses } = require("./files/uses");
const { installExit, onUncaught, watchAssertions } = require("./findings");
const { lineOf, trackErrors } = require("./frames");
const { HookRecording } = require("./hooks/recording");
const { exposeLateUses } = require("./instrument");
const { idleProbe } = require("./inspection");
const { confineAddons } = require("./native-sockets");
const { installNetwork, resetNetwork } = require("./network");
const { Notes } = require("./notes");
const { ApplicationModules } = require("./packages");
const { guardNativeDrivers } = require("./postgres/native");
const { observePg } = require("./postgres/pg");
const { ProbedFile } = require("./probed-file");
const { currentProcess } = require("./process");
const { Role } = require("./role");

/** @typedef {import("../protocol").Event} Event */

/** @type {typeof wording} */
const applicationWording = {
  subject: "a process",
  place() {
    const [own, last] = [issuer(), currentProcess()?.lastFrames ?? []].map(lineOf);
    return own ? `${own}: ` : last && `after ${last}: `;
  },
  redisOnly: () => otherServices,
  ownConnection: "a built-in module or a package in the option shared must not keep one",
  insteadOfProcess: ". For its effect, use sim.recorder(); for another worker, sim.processes()",
  insteadOfCompiling: "",
};

class ApplicationSession {
  /** @type {Map<import("../process").Process, Role>} */
  #roles = new Map();
  /** @type {Map<number, Role>} */
  #clients = new Map();
  #resetMocks = () => {};
  #selection;
  #probed;
  #search;

  /** @param {import("./launch").Selection} selection */
  constructor(selection) {
    this.#selection = selection;
    this.#probed = new ProbedFile(selection.file);
    const notes = new Notes(selection.notes);
    this.#search = { selection, notes, fileUses: new FileUses(notes) };
  }

  get #role() {
    return this.#roles.get(running.process) ?? refuse("a shared package cannot declare tests");
  }

  async run() {
    const { file, runner, shared } = this.#selection;
    Object.assign(wording, applicationWording);
    reserveStandardStreams();
    if (runner) this.#resetMocks = await require("./runners/stand-in").installStandIn(runner, file, () => this.#role.collector);
    confineAddons();
    installFiles();
    simulation.install(onUncaught, installNetwork);
    guardNativeDrivers(refuse);
    installFilePromises();
    installExit();
    installDeclarations(() => this.#role.collector);
    syncBuiltinESMExports();
    trackErrors();
    watchAssertions(file);
    observeClients({
      issued: (args, frames) => currentProcess()?.issued(args, frames),
      connects: (frames) => currentProcess()?.seenAt(frames),
      loaded: observePg,
    });
    Source.of(file).instrument = (code) => exposeLateUses(code, file);
    Object.defineProperty(globalThis, "$lockstepLater", {
      value: (/** @type {Function} */ reader) => this.#roles.get(running.process)?.state.lateReaders.push(reader),
    });
    Object.defineProperty(globalThis, "$probe", { get: () => this.#roles.get(running.process)?.inspection ?? idleProbe });
    await prepareSources([...redisClients, ...shared]);
    await new EventLoop(this).run(true);
  }

  /** @param {import("../protocol").Start} start */
  create(start) {
    const { inspectorPort } = this.#selection;
    if (inspectorPort !== undefined && start.role !== "setup") waitForDebugger(inspectorPort); // The setup has a child of its own.
    const role = new Role(start, this.#search, start.inspect ? this.#probed : undefined);
    this.#roles.set(role.process, role);
    this.#clients.set(start.client, role);
    return role.process;
  }

  /**
   * A worker learns only at its end that it is inspected. It then lives its life again, with probes.
   * @param {Event} event
   */
  expand(event) {
    if (event.event === "start") return HookRecording.eventsFor(event, this.#search.notes);
    const events = (event.event === "check" && this.#clients.get(event.client)?.events) || [];
    return [...events.map((past) => (past.event === "start" ? { ...past, inspect: true } : past)), event];
  }

  reset() {
    this.#roles.clear();
    this.#clients.clear();
    mock.reset();
    this.#resetMocks();
    resetNetwork();
  }

  /** @param {Event} event */
  handle(event) {
    switch (event.event) {
      case "start": {
        const entry = event.inspect ? this.#probed : Source.of(this.#selection.file);
        this.#role.run(new ApplicationModules(entry, this.#selection.shared, this.#role.state));
        return true;
      }
      case "resume":
        this.#role.hooks.resume();
        return true;
      case "check":
        this.#role.checkInOwnMemory(event.seed);
        return true;
      case "recorded":
      case "records":
        this.#role.process.onReply(event);
        return true;
      case "stuck":
        this.#role.process.onStuck();
        return true;
      default:
        return event.event === "explored";
    }
  }

  /**
   * @param {Event} event
   * @returns {import("../protocol").Answer}
   */
  answer(event) {
    this.#role.events.push(event);
    // Node.js does not let this property be redefined for each process.
    if (process.exitCode !== undefined) {
      this.#role.process.exitCode = process.exitCode;
      process.exitCode = undefined;
    }
    return event.event === "explored" ? { actions: [{ do: "exit" }] } : this.#role.hooks.onAnswer(event, this.#role.answer());
  }
}

module.exports = { ApplicationSession };
