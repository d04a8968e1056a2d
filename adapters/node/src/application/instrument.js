// Makes the variables of the test file readable: each scope passes getters to `$lockstepScope`. Lines keep their numbers.
"use strict";
const { edited, namesOf } = require("../rewrite");
const { insertions } = require("./frames");
const { childrenOf, declarationsIn, parse } = require("./syntax");

/** @typedef {import("acorn").AnyNode} Node */

/**
 * @param {string} code
 * @param {string} file
 */
function exposeVariables(code, file) {
  /** @type {import("../rewrite").Edit[]} */
  const edits = [];
  /** @type {(node: Node, parent?: Node) => void} */
  const visit = (node, parent) => {
    if (node.type === "Program" || node.type === "BlockStatement") {
      const parameters = parent && "body" in parent && parent.body === node ? declarationsIn(parent) : [];
      const getters = [...parameters, ...declarationsIn(node)].flatMap(namesOf).map((name) => `["${name}", () => ${name}]`);
      const directive = node.body.findLast((statement) => "directive" in statement);
      const start = directive?.end ?? (parent ? node.start + 1 : node.body[0]?.start);
      if (getters.length > 0) edits.push([start, start, `;$lockstepScope(${getters});`]);
    }
    for (const child of childrenOf(node)) visit(child, node);
  };
  visit(parse(code));
  edits.sort((a, b) => a[0] - b[0]);
  const places = edits.map(([start, , { length }]) => {
    const lines = code.slice(0, start).split("\n");
    return { line: lines.length, column: lines[lines.length - 1].length, length };
  });
  insertions.set(file, places);
  return edited(code, edits);
}

module.exports = { exposeVariables };
