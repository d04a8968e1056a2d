// Recognizes assertions by their syntax.
"use strict";
const { childrenOf, pathOf } = require("./syntax");

/** @typedef {import("acorn").AnyNode} Node */
/** @typedef {import("acorn").CallExpression} Call */
/** @typedef {import("./bindings").Bindings} Bindings */
/**
 * @typedef {object} Assertion
 * @property {Call[]} calls those that are given its values: several in a chain of expect()
 * @property {number} arity the arguments of the first call that count. A message does not
 * @property {boolean} [isCondition] whether it asserts only that its argument is truthy
 * @property {boolean} [isHelper] whether it is a function named assert*, which may find its values by itself
 * @property {boolean} [takesPromise] whether it is meant for one, as `resolves` is
 */

/**
 * The calls in `a(b).c.d(e)`, the first one first.
 * @type {(node: Node) => Call[]}
 */
function chainOf(node) {
  if (node.type === "MemberExpression") return chainOf(node.object);
  return node.type === "CallExpression" && !pathOf(node) ? [...chainOf(node.callee), node] : [];
}

const forPromises = /resolve|reject|eventually|fulfilled|become|instanceof/i;

/**
 * Whether a chain of expect() has such a word.
 * @type {(node: Node) => boolean}
 */
function chainTakesPromise(node) {
  if (node.type === "CallExpression") return chainTakesPromise(node.callee);
  return node.type === "MemberExpression" && (forPromises.test(pathOf(node.property)?.[0] ?? "") || chainTakesPromise(node.object));
}

/** @type {(node: Node, bindings: Bindings) => Assertion | undefined} */
function assertionAt(node, bindings) {
  const calls = chainOf(node);
  if (calls.length === 0) return undefined;
  const paths = [bindings.originOf(calls[0].callee), pathOf(calls[0].callee) ?? []];
  if (paths.some((path) => /(^|\.)expect(\.default|\.soft)?$/.test(path.join(".")))) return { calls, arity: 1, takesPromise: chainTakesPromise(node) };
  if (calls[0] !== node) return undefined;
  const path = paths.find((names) => names.some((name) => /^(node:)?assert/.test(name))) ?? [];
  const module = path.findIndex((name) => /^(node:)?assert(\/strict)?$/.test(name));
  if (module < 0) return /^assert/.test(path.at(-1) ?? "") ? { calls, arity: Infinity, isHelper: true, takesPromise: true } : undefined;
  const method = path.slice(module + 1).findLast((name) => name !== "default" && name !== "strict") ?? "ok";
  return { calls, arity: method === "fail" ? 0 : method === "ok" ? 1 : 2, isCondition: method === "ok", takesPromise: forPromises.test(method) };
}

/**
 * Whether a branch always throws or calls assert.fail().
 * @type {(node: Node | null | undefined, bindings: Bindings) => boolean}
 */
function fails(node, bindings) {
  if (node?.type === "BlockStatement") return node.body.some((statement) => fails(statement, bindings));
  return node?.type === "ThrowStatement" || (node?.type === "ExpressionStatement" && assertionAt(node.expression, bindings)?.arity === 0);
}

/**
 * The parts of a condition that must each hold for it to be true, or to be false.
 * @type {(node: Node, wanted?: boolean) => Node[]}
 */
function conjunctsOf(node, wanted = true) {
  if (node.type === "UnaryExpression" && node.operator === "!") return conjunctsOf(node.argument, !wanted);
  if (node.type !== "LogicalExpression" || node.operator !== (wanted ? "&&" : "||")) return [node];
  return [node.left, node.right].flatMap((side) => conjunctsOf(side, wanted));
}

/** @type {(node: Node) => boolean} */
const isLiteral = (node) =>
  /^(Literal|Template(Literal|Element)|(Unary|Binary|Logical|Array)Expression)$/.test(node.type) && childrenOf(node).every(isLiteral);

module.exports = { assertionAt, conjunctsOf, fails, isLiteral };
