// A step's line. A wrapper such as `(text, values) => pool.query(text, values)` would give all steps the same one, so its caller is named.
"use strict";
const { namesOf } = require("../rewrite");
const { Source } = require("../sources");
const { lineOf } = require("./frames");
const { childrenOf, freeUses, parse, pathOf } = require("./syntax");

/** @typedef {import("acorn").AnyNode} Node */

/** The functions whose first argument says what is to be done. */
const senders = /^(query|execute|raw|unsafe|\$(query|execute)RawUnsafe|call|sendCommand|eval|evalsha|fetch|request)$/;
/** @type {Map<string, Set<number>>} by file */
const known = new Map();

/** @type {(call: import("acorn").CallExpression, parameters: string[]) => boolean} */
function forwards({ callee, arguments: [first] }, parameters) {
  /** @type {(node: Node) => boolean} with nothing of its own, such as a literal part */
  const isGiven = (node) => !hasText(node) && freeUses(node).some(([name]) => parameters.includes(name));
  if (callee.type === "MemberExpression" && callee.computed) return isGiven(callee.property);
  const name = pathOf(callee.type === "MemberExpression" ? callee.property : callee)?.[0] ?? "";
  return senders.test(name) && Boolean(first) && isGiven(first);
}

/** @type {(node: Node) => boolean} */
const hasText = (node) => node.type === "Literal" || (node.type === "TemplateElement" && /\w/.test(node.value.raw)) || childrenOf(node).some(hasText);

/** @param {string} code */
function forwardingLines(code) {
  /** @type {Set<number>} */
  const lines = new Set();
  /** @type {(node: Node, parameters: string[]) => void} */
  function visit(node, parameters) {
    if (node.type === "CallExpression" && forwards(node, parameters)) lines.add(code.slice(0, node.callee.end).split("\n").length);
    for (const child of childrenOf(node)) visit(child, "params" in node ? [...parameters, ...node.params.flatMap(namesOf)] : parameters);
  }
  try {
    visit(parse(code), []);
  } catch {
    // Node.js knows syntax that the parser does not.
  }
  return lines;
}

/** @param {import("./frames").Frame} frame */
function isWrapper({ file, line, compiledLine = line }) {
  if (!known.has(file)) known.set(file, forwardingLines(Source.of(file).code));
  return known.get(file)?.has(compiledLine);
}

/** @param {import("./frames").Frame[]} frames */
const lineOfStep = (frames) => lineOf(frames.slice(frames.findIndex((frame, index) => index === frames.length - 1 || !isWrapper(frame))));

module.exports = { lineOfStep };
