"use strict";
const { test } = require("lockstep-adapter/test");
const { body, isRunner } = require("./support");

test("the runner is killed during the search", (sim) => {
  const search = body(sim);
  if (isRunner) process.kill(process.pid, "SIGKILL");
  return search;
});
