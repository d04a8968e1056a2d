// Stands in for node:test and lockstep-adapter/test in a simulated process, where only the selected test runs.
"use strict";
const nodeTest = require("node:test");
const { refuse } = require("../errors");
const { Source } = require("../sources");

/** @param {(...args: any[]) => void} declare */
function withVariants(declare) {
  const variant = async (/** @type {unknown[]} */ ...args) => declare(...args);
  return Object.assign(variant, { expectFailure: variant, only: variant, skip: variant, todo: variant });
}

/**
 * @param {import("./launch").Selection} selection
 * @param {() => import("./role").Role} currentRole
 */
function installDeclarations({ names, occurrence }, currentRole) {
  const test = withVariants((name, ...rest) => {
    const role = currentRole();
    if (role.depth === names.length - 1 && name === names[role.depth] && ++role.occurrences === occurrence) role.body = rest.at(-1);
  });
  /** @param {any[]} args */
  const enter = (...args) => {
    const { depth, suites } = currentRole();
    const declare = args.at(-1);
    if (typeof declare !== "function" || args.some((options) => options?.skip)) return;
    const name = (typeof args[0] === "string" && args[0]) || declare.name || "<anonymous>";
    if (depth < names.length - 1 && name === names[depth]) suites.push({ depth: depth + 1, declare });
  };
  const ignore = withVariants(() => {});
  const describe = Object.assign(withVariants(enter), { skip: ignore });
  for (const name of ["test", "it", "before", "after", "beforeEach", "afterEach"]) Object.assign(ignore, { [name]: ignore });
  const { mock, snapshot, assert } = nodeTest;
  Object.defineProperty(mock, "timers", { get: () => refuse("mock.timers is not allowed: time is simulated already") });
  Object.defineProperty(mock, "module", { value: () => refuse("mock.module is not simulated: pass the application its recorder") });
  Source.of("node:test").substitute(Object.assign(ignore, { describe, suite: describe, mock, snapshot, assert }));
  Source.of(require.resolve("./runner")).substitute({ test });
}

module.exports = { installDeclarations };
