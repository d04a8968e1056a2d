// Vitest and Jest run a file's calls of mock() before its imports. Each becomes a function declaration, so every line keeps its number.
// The function `$hoisted` calls them: before the file's first statement, and in an ES module before its imports are loaded.
"use strict";
const { edited, namesOf } = require("../../rewrite");
const { childrenOf, parse, pathOf } = require("../syntax");

/** @typedef {import("acorn").AnyNode} Node */
/** @typedef {import("../../rewrite").Edit} Edit */

/** @param {Node} node such as `jest`, or `globals_1.jest` of a compiler */
const isMocker = (node) => /^(\w*(globals|vitest)\w*\.)?(jest|vi|vitest)$/.test(pathOf(node)?.join(".") ?? "");

/** @type {(node: Node | null | undefined) => boolean} */
function isHoisted(node) {
  if (node?.type === "AwaitExpression") return isHoisted(node.argument);
  if (node?.type !== "CallExpression" || node.callee.type !== "MemberExpression") return false;
  const { object, property } = node.callee;
  return /^(mock|unmock|hoisted)$/.test(pathOf(property)?.[0] ?? "") && (isMocker(object) || isHoisted(object));
}

/** @type {(node: Node) => Edit[]} the file's own `vi` or `jest` is not imported yet */
const useGlobalMocker = (node) =>
  node.type === "MemberExpression" && isMocker(node.object) ? [[node.object.start, node.object.end, "$mocker"]] : childrenOf(node).flatMap(useGlobalMocker);

/** @type {(node: Node) => Edit[]} in vi.mock(import("./a")), the import only gives a type */
function dropTypeImports(node) {
  const isMock = node.type === "CallExpression" && /\bvi(test)?\.(do)?(un)?mock$/i.test(pathOf(node.callee)?.join(".") ?? "");
  const [first] = isMock ? node.arguments : [];
  return first?.type === "ImportExpression" ? [[first.start, first.start + "import".length, ""]] : childrenOf(node).flatMap(dropTypeImports);
}

/** @param {string} code */
function hoistMocks(code) {
  if (!/\b(jest|vi|vitest)\s*\.((do)?(un)?mock|hoisted)\(/i.test(code)) return code;
  const program = parse(code);
  const edits = dropTypeImports(program);
  const calls = [];
  for (const node of program.body) {
    const declarator = node.type === "VariableDeclaration" && node.declarations.length === 1 ? node.declarations[0] : undefined;
    const call = node.type === "ExpressionStatement" ? node.expression : declarator?.init;
    if (!isHoisted(call)) continue;
    const awaits = call?.type === "AwaitExpression";
    const head = `${awaits ? "async " : ""}function $hoisted${node.start}() {`;
    if (declarator) edits.push([node.start, declarator.start, `;var ${namesOf(node)}; ${head} (`], [declarator.end, node.end, ") }"]);
    else edits.push([node.start, node.start, `;${head}`], [node.end, node.end, "}"]);
    edits.push(...useGlobalMocker(node));
    calls.push(`${awaits ? "await " : ""}$hoisted${node.start}();`);
  }
  const { start = 0 } = program.body.find((node) => !("directive" in node)) ?? {};
  const kind = calls.some((call) => call.startsWith("await")) ? "async function" : "function";
  return `${edited(code, [[start, start, ";$hoisted();"], ...edits])}\n${kind} $hoisted() { $hoisted = () => {}; ${calls.join(" ")} }`;
}

module.exports = { hoistMocks };
