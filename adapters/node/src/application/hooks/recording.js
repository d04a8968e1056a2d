// Every process needs what the hooks before a test leave in memory, but their TRUNCATE or INSERT must happen once. So only the setup's
// hooks reach the servers. If they use one, each other process gets the setup's events up to the end of the hooks, and its requests are dropped.
"use strict";
const { fail } = require("../../errors");
const { callSites } = require("../frames");
const { RecordedConnections } = require("./connections");

/** @typedef {import("../../protocol").Event} Event */
/** @typedef {import("../../protocol").Answer} Answer */
/** @typedef {{event: Event, requests: string[]}} Entry */

/** A request without a reply for so long is taken to be a blocking one. */
const [patienceMs, maxRounds] = [50, 100];
const poolBytes = 256;
const moduleLoader = require.resolve("../../modules");
const advice = "Write such data in sim.setup(), and start a worker in the function of sim.processes()";

/** @param {string | undefined} request */
const show = (request) => request?.replace(/[^ -~]+/g, " ").trim() ?? "nothing";

/** @type {(own: string, recorded: string) => string} */
function difference(own, recorded) {
  const start = Math.max(0, [...own].findIndex((character, index) => character !== recorded[index]) - 50);
  const excerpt = (/** @type {string} */ text) => `${start > 0 ? "..." : ""}${text.slice(start, start + 100)}`;
  return `\n  in the setup: ${excerpt(recorded)}\n  in this process: ${excerpt(own)}`;
}

/**
 * A hook's random test data is the same in all processes. The id of a service or module is not, and neither is a pool of bytes for later ids.
 * @param {number} size
 */
const isIdentity = (size) =>
  size >= poolBytes || callSites().some((site) => (site.isConstructor() && site.getFileName()) || site.getFileName() === moduleLoader);

class HookRecording {
  /** @type {"recording" | "ending" | "replaying" | "live"} */
  #phase;
  /** @type {Entry[]} */
  #entries;
  #replayed = 0;
  #lastUs = 0;
  /** @type {((value?: unknown) => void) | undefined} */
  #onResumed;
  #connections;
  #process;
  #notes;

  /**
   * @param {import("../process").ApplicationProcess} process
   * @param {boolean} isSetup
   * @param {import("../notes").Notes} notes
   */
  constructor(process, isSetup, notes) {
    this.#process = process;
    this.#notes = notes;
    this.#connections = new RecordedConnections(process);
    this.#entries = (!isSetup && notes.all("hooks")[0]) || [];
    this.#phase = isSetup ? "recording" : this.#entries.length > 0 ? "replaying" : "live";
  }

  /** @type {(start: import("../../protocol").Start, notes: import("../notes").Notes) => Event[]} */
  static eventsFor(start, notes) {
    const [entries] = notes.all("hooks");
    if (!entries || start.role === "setup") return [start];
    const { monotonic_us, wall_us, ...identity } = start;
    const past = entries.map(({ event }) => ({ ...event, client: start.client, ...(event.event === "start" && identity) }));
    return /** @type {Event[]} */ ([...past, { event: "resume", client: start.client, monotonic_us, wall_us }]);
  }

  /** @param {number} ms */
  #sleep(ms) {
    return new Promise((resolve) => this.#process.timers.add(resolve, ms, [], false));
  }

  /** @param {() => boolean} isNeeded */
  async #awaitReplies(isNeeded) {
    const process = this.#process;
    await this.#sleep(1);
    for (let round = 0, seen = -1; round < maxRounds && isNeeded() && process.awaitsReply && seen !== process.exchanges; round++) {
      seen = process.exchanges;
      await this.#sleep(patienceMs);
    }
  }

  /** @param {(() => unknown)[]} hooks */
  async #call(hooks) {
    let draws = 0;
    this.#process.commonDraw = (size) => (isIdentity(size) ? undefined : `hook ${draws++}`);
    for (const hook of hooks) await hook();
    this.#process.commonDraw = undefined;
  }

  /** Ends the recording. The setup's own connections are open already. */
  end() {
    if (this.#phase === "replaying") return;
    this.#phase = "live";
    this.#connections = new RecordedConnections(this.#process);
  }

  /** @param {(() => unknown)[]} hooks */
  async run(hooks) {
    if (this.#phase === "live") return this.#call(hooks);
    const process = this.#process;
    await this.#awaitReplies(() => true);
    const { requests, exchanges, socketsOpened } = process;
    await this.#call(hooks);
    await this.#awaitReplies(() => process.exchanges > exchanges || process.socketsOpened > socketsOpened);
    if (this.#phase === "replaying") return new Promise((resolve) => (this.#onResumed = resolve));
    if (process.requests === requests) return this.end();
    if (this.#connections.isInTransaction) {
      fail("a hook leaves a transaction open, which other processes cannot see: commit it. Each run starts from the same data without a rollback");
    }
    this.#phase = "ending";
    return this.#sleep(1);
  }

  /** The process starts now, and its timers have not run meanwhile. */
  resume() {
    const { timers, name } = this.#process;
    if (!this.#onResumed) fail(`the hooks take longer in ${name} than in the setup, whose replies they get. ${advice}`);
    for (const timer of timers.pending) timer.dueUs += timers.nowUs - this.#lastUs;
    this.#phase = "live";
    this.#onResumed(this.#connections.resume());
  }

  /** @type {(event: Event, answer: Answer) => Answer} */
  onAnswer(event, answer) {
    if (!answer.actions) return answer;
    if (this.#phase === "live") return { ...answer, actions: this.#connections.translate(answer.actions) };
    const requests = this.#connections.follow(event, answer.actions);
    this.#lastUs = this.#process.timers.nowUs;
    if (this.#phase === "replaying") this.#compare(requests, this.#entries[this.#replayed++].requests);
    else this.#entries.push({ event, requests: requests.map(({ text }) => text) });
    if (this.#phase === "ending") {
      this.#notes.add("hooks", this.#entries);
      this.end();
    }
    return answer;
  }

  /** @type {(own: {text: string, at?: string}[], recorded: string[]) => void} */
  #compare(own, recorded) {
    for (let index = 0; index < Math.max(own.length, recorded.length); index++) {
      const { text, at } = own[index] ?? {};
      if (text === recorded[index]) continue;
      this.#process.hasCrashed = false; // Or the error would be dropped with its answer.
      fail(
        `${at ? `${at}: ` : ""}the hooks and imports send other requests in ${this.#process.name} than in the setup, whose replies they get. ` +
          `${advice}.${difference(show(text), show(recorded[index]))}`,
      );
    }
  }
}

module.exports = { HookRecording };
