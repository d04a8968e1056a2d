// What Vitest and Jest have in common: they load and compile the test file themselves, and collect all tests before they run one.
"use strict";
const { existsSync, readFileSync } = require("node:fs");
const { ownFrames } = require("../frames");
const { idleApplication } = require("../idle");
const { isLoading } = require("../isolation/background");
const { unrepeatedFiles } = require("../isolation/restoration");
const { plainError } = require("../results");
const { currentBody, stemsFromImports, trackContexts } = require("../test-context");
const { CompilerServer } = require("./compiler-server");
const { runnerName } = require("./detect");
const { warningsAbout } = require("./setup-files");

/**
 * @typedef {object} Framework
 * @property {any} api with test, beforeAll and afterAll
 * @property {string} file
 * @property {string[]} setupFiles
 * @property {boolean} globals whether it offers that API without an import
 * @property {(test: Function, name: string, timeout: number, run: (signal?: AbortSignal) => Promise<void>) => void} declare
 * @property {(file: string) => string[]} command
 * @property {import("./compiler-server").Compiler} compiler
 * @property {() => boolean} [hasEnded] whether its process has gone on to another file
 */

/** A search has its own budget. */
const longestTimeout = 2 ** 31 - 1;
const replayTest = "LOCKSTEP_REPLAY is read";

/**
 * Those flags of the runner's command line that a replay needs too. In a worker, that line is the parent's.
 * @param {RegExp} program
 * @param {string[]} names of flags with a value
 */
function flagsOf(program, names) {
  const files = [process.pid, process.ppid].map((id) => `/proc/${id}/cmdline`).filter((file) => existsSync(file));
  const lines = [process.argv, ...files.map((file) => readFileSync(file, "utf8").split("\0")), process.env.npm_lifecycle_script?.split(/\s+/) ?? []];
  const line = lines.find((words) => words.some((word) => program.test(word))) ?? [];
  return line.slice(line.findIndex((word) => program.test(word))).flatMap((word, index, words) => {
    if (names.includes(word)) return words.slice(index, index + 2);
    return names.includes(word.split("=")[0]) ? [word] : [];
  });
}

/** @type {(framework: Framework) => import("../runner").Runner} */
function runnerOf({ api, file, setupFiles, globals, declare, command, compiler, hasEnded }) {
  const server = new CompilerServer(compiler);
  const ended = new AbortController();
  for (const setupFile of setupFiles) unrepeatedFiles.add(setupFile);
  let isCollecting = true;
  // The hooks of a setup file run before ours, and are not the test file's.
  const isImporting = () => isCollecting && !hasEnded?.() && ownFrames().some((frame) => isLoading() || frame.file === file);
  const show = (/** @type {string[]} */ lines) => lines.length > 0 && process.stdout.write(`${lines.join("\n")}\n`);
  return {
    start(whyNotReplayed) {
      const hook = trackContexts(() => {
        if (hasEnded?.()) hook.disable();
        return isImporting();
      });
      idleApplication({ isOrdinary: () => !currentBody() && !stemsFromImports() && !isImporting(), hasEnded });
      // No hook runs in a file whose tests are all skipped.
      if (process.env.LOCKSTEP_REPLAY) api.test(replayTest, () => {});
      api.beforeAll(() => void (isCollecting = false));
      api.afterAll(() => {
        ended.abort();
        const reason = whyNotReplayed();
        if (reason) throw plainError(reason);
      });
    },
    isInTest: () => !isCollecting,
    patienceSeconds: 20,
    warnings: setupFiles.flatMap(warningsAbout),
    file: () => file,
    suites: () => [],
    declare({ names: [name] }, { only, skip, todo, timeout, ...others }, run) {
      for (const option of Object.keys(others)) {
        throw plainError(`in ${runnerName}, an application test has no option "${option}", only skip, only, todo and timeout`);
      }
      const test = skip || todo ? api.test.skip : only ? api.test.only : api.test;
      declare(test, name, Math.min(timeout || Infinity, longestTimeout), (signal = ended.signal) => run({ signal, show }));
    },
    command,
    serving: (search) => server.during((address) => search({ name: runnerName, compiler: address, globals })),
  };
}

module.exports = { flagsOf, longestTimeout, replayTest, runnerOf };
