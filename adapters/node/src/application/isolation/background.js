// The background is what the imports have started in the test runner. It wakes for an ordinary test, and rests for an application test.
"use strict";
const { AsyncResource } = require("node:async_hooks");
const { setImmediate } = require("node:timers");
const { callSites, ownFrames } = require("../frames");
const { currentBody, currentHook } = require("../test-context");

/** @typedef {{isOrdinary: () => boolean, hasEnded?: () => boolean}} Judge isOrdinary also holds in a hook, and for another file */

/** @type {Judge} */
let judge = { isOrdinary: () => false };
/** @type {Set<string>} */
const testFiles = new Set();
/** @type {(() => void)[]} */
const waiting = [];
/** @type {Map<any, () => void>} timers and sockets, each with what updates its hold on the process */
const handles = new Map();
let isWoken = false;
let served = 0;

/** @param {Judge} given */
const setJudge = (given) => void (judge = given);
const isOrdinary = () => judge.isOrdinary();
const isBackground = () => !currentBody() && !currentHook() && !isOrdinary();
const isAwake = () => isWoken && !judge.hasEnded?.();
/** In Jest: whether a setup file has left the running code behind, as ioredis does when it connects in a later turn. */
const isLeftBySetup = () => !isWoken && judge.hasEnded?.() === false && !currentHook();
const isLoading = () => testFiles.size === 0;

/** Whether the test file calls or awaits the running code, other than by importing it. */
function isCalledByTest() {
  const sites = callSites();
  const loader = sites.findIndex((site) => site.getFileName()?.startsWith("node:internal/modules/"));
  return ownFrames(loader < 0 ? sites : sites.slice(0, loader)).some(({ file }) => testFiles.has(file));
}

function wake() {
  isWoken = true;
  for (const action of waiting.splice(0)) action();
}

const rest = () => void (isWoken = false);

/** @param {() => void} action */
function whenAwake(action) {
  if (isAwake()) action();
  else waiting.push(AsyncResource.bind(action));
}

/** @param {() => void} action runs in a later turn of the event loop */
function soonWhenAwake(action) {
  whenAwake(() => setImmediate(() => (isAwake() ? action() : soonWhenAwake(action))));
}

function updateHandles() {
  for (const [handle, update] of handles) {
    update();
    if (handle.destroyed || handle._destroyed) handles.delete(handle);
  }
}

/**
 * Lets a timer or socket keep the process alive only within serve(), or for as long as `isNeeded`.
 * @type {<T extends {ref(): unknown, unref(): unknown}>(handle: T, isNeeded?: () => boolean) => T}
 */
function loosen(handle, isNeeded) {
  const { ref, unref } = handle;
  let isWanted = true;
  const update = (wanted = isWanted) => {
    isWanted = wanted;
    (isWanted && (served > 0 || isNeeded?.()) ? ref : unref).call(handle);
    return handle;
  };
  handles.set(handle, update);
  return Object.assign(update(), { ref: () => update(true), unref: () => update(false) });
}

/**
 * Runs an ordinary test or its hook in node:test, which cancels it once nothing keeps the process alive.
 * @param {() => unknown} action
 */
async function serve(action) {
  served++;
  updateHandles();
  wake();
  try {
    return await action();
  } finally {
    served--;
    updateHandles();
  }
}

/** @param {string} file that declares a test, and so has ended its imports */
function importsEnded(file) {
  testFiles.add(file);
  updateHandles();
}

module.exports = { importsEnded, isAwake, isBackground, isCalledByTest, isLeftBySetup, isLoading, isOrdinary, loosen, rest, serve, setJudge, soonWhenAwake, wake, whenAwake };
