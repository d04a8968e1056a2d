// In the test runner, a real server is reached only on behalf of an ordinary test. A hook that runs for none is isolated.
//
// A client may queue a request, and send it from any async context. So requests are withheld both in the hook's context and for as
// long as it runs, and each runner keeps ordinary tests from running at that time.
"use strict";
const { setImmediate, setTimeout } = require("node:timers");
const { simulatedHooks } = require("../advice");
const { HookContext, currentHook } = require("../test-context");
const { warnOfAddons } = require("./addons");
const { rest, wake } = require("./background");
const { noteFailedBody, noteInterruption, wholeFile } = require("./restoration");
const { warn } = require("./warnings");

/** @typedef {"ordinary" | "application" | "both"} Audience the tests that a hook runs for */

/** How long a hook may wait for what only a real server would do. */
const patienceMs = 3000;
const [quietStepMs, quietSteps] = [10, 100];
/** A client takes a few turns of the event loop from a reply to its next request. */
const [silentTurns, maxTurns] = [4, 1000];

/** @type {Set<{isBusy: () => boolean}>} */
const openConnections = new Set();
let runningHooks = 0;
let withheld = 0;
let answered = 0;
let hasExcused = false;

/** @type {(application: boolean, ordinary: boolean) => Audience} */
const audienceOf = (application, ordinary) => (!application ? "ordinary" : ordinary ? "both" : "application");

const isInIsolatedHook = () => Boolean(currentHook()?.isIsolated);
const isIsolated = () => isInIsolatedHook() || runningHooks > 0;

/**
 * To be called for each request that is answered in a server's place.
 * @param {boolean} isAboutData and not about the connection
 */
function noteAnswer(isAboutData) {
  answered++;
  wholeFile.hasInventedReply ||= isAboutData;
}

/** Any later code may use it, through a variable. A refusal counts, since a hook may catch it. */
const hasInventedReply = () => wholeFile.hasInventedReply;

/** @param {string} what a hook has asked for in vain */
function withhold(what) {
  withheld++;
  warn(`the hooks of an application test reach no server, so ${what} had no effect in the test runner. ${simulatedHooks}`);
}

/** @param {string} what */
function refusal(what) {
  withhold(what);
  wholeFile.hasInventedReply = true;
  noteInterruption();
  return new Error(`${what} is not allowed in a hook of an application test`);
}

/** @param {string} outcome */
function excuse(outcome) {
  hasExcused = true;
  warn(`the application test goes on, although without its server in the test runner a hook ${outcome}`);
}

/** Lets the handshakes and requests of earlier code end. */
async function awaitQuiet() {
  for (let step = 0; step < quietSteps && [...openConnections].some((connection) => connection.isBusy()); step++) {
    await new Promise((resolve) => setTimeout(resolve, quietStepMs));
  }
}

/** Lets the requests end that a hook or a body has not awaited. */
async function drain() {
  for (let turn = 0, silent = 0; silent < silentTurns && turn < maxTurns; turn++) {
    const before = withheld + answered;
    await new Promise((resolve) => setImmediate(resolve));
    silent = withheld + answered === before ? silent + 1 : 0;
  }
}

/**
 * A hook may depend on a real reply. That is no fault of the application test, whose processes have simulated servers.
 * @param {() => unknown} hook
 * @returns {Promise<unknown>}
 */
async function runIsolated(hook, context = new HookContext(true)) {
  await awaitQuiet();
  rest();
  const before = withheld;
  /** @type {NodeJS.Timeout | undefined} */
  let timer;
  const abandoned = new Promise((resolve) => {
    timer = setTimeout(() => {
      if (withheld === before && !hasExcused) return void timer?.refresh().unref();
      context.isAbandoned = true;
      noteInterruption();
      resolve(excuse(`has not ended within ${patienceMs / 1000} s`));
    }, patienceMs);
  });
  runningHooks++;
  try {
    return await Promise.race([context.runInAsyncScope(hook), abandoned]);
  } catch (error) {
    noteInterruption();
    const isSkip = Object(error).code === "VITEST_PENDING";
    if (withheld === 0 || isSkip) throw error;
    return excuse(`has failed: ${String(error).split("\n")[0]}`);
  } finally {
    timer?.close();
    await drain();
    runningHooks--;
    warnOfAddons();
  }
}

/** @param {() => Promise<void>} test */
async function runApplicationTest(test) {
  await awaitQuiet();
  rest();
  try {
    await test();
  } catch (error) {
    noteFailedBody();
    throw error;
  } finally {
    await drain();
  }
}

/** @type {(audience: Audience, hook: () => unknown) => unknown} */
function runHook(audience, hook) {
  if (audience === "ordinary") return hook();
  if (audience === "application") return runIsolated(hook);
  wake();
  return new HookContext(false).runInAsyncScope(hook);
}

module.exports = {
  audienceOf,
  hasInventedReply,
  isInIsolatedHook,
  isIsolated,
  noteAnswer,
  openConnections,
  patienceMs,
  refusal,
  runApplicationTest,
  runHook,
  runIsolated,
  withhold,
};
