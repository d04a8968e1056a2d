"use strict";
const { inspect, stripVTControlCharacters } = require("node:util");
const { Process, running } = require("../process");
const { Timers } = require("../timers");
const { issuer } = require("./causes");
const { Databases } = require("./databases");
const { attribute, lineOf, originOf, ownFrames, traceback } = require("./frames");
const { currentHandler, refuseInHandler } = require("./http/handler");
const { CommandSplitter, connectionCommands } = require("./resp");
const { lineOfStep } = require("./wrappers");

/** @typedef {import("./frames").Frame} Frame */

/** Timers that know who set them. */
class TracedTimers extends Timers {
  /** @type {WeakMap<object, {frames: Frame[], repeats: boolean}>} */
  origins = new WeakMap();

  /** @type {Timers["add"]} */
  add(callback, delay, args, repeats) {
    const timer = super.add(callback, delay, args, repeats);
    this.origins.set(timer, { frames: ownFrames(), repeats });
    return timer;
  }
}

/**
 * ioredis chooses between EVAL and EVALSHA only when it writes.
 * @param {unknown} command
 */
const nameOf = (command) => String(command).toUpperCase().replace("EVALSHA", "EVAL");

/** @param {unknown} error */
function messageOf(error) {
  if (!(error instanceof Error)) return `${inspect(error)} was thrown`;
  const type = error.name === "Error" ? error.constructor.name || error.name : String(error.name).replace(" [ERR_ASSERTION]", "");
  return stripVTControlCharacters(`${type}: ${error.message}`).trim();
}

/** @type {(error: any, depth?: number) => string[]} */
function reasonsOf(error, depth = 0) {
  const causes = [error?.cause, ...(error instanceof AggregateError ? error.errors.slice(0, 3) : [])].filter((cause) => cause instanceof Error && depth < 4);
  return causes.flatMap((cause) => [`Caused by ${messageOf(cause)}`, traceback(originOf(cause)), ...reasonsOf(cause, depth + 1)]);
}

const jestDiff = /^- Expected/m;

/**
 * A diff cannot be read on one line.
 * @type {(error: any, text: string) => string}
 */
function summaryOf(error, text) {
  const isDiff = error.matcherResult ? jestDiff.test(text) : error.code === "ERR_ASSERTION" && text.includes("+ actual - expected");
  if (!isDiff) return text;
  const heading = text.split("\n")[0].replace(/ \/\/ [\w. ]+ equality$/, ":");
  const values = error.matcherResult ?? error;
  const show = (/** @type {unknown} */ value) => inspect(value, { breakLength: Infinity, compact: true });
  return "actual" in values ? `${heading} got ${show(values.actual)}, expected ${show(values.expected)}` : heading;
}

/** A process of an application test, which knows what it waits for and at which line. */
class ApplicationProcess extends Process {
  timers = new TracedTimers();
  databases = new Databases();
  portOfAnyHost = 6379;
  /** @type {Map<string, import("./http/service").HttpService>} by "host" or "host:port" */
  httpServices = new Map();
  /** @type {Map<number | string, import("node:net").Server>} its own, by port or path */
  servers = new Map();
  /** @type {import("./files/overlay").Overlay | undefined} */
  files;
  /** What it has last printed at one instant. */
  #output = { text: "", atUs: -1 };
  /** @type {Frame[]} where the user's code was last seen */
  lastFrames = [];
  /** The commands, statements and calls of recorders so far. */
  requests = 0;
  /** Grows whenever such a request is issued, sent or answered. */
  exchanges = 0;
  /** @type {typeof process.exitCode} */
  exitCode;
  /** @type {Set<{name: string, key: string, frames: Frame[], socket?: number}>} */
  #commands = new Set();
  /** @type {Map<number, {frames: Frame[], resolve: (event: unknown) => void}>} */
  #calls = new Map();
  /** @type {CommandSplitter[]} by socket */
  #splitters = [];
  /** @type {import("../protocol").Action[]} */
  #lastActions = [];

  /** @param {import("../protocol").Start} start */
  constructor({ name, seed }) {
    super({ name, seed, nodes: [{ host: "lockstep", port: 6379 }] });
  }

  /** @param {Frame[]} frames */
  seenAt(frames) {
    if (frames.length > 0) this.lastFrames = frames;
    return frames;
  }

  nextDraw() {
    const handler = currentHandler();
    return handler ? `${handler.recorder} ${handler.number} ${handler.draws++}` : super.nextDraw();
  }

  /** @type {import("./clients").Observer["issued"]} */
  issued([name, key], frames) {
    refuseInHandler("Redis");
    if (frames.length === 0 && connectionCommands.has(nameOf(name))) return undefined; // Dropped if the connection fails.
    const command = { name: nameOf(name), key: String(key), frames: this.seenAt(frames) };
    this.#commands.add(command);
    this.exchanges++;
    return (error) => {
      this.exchanges++;
      this.#commands.delete(command);
      attribute(error, frames);
    };
  }

  /** @type {Process["write"]} */
  write(socket, written) {
    refuseInHandler("Redis");
    if (this.isTentative && !this.sockets.has(socket)) return this.crash("its connection is still in use");
    for (const { args, bytes } of (this.#splitters[socket] ??= new CommandSplitter()).push(written)) {
      const name = nameOf(args[0]);
      const unsent = [...this.#commands].filter((command) => command.name === name && !this.sockets.has(command.socket ?? 0));
      const command = unsent.find(({ key }) => key === args[1]) ?? unsent.at(0);
      if (command) command.socket = socket;
      if (!connectionCommands.has(name)) this.countRequest();
      this.actions.push({ do: "write", socket, bytes, at: lineOfStep(command?.frames ?? this.seenAt(ownFrames())) });
    }
  }

  /** @param {import("../protocol").RecorderRequest} request */
  request(request) {
    if (request.do === "record" || request.recorder !== currentHandler()?.recorder) refuseInHandler(`the recorder "${request.recorder}"`);
    const call = this.countRequest();
    const frames = this.seenAt(issuer());
    this.actions.push({ ...request, call, at: lineOfStep(frames) });
    return new Promise((resolve) => this.#calls.set(call, { frames, resolve }));
  }

  countRequest() {
    this.exchanges++;
    return ++this.requests;
  }

  /** @param {{call: number}} event */
  onReply(event) {
    this.exchanges++;
    this.#calls.get(event.call)?.resolve(event);
    this.#calls.delete(event.call);
  }

  get awaitsReply() {
    return this.#commands.size + this.#calls.size > 0 || [...this.sockets.values()].some((it) => it.connecting || it.awaitsReply);
  }

  /** The user's lines that have set a timer which keeps a real process alive. */
  get timerLines() {
    const timers = this.timers.pending.filter((timer) => timer.hasRef());
    return timers.map((timer) => lineOf(this.timers.origins.get(timer)?.frames ?? [])).filter(Boolean);
  }

  onStuck() {
    const sleeps = this.timers.pending.flatMap((timer) => this.timers.origins.get(timer) ?? []).sort((a, b) => +a.repeats - +b.repeats);
    const statements = [...this.sockets.values()].flatMap((socket) => socket.waits);
    const wait = [...this.#commands, ...statements, ...this.#calls.values(), ...sleeps].find(({ frames }) => frames.length > 0);
    this.#fail(wait ? "it waits here" : "it waits for a promise that never settles, after this line", wait?.frames ?? []);
  }

  /** @param {unknown} error */
  onError(error, frames = originOf(error), hint = "") {
    this.databases.refuseIfWrite(error, frames);
    const text = messageOf(error);
    const summary = summaryOf(Object(error), text);
    this.#fail(summary, frames, [summary.length > 200 || jestDiff.test(text) ? text : "", ...reasonsOf(error), hint]);
  }

  /** @param {string} text */
  onOutput(text) {
    const atUs = this.timers.nowUs;
    this.#output = { text: (atUs === this.#output.atUs ? this.#output.text.slice(-4000) : "") + text, atUs };
  }

  /** A program that cannot start usually logs the exception before it exits. */
  get #lastOutput() {
    const lines = stripVTControlCharacters(this.#output.text).split("\n").filter((line) => line.trim() && !/^\s+at (.*\/node_modules\/|[^/]*$)/.test(line));
    return lines.length > 0 ? ["Its last output:", ...lines.slice(-20).map((line) => `  ${line.slice(0, 300)}`)] : [];
  }

  /** @param {string} reason */
  crash(reason) {
    this.#fail(reason, ownFrames(), this.#lastOutput);
  }

  exit(code = this.exitCode) {
    if (Number(code ?? 0) === 0) this.stop({ do: "exit" });
    else this.crash(`the process exited with code ${code}`);
  }

  /**
   * @param {string} text
   * @param {Frame[]} frames
   * @param {string[]} details
   */
  #fail(text, frames, details = []) {
    if (this.hasCrashed) return;
    this.seenAt(frames);
    const message = text.replace(/\s*\n\s*/g, " ").replace(/^(.{200}).+/u, "$1...");
    const lines = [traceback(this.lastFrames), ...details].filter(Boolean);
    this.stop({ do: "fail", message, at: lineOf(this.lastFrames), traceback: lines.join("\n") });
  }

  /** @param {import("../protocol").Action} action the last one: as after a crash, later ones are dropped */
  stop(action) {
    if (this.hasCrashed) return;
    this.hasCrashed = true;
    this.#lastActions = [...this.actions, action];
  }

  /** Lets a process that has ended go on with nothing but its memory and its idle connections. */
  revive() {
    const busy = [...this.#commands].map(({ socket }) => socket);
    for (const [id, socket] of this.sockets) if (socket.connecting || socket.awaitsReply || busy.includes(id)) this.sockets.delete(id);
    for (const timer of [...this.timers.pending]) timer.close();
    this.#commands.clear();
    this.#calls.clear();
    this.immediates.queue = [];
    Object.assign(this, { actions: [], exitCode: undefined, hasCrashed: false, isTentative: true });
  }

  takeAnswer() {
    if (this.hasCrashed) return { actions: this.#lastActions.splice(0) };
    const origin = this.timers.origins.get(this.timers.pending[0]);
    return Object.assign(super.takeAnswer(), { wake_at: origin && lineOf(origin.frames) });
  }
}

/** The running process. There is none while a shared package loads. */
const currentProcess = () => (running.process instanceof ApplicationProcess ? running.process : undefined);

module.exports = { ApplicationProcess, currentProcess };
