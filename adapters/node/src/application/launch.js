// Runs `lockstep application` for one call of explore().
"use strict";
const { createHash } = require("node:crypto");
const { once } = require("node:events");
const path = require("node:path");
const { findProgram } = require("../program");
const { isPostgresUrl, postgresUrl, redisUrl } = require("./addresses");
const { releaseInspector } = require("./debugger");
const { plainError } = require("./results");
const { builtIn } = require("./runners/detect");

/** @type {typeof import("node:child_process")} */
const { spawn } = builtIn("node:child_process");

/** @typedef {import("../../test").Result} Result */
/**
 * What the child gets in LOCKSTEP_TEST.
 * @typedef {object} Selection
 * @property {string} file
 * @property {string[]} names of the enclosing suites and the test. In Vitest and Jest, only of the test
 * @property {number} occurrence among the tests with these names, from 1
 * @property {Result[]} earlier the results of the test's earlier searches
 * @property {string[]} shared
 * @property {boolean} hooks whether those before the test run
 * @property {string} notes the address of the search's Notes
 * @property {ReturnType<typeof import("./sim").outline>} outline
 * @property {object} explore the other fields of that action
 * @property {{name: string, compiler: import("./runners/compiler-server").Address, globals: boolean}} [runner] Vitest or Jest
 * @property {number} [inspectorPort]
 */

/** @param {string} word */
const quote = (word) => (/^[\w./=:@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** The flags of Node.js, such as `--import tsx`, without those of the test runner and the inspector. */
function nodeFlags(wanted = /^-/) {
  let isKept = true;
  return process.execArgv.filter((word) => {
    if (word.startsWith("-")) isKept = wanted.test(word) && !/^--(test|experimental-test|inspect|debug-port|watch)/.test(word);
    return isKept;
  });
}

/**
 * The fields of `explore` that say where a failure is saved, how to repeat it, and what the adapter can do.
 * @param {string} test unique in the project
 * @param {string} title
 * @param {string[]} runsFile the command that runs the test's file
 */
function identify(test, title, runsFile) {
  const words = (title.toLowerCase().match(/[\p{L}\d]+/gu) ?? ["test"]).join("-");
  const short = words.length > 32 ? words.slice(0, 33).replace(/-[^-]*$/, "") : words;
  const command = runsFile.map(quote).join(" ");
  return {
    test,
    file: `.lockstep/${short}-${createHash("sha256").update(test).digest("hex").slice(0, 6)}`,
    replay: `LOCKSTEP_REPLAY={} ${command}`,
    confirm: `LOCKSTEP_CONFIRM=1 LOCKSTEP_REPLAY={} ${command}`,
    camel_case: true,
    inspects: true,
  };
}

/**
 * @param {Selection} selection
 * @param {string | undefined} replay a saved failure
 * @param {AbortSignal} signal
 * @returns {Promise<Result>}
 */
async function launch(selection, replay, signal) {
  const { LOCKSTEP_CONFIRM: confirm, LOCKSTEP_JOBS: jobs, DATABASE_URL: database } = process.env;
  const child = [process.execPath, ...nodeFlags(), path.join(__dirname, "child.js")].map(quote).join(" ");
  const command = `export LOCKSTEP_SOCKETS; exec ${child}`; // Lockstep sets that variable, for native-sockets.js.
  const flags = [replay ? ["--replay", replay] : [], confirm && confirm !== "0" ? ["--confirm"] : [], jobs ? ["--jobs", jobs] : []];
  const env = {
    ...(replay && { LOCKSTEP_LOCK_OUTPUT: "1" }),
    // With a proxy, axios would ask for another host than that of sim.http().
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm_config_(https?_)?|https?_|all_)proxy$/i.test(name))),
    DATABASE_URL: database && !isPostgresUrl(database) ? database : postgresUrl,
    REDIS_URL: redisUrl,
    NODE_V8_COVERAGE: "", // Their code is rewritten, so its positions would garble the coverage of other tests.
    UV_THREADPOOL_SIZE: "1", // The work of native addons then ends in the order in which it began.
    LOCKSTEP_TEST: JSON.stringify({ ...selection, inspectorPort: replay ? releaseInspector() : undefined }),
  };
  const program = spawn(findProgram(), ["application", ...flags.flat(), command], { env, signal, stdio: ["ignore", "pipe", "inherit"] });
  let output = "";
  program.stdout.setEncoding("utf8").on("data", (text) => (output += text));
  const [status, killedBy] = await once(program, "close");
  if (!/^\{[^\n]*\}\n$/.test(output)) throw plainError(`lockstep ended with ${killedBy ?? `status ${status}`} and no result`);
  return JSON.parse(output);
}

module.exports = { identify, launch, nodeFlags };
