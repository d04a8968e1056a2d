#!/usr/bin/env node
// `npx lockstep`: runs the program, and ends as it does.
"use strict";
const { spawn } = require("node:child_process");
const { constants } = require("node:os");
const { findProgram } = require("../src/program");

/** @param {unknown} error */
function stop(error) {
  console.error(`lockstep: ${error instanceof Error ? error.message : error}`);
  process.exit(2);
}

try {
  const child = spawn(findProgram(), process.argv.slice(2), { stdio: "inherit" });
  // Ctrl-C reaches the program too, and a second SIGINT would cut its orderly end short.
  process.on("SIGINT", () => child.killed || child.kill("SIGTERM"));
  process.on("SIGTERM", () => child.kill("SIGTERM"));
  process.on("SIGHUP", () => child.kill("SIGHUP"));
  child.on("error", stop);
  child.on("exit", (status, signal) => process.exit(signal ? 128 + constants.signals[signal] : status));
} catch (error) {
  stop(error);
}
