// Declares application tests in the process of a test runner. Simulated processes get declarations.js instead.
"use strict";
const { redisUrl } = require("./addresses");
const { shorten } = require("./frames");
const { importsEnded } = require("./isolation/background");
const { runApplicationTest } = require("./isolation/hooks");
const { showWarnings } = require("./isolation/warnings");
const { readReplay } = require("./replay");
const { refuseOtherRunners, runnerName } = require("./runners/detect");
const { currentBody } = require("./test-context");
const { TestRun } = require("./test-run");

/** @typedef {{id: string, file: string, names: string[], occurrence: number}} Declared */
/** @typedef {{signal?: AbortSignal, show: (lines: string[]) => void}} Context of a running test */
/** @typedef {(context: Context) => Promise<void>} Run */
/**
 * What differs between node:test, Vitest and Jest.
 * @typedef {object} Runner
 * @property {(check: typeof whyNotReplayed) => void} start is called before the application's imports
 * @property {() => boolean} isInTest
 * @property {number} [patienceSeconds] how long a body may wait for anything but a search
 * @property {{at: string, message: string}[]} [warnings] for the first search of the file
 * @property {() => string} file that is declaring a test
 * @property {() => string[]} suites around that test, as far as they identify it
 * @property {(test: Declared, options: import("node:test").TestOptions, run: Run) => unknown} declare
 * @property {(file: string) => string[]} command that runs a file
 * @property {<T>(search: (runner: import("./launch").Selection["runner"]) => Promise<T>) => Promise<T>} serving
 *   offers the runner's compiler during a search
 */

refuseOtherRunners();
/** @type {Runner} */
const runner = require(`./runners/${{ "node:test": "node-test", Vitest: "vitest", Jest: "jest" }[runnerName]}`);
const replay = readReplay();
/** @type {Declared[]} */
const declared = [];

/** @param {import("node:test").TestOptions} defaults */
function declarer(defaults) {
  return (/** @type {string} */ name, /** @type {any[]} */ ...rest) => {
    const timeout = typeof rest.at(-1) === "number" && { timeout: rest.pop() };
    const body = rest.pop();
    if (!name || typeof name !== "string" || typeof body !== "function") throw new TypeError("test() takes a name and a function of sim");
    if (runner.isInTest() || currentBody()) throw new Error("an application test cannot be inside another test: use describe()");
    const file = runner.file();
    const names = [...runner.suites(), name];
    const occurrence = declared.filter((other) => other.file === file && other.names.join("\n") === names.join("\n")).length + 1;
    const test = { id: [shorten(file), ...names].join(" > ") + (occurrence > 1 ? ` #${occurrence}` : ""), file, names, occurrence };
    declared.push(test);
    importsEnded(file);
    showWarnings(file);
    const options = { ...rest[0], ...timeout, ...defaults, ...(replay && replay.test !== test.id && { skip: "not the replayed test" }) };
    return runner.declare(test, options, (context) => runApplicationTest(() => new TestRun(test, context, runner, replay).run(body)));
  };
}

/**
 * To be called after all tests.
 * @param {(file: string) => boolean} [mayRunElsewhere]
 * @returns {string | undefined}
 */
function whyNotReplayed(mayRunElsewhere) {
  if (!replay || replay.hasRun) return undefined;
  const isItsFile = declared.some(({ file }) => shorten(file) === replay.testFile);
  if (!isItsFile && mayRunElsewhere?.(replay.testFile)) return undefined;
  let reason = isItsFile ? `there is no test "${replay.test}"` : `${replay.file} belongs to ${replay.testFile}: run that file`;
  if (declared.some(({ id }) => id === replay.test)) reason = `"${replay.test}" was skipped, or ended before the saved search`;
  return `LOCKSTEP_REPLAY: nothing was replayed: ${reason}`;
}

function each() {
  throw new Error("an application test has no test.each(): use a loop, or describe.each()");
}

process.env.REDIS_URL ||= redisUrl; // The imports may require a value.
runner.start(whyNotReplayed);

const test = Object.assign(declarer({}), { only: declarer({ only: true }), skip: declarer({ skip: true }), todo: declarer({ todo: true }), each });

module.exports = { test };
