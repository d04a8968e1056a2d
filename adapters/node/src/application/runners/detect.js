// Which test runner has loaded the adapter. Variables of the environment would be inherited from one that started another.
"use strict";
/* global jest */

/** @type {any} Jest gives this to each module that it loads */
// @ts-expect-error It is declared only there.
const jestObject = typeof jest === "undefined" ? undefined : jest;

/** @type {"node:test" | "Vitest" | "Jest"} */
const runnerName = "__vitest_worker__" in globalThis ? "Vitest" : jestObject?.requireActual ? "Jest" : "node:test";

/** @type {(name: string) => any} a module of Node.js, even if the test file has given it to jest.mock() */
const builtIn = (name) => (runnerName === "Jest" ? jestObject.requireActual(name) : require(name));
const { existsSync, realpathSync } = builtIn("node:fs");

/** Under node:test the program is the test file. If it is a package's, that runner would not notice a failure. */
function refuseOtherRunners() {
  const program = runnerName === "node:test" && existsSync(process.argv[1] ?? "") ? realpathSync(process.argv[1]) : "";
  const other = ["bun", "deno"].find((name) => name in process.versions) ?? /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(program)?.[1];
  if (!other) return;
  throw new Error(
    `application tests cannot run in ${other}, only in node:test, Vitest or Jest. Keep them in files of their own, and run: node --test FILE`,
  );
}

module.exports = { builtIn, jestObject, refuseOtherRunners, runnerName };
