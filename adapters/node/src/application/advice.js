// Messages that the test runner and the simulated processes have in common.
"use strict";

const redisOnly = "only Redis on port 6379, without TLS, is simulated. For any other service, use sim.recorder()";

/** @param {string} what */
const outsideProcess = (what) =>
  `${what} is used in the test's body, which every process repeats: move it into sim.setup(), sim.processes() or sim.atEnd()`;

module.exports = { outsideProcess, redisOnly };
