// Finds the user's line behind code whose stack has none, as when an ORM runs a lazy query or a batch.
// Each promise, tick and timer then remembers where it was created, and during which other one.
"use strict";
const { createHook, executionAsyncResource } = require("node:async_hooks");
const { running } = require("../running");
const { ownFrames, sitesOf } = require("./frames");

/** @typedef {import("./frames").Frame} Frame */
/** @typedef {{process: object, parent?: Cause, frames?: Frame[]}} Cause it has a stack too, which is read only if needed */

const key = Symbol("cause");
const framesPerCause = 32;
/** @type {WeakSet<object>} */
const tracedProcesses = new WeakSet();
/** @type {Frame[] | undefined} */
let given;

function currentCause() {
  /** @type {Cause | undefined} */
  const cause = Reflect.get(executionAsyncResource(), key);
  return cause?.process === running.process ? cause : undefined;
}

/** @type {(id: number, type: string, trigger: number, resource: any) => void} */
function init(id, type, trigger, resource) {
  if (!tracedProcesses.has(running.process)) return;
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = framesPerCause;
  Error.captureStackTrace((resource[key] = { process: running.process, parent: currentCause() }), init);
  Error.stackTraceLimit = stackTraceLimit;
}

const hook = createHook({ init });

/** This slows every promise down, so a process turns it on only for SQL or HTTP. */
function traceCauses() {
  tracedProcesses.add(running.process);
  hook.enable();
}

/** The user's frames on whose behalf the running code acts. */
function issuer() {
  let frames = given ?? ownFrames();
  const visited = [];
  for (let cause = currentCause(); cause && frames.length === 0; cause = cause.parent) {
    const sites = cause.frames ? [] : sitesOf(cause);
    frames = cause.frames ?? ownFrames(sites);
    visited.push(cause);
    if (sites.length === framesPerCause) break; // The user's line may be cut off, and the parent would give an earlier one.
  }
  for (const cause of visited) Object.assign(cause, { frames, parent: undefined });
  return frames;
}

/**
 * Runs what a library has queued on behalf of those frames.
 * @type {<T>(frames: Frame[], action: () => T) => T}
 */
function issuing(frames, action) {
  const outer = given;
  given = frames;
  try {
    return action();
  } finally {
    given = outer;
  }
}

module.exports = { issuer, issuing, traceCauses };
