// Messages that the test runner and the simulated processes have in common.
"use strict";

const databases = "only Redis on port 6379 and PostgreSQL on port 5432, without TLS, are simulated";
const otherServices = `${databases}. For HTTP, use sim.http(); for any other service, use sim.recorder()`;

/** @type {(host: string, port: number) => string} */
const unknownHost = (host, port) =>
  `a real socket to ${host}:${port} is not allowed: ${databases}. For HTTP, use sim.http("${host}"); for any other service, use sim.recorder()`;

/** @param {string} what */
const outsideProcess = (what) =>
  `${what} is used in the test's body, which every process repeats: move it into sim.setup(), sim.processes() or sim.atEnd()`;

const simulatedHooks = "Only the test file's hooks before a test also run in the simulation, and those of node:test only with explore({ hooks: true })";

module.exports = { otherServices, outsideProcess, simulatedHooks, unknownHost };
