// Application tests under `node --test`.
"use strict";
const { AsyncResource } = require("node:async_hooks");
const nodeTest = require("node:test");
const { compileFunction } = require("node:vm");
const { ownFrames, shorten } = require("../frames");
const { idleApplication } = require("../idle");
const { nodeFlags } = require("../launch");
const { mayRunElsewhere } = require("../replay");
const { currentSuites, isInOrdinaryTest, mayFail, trackContexts } = require("../test-context");
const { guardHooks, noteApplicationTest } = require("./node-test-hooks");

/** Node.js passes a test file the defaults of many other flags, which would clutter a suggested command. */
const loaderFlags = /^(-r|-C|--(require|import|conditions|env-file|preserve-symlinks|(experimental-)?(loader|sqlite|\w+-types|(detect|require)-module)))/;

/** @type {Map<object, string>} what keeps each test from passing, whatever becomes of its result in node:test */
const unpassed = new Map();
const declareAtRoot = AsyncResource.bind((/** @type {string} */ name, /** @type {() => Promise<void>} */ body) =>
  noteApplicationTest(() => nodeTest.test(name, body)),
);

/**
 * node:test reports its caller as the place of a test.
 * @param {import("../frames").Frame | undefined} frame
 * @param {Function} callee
 * @param {unknown[]} args
 */
function callFrom(frame, callee, ...args) {
  const place = frame && { filename: frame.file, lineOffset: frame.line - 2 };
  return compileFunction("return (\ncallee(...args))", ["callee", "args"], place)(callee, args);
}

/** After process.exit(0), node:test would report a success. */
function failIfUnpassed() {
  if (unpassed.size === 0 || Number(process.exitCode ?? 0) !== 0) return;
  for (const reason of unpassed.values()) console.error(`Lockstep: ${reason}`);
  process.exitCode = 1;
}

/** @type {(test: import("../runner").Declared, run: import("../runner").Run, context: import("node:test").TestContext) => Promise<void>} */
async function runUnexcused(test, run, context) {
  const isExcused = mayFail();
  if (!isExcused) unpassed.set(context, `"${test.id}" has not passed`);
  try {
    await run({ signal: context.signal, show: (lines) => lines.forEach((line) => context.diagnostic(line)) });
    unpassed.delete(context);
  } catch (error) {
    if (isExcused && Object(error).result?.outcome === "error") {
      const reason = `${test.names.join(" > ")}: no verdict is not an expected failure`;
      unpassed.set(context, reason);
      declareAtRoot(reason, () => Promise.reject(error));
    }
    throw error;
  }
}

/** @type {import("../runner").Runner} */
module.exports = {
  start(whyNotReplayed) {
    process.on("exit", () => {
      const reason = whyNotReplayed(mayRunElsewhere);
      if (!reason) return;
      console.error(reason);
      process.exitCode = 1;
    });
    process.on("exit", failIfUnpassed);
    trackContexts();
    guardHooks();
    idleApplication({ isOrdinary: isInOrdinaryTest });
  },
  isInTest: isInOrdinaryTest,
  // Without isolation, the process of `node --test` loads all test files itself.
  file: () => (process.execArgv.includes("--test") ? ownFrames().slice(-1)[0].file : require.resolve(process.argv[1])),
  suites: currentSuites,
  declare: (test, options, run) =>
    noteApplicationTest(() =>
      callFrom(ownFrames()[0], nodeTest.test, test.names.at(-1), options, (/** @type {any} */ context) => runUnexcused(test, run, context)),
    ),
  command: (file) => ["node", ...nodeFlags(loaderFlags), "--test", shorten(file)],
  serving: (search) => search(undefined),
};
