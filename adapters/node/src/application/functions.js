// What the code of a function tells about it. Each is analysed once for all processes.
"use strict";
const { ownSources } = require("../sources");
const { assignedIn, freeUses, parse, parseFunction, waits } = require("./syntax");

/**
 * @typedef {object} Facts
 * @property {import("../sources").Source} [source] if it is the user's own
 * @property {import("./syntax").Path[]} uses
 * @property {string[]} assigns
 * @property {string[]} variables the names that its file assigns; all others are constant
 * @property {boolean} waits
 */

/** @type {Map<string, Facts>} */
const known = new Map();
/** @type {Record<string, string[]>} */
const assignedByFile = {};

/** @param {Function} target */
const codeOf = (target) => Function.prototype.toString.call(target);

/** @type {(code: string) => Facts} */
function analyse(code) {
  const written = code.replaceAll("$import", "import").replaceAll("$module.meta", "import.meta");
  const sources = ownSources().filter((source) => source.code.includes(written));
  const node = parseFunction(code.endsWith("{ [native code] }") ? "() => {}" : written);
  const variables = sources.flatMap(({ file, code }) => (assignedByFile[file] ??= assignedIn(parse(code))));
  return { source: sources[0], uses: freeUses(node), assigns: assignedIn(node), variables, waits: waits(node) };
}

/** @param {Function} target */
function factsOf(target) {
  const code = codeOf(target);
  if (!known.has(code)) known.set(code, analyse(code));
  return /** @type {Facts} */ (known.get(code));
}

module.exports = { codeOf, factsOf };
