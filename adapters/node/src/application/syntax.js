// Which variables code declares, and which it uses without declaring them.
"use strict";
const { dependency } = require("../dependencies");
const { namesOf } = require("../rewrite");

/** @typedef {import("acorn").AnyNode} Node */
/** @typedef {string[]} Path a variable and its members, as in `a.b.c` */

/** @param {string} code */
function parse(code) {
  /** @type {typeof import("acorn")} */
  const acorn = dependency("acorn");
  const lenient = { allowImportExportEverywhere: true, allowReturnOutsideFunction: true, allowAwaitOutsideFunction: true };
  return acorn.parse(code, { ecmaVersion: "latest", checkPrivateFields: false, allowSuperOutsideMethod: true, ...lenient });
}

/** @type {(node: Node) => Node[]} */
const childrenOf = (node) => Object.values(node).flat().filter((child) => typeof child?.type === "string");

/**
 * The nodes that declare a variable in the scope that `node` opens.
 * @param {Node} node
 * @returns {Node[]}
 */
function declarationsIn(node) {
  if ("params" in node) return node.params;
  if (node.type === "CatchClause") return node.param ? [node.param] : [];
  return childrenOf(node).flatMap((child) => {
    if (child.type === "ImportDeclaration") return child.specifiers.map(({ local }) => local);
    if (child.type.startsWith("Export")) return declarationsIn(child);
    return child.type.endsWith("Declaration") ? [child] : [];
  });
}

/** @type {(node: Node) => string[] | undefined} */
function pathOf(node) {
  if (node.type === "Identifier") return [node.name];
  if (node.type !== "MemberExpression" || node.computed || node.property.type !== "Identifier") return undefined;
  const owner = pathOf(node.object);
  return owner && [...owner, node.property.name];
}

/**
 * @param {Node} node
 * @returns {Path[]}
 */
function freeUses(node) {
  const path = pathOf(node);
  if (path) return [path];
  let children = childrenOf(node);
  if (node.type === "MemberExpression" && !node.computed) children = [node.object];
  if ("key" in node && "computed" in node && !node.computed) children = node.value ? [node.value] : [];
  const declared = declarationsIn(node).flatMap(namesOf);
  return children.flatMap(freeUses).filter(([name]) => !declared.includes(name));
}

/**
 * @param {string} code of a function, class or method
 * @returns {Node}
 */
function parseFunction(code) {
  try {
    return childrenOf(parse(`(${code})`).body[0])[0];
  } catch {
    return parse(`({${code}})`);
  }
}

/** @param {string} code of a function */
const capturedBy = (code) => freeUses(parseFunction(code));

/** @param {string} code of a test's body */
function usedAfterExplore(code) {
  const block = childrenOf(parseFunction(code)).find((node) => node.type === "BlockStatement");
  const statements = block?.body.map(freeUses) ?? [];
  const last = statements.findLastIndex((uses) => uses.some((path) => path.at(-1) === "explore"));
  return last < 0 ? [] : statements.slice(last + 1).flat();
}

module.exports = { capturedBy, childrenOf, declarationsIn, parse, usedAfterExplore };
