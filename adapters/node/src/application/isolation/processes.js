// Another process or thread has sockets of its own, as in execSync("psql -c 'TRUNCATE orders'").
"use strict";
const { basename } = require("node:path");
const { runInThisContext } = require("node:vm");
const { currentBody } = require("../test-context");
const { isInIsolatedHook, refusal } = require("./hooks");
const { warn } = require("./warnings");
const { builtIn } = require("../runners/detect");

/** @type {typeof import("node:child_process")} */
const { ChildProcess } = builtIn("node:child_process");

function guardProcesses() {
  const realProcess = runInThisContext("process"); // Jest gives a test file a copy.
  // All of node:child_process ends in these two, also a function that a setup file has imported already.
  for (const owner of [ChildProcess.prototype, realProcess.binding("spawn_sync")]) {
    const { spawn } = owner;
    owner.spawn = function (/** @type {{file: string}} */ options, /** @type {unknown[]} */ ...rest) {
      const isCompiler = basename(String(options.file)) === "esbuild";
      if (!isCompiler) currentBody()?.refuse("a child process is not allowed in an application test. For its effect, use sim.recorder()");
      if (!isCompiler && isInIsolatedHook()) throw refusal("a child process");
      return spawn.call(this, options, ...rest);
    };
  }
  if (realProcess.getMaxListeners() > 0) realProcess.setMaxListeners(realProcess.getMaxListeners() + 1); // one for each file in Jest
  realProcess.on("worker", () => {
    if (isInIsolatedHook()) warn("a hook has started a thread, which Lockstep cannot keep from real servers");
  });
}

module.exports = { guardProcesses };
