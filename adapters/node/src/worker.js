// Serves `lockstep confirm` as one real client: adapters/worker-protocol.md.
"use strict";
const { createInterface } = require("node:readline");
const { Calls } = require("./calls");
const { exit, say } = require("./channel");
const { onUncaught } = require("./crashes");
const { installLookup } = require("./dns");
const { describe, fail } = require("./errors");
const { Process, running } = require("./process");
const { installRedirection, nodes } = require("./real-sockets");

/** Taken before the lock is given an empty one. */
const input = process.stdin;
/** As in a simulation. */
const foreverMs = 100 * 365 * 24 * 3600 * 1000;

/** @param {Partial<import("./protocol").Result>} result */
function wordsOf({ valid_until_us: until, fencing_token: token }) {
  const words = [];
  if (until === "forever") words.push("valid=forever");
  else if (until !== undefined) words.push(`valid=${Math.max(0, Math.floor(until / 1000 - Date.now()))} clock=wall`);
  if (token !== undefined) words.push(`token=${token}`);
  return words.join(" ");
}

class RealProcess extends Process {
  /**
   * @param {import("./protocol").Report} report
   * @param {unknown} [error]
   */
  report(report, error) {
    if (report.do !== "return") say(`${report.do} ${report.lease} ${report.do === "renewed" ? wordsOf(report) : ""}`);
    else say(`${report.call} ${report.outcome} ${report.outcome === "unknown" ? describe(error) : wordsOf(report)}`);
  }

  /** @param {string} reason */
  crash(reason) {
    console.error(reason);
    exit(1);
  }
}

function install() {
  installLookup();
  installRedirection();
  process.on("uncaughtException", onUncaught);
}

/** @param {import("./api").Setup<unknown>} setup */
async function run(setup) {
  const { LOCKSTEP_CLIENT: name = "", LOCKSTEP_TTL_MS: ttl } = process.env;
  const ttlMs = ttl === "forever" ? foreverMs : Math.floor(Number(ttl));
  running.process = new RealProcess({ name, seed: 0, nodes });
  // As in a simulation, the rest of the lock file runs first.
  await new Promise((resolve) => setImmediate(resolve));
  const calls = new Calls(running.process, () => setup({ name, ttlMs, nodes: structuredClone(nodes) }));
  calls.started().then(() => say("ready"));
  for await (const line of createInterface({ input })) {
    const [event, number, lease, ...lock] = line.split(" ");
    const call = Number(number);
    if (event === "acquire") calls.run({ event, call, lock: lock.join(" ") });
    else if (event === "release" || event === "extend") calls.run({ event, call, lease: Number(lease) });
    else if (event === "close") say(`${call} yes`);
    else fail(`unknown call "${line}": the adapter is older than Lockstep`);
  }
  exit(0);
}

module.exports = { install, run };
