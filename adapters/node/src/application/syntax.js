// Which variables code declares, and which it uses without declaring them.
"use strict";
const { dependency } = require("../dependencies");
const { namesOf } = require("../rewrite");

/** @typedef {import("acorn").AnyNode} Node */
/** @typedef {string[]} Path a variable and its members, as in `a.b.c`. A module starts as `["require", "./a"]` */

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
  if (node.type === "ThisExpression" || node.type === "Super") return ["this"];
  if (node.type === "AwaitExpression") return pathOf(node.argument);
  if (node.type === "ImportExpression" && node.source.type === "Literal") return ["import", String(node.source.value)];
  if (node.type === "CallExpression" && pathOf(node.callee)?.join() === "require" && node.arguments[0]?.type === "Literal") {
    return ["require", String(node.arguments[0].value)];
  }
  if (node.type !== "MemberExpression" || node.computed || !("name" in node.property)) return undefined;
  const owner = pathOf(node.object);
  return owner && [...owner, (node.property.type === "PrivateIdentifier" ? "#" : "") + node.property.name];
}

/**
 * What the names stand for in `const a = b.c` or `const { a } = require("b")`.
 * @type {(node: Node) => [string, Path][]}
 */
function aliasesIn(node) {
  if (node.type !== "VariableDeclarator" || !node.init) return [];
  const { id } = node;
  const path = pathOf(node.init);
  if (!path) return [];
  if (id.type !== "ObjectPattern") return id.type === "Identifier" ? [[id.name, path]] : [];
  return id.properties.flatMap((property) => {
    const key = (property.type === "Property" && !property.computed && pathOf(property.key)) || [];
    return namesOf(property).map((name) => /** @type {[string, Path]} */ ([name, [...path, ...key]]));
  });
}

/**
 * @param {Node} node
 * @returns {Path[]}
 */
function freeUses(node) {
  const path = pathOf(node);
  if (path) return [path];
  if (aliasesIn(node).length > 0) return [];
  let children = childrenOf(node);
  if (node.type === "MemberExpression" && !node.computed) children = [node.object];
  if ("key" in node && "computed" in node && !node.computed) children = node.value ? [node.value] : [];
  const declared = declarationsIn(node).flatMap(namesOf);
  let uses = children.flatMap(freeUses);
  for (const [alias, target] of declarationsIn(node).flatMap(childrenOf).flatMap(aliasesIn).reverse()) {
    uses = uses.map((use) => (use[0] === alias ? [...target, ...use.slice(1)] : use));
  }
  return uses.filter(([name]) => !declared.includes(name));
}

/**
 * @param {string} code of a function, class or method
 * @returns {Node}
 */
function parseFunction(code) {
  try {
    return childrenOf(parse(`(${code})`).body[0])[0];
  } catch {
    return parse(`({${code.replace(/^([\w\s*]*)#/, "$1")}})`);
  }
}

/**
 * The variables and members that code assigns, other than by declaring them.
 * @type {(node: Node) => string[]}
 */
function assignedIn(node) {
  const isAssignment = /^(AssignmentExpression|For(In|Of)Statement)$/.test(node.type) && "left" in node;
  const target = node.type === "UpdateExpression" ? node.argument : isAssignment && node.left;
  return [...(target ? (pathOf(target)?.slice(-1) ?? namesOf(target)) : []), ...childrenOf(node).flatMap(assignedIn)];
}

/** @type {(node: Node) => boolean} */
const waits = (node) =>
  node.type === "AwaitExpression" || node.type === "YieldExpression" || pathOf(node)?.at(-1) === "then" || childrenOf(node).some(waits);

module.exports = { aliasesIn, assignedIn, childrenOf, declarationsIn, freeUses, parse, parseFunction, pathOf, waits };
