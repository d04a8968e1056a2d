// No function captures what a test's body uses after explore(), so this passes one to `$lockstepLater`.
// Other code keeps its place, since a failed assert.ok() quotes the file by line and column.
"use strict";
const { edited } = require("../rewrite");
const { insertions } = require("./frames");
const { childrenOf, freeUses, parse } = require("./syntax");

/** @typedef {import("acorn").AnyNode} Node */

/**
 * @param {string} code
 * @param {string} file
 */
function exposeLateUses(code, file) {
  /** @type {import("../rewrite").Edit[]} */
  const edits = [];
  /** @param {Node} node */
  const visit = (node) => {
    if (node.type === "BlockStatement") {
      const last = node.body.findLastIndex((statement) => freeUses(statement).some((path) => path.at(-1) === "explore"));
      const paths = last < 0 ? [] : freeUses({ ...node, body: node.body.slice(last + 1) });
      const uses = paths.filter(([name]) => name !== "require" && name !== "import").map((path) => path.join("."));
      if (uses.length > 0) edits.push([node.body[last].start, node.body[last].start, `;$lockstepLater(() => [${uses}]);`]);
    }
    childrenOf(node).forEach(visit);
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

module.exports = { exposeLateUses };
