// The variables of a file: which declaration a name refers to, and what an import or alias stands for.
"use strict";
const { namesOf } = require("../rewrite");
const { aliasesIn, childrenOf, declarationsIn, pathOf } = require("./syntax");

/** @typedef {import("acorn").AnyNode} Node */
/** @typedef {import("./syntax").Path} Path */
/** @typedef {{alias?: Path}} Binding a variable */

/**
 * Without the helpers that a compiler puts around imports, as in `__toESM(require("a"))` and `(0, a.b)()`.
 * @type {(node: Node) => Node}
 */
function unwrapped(node) {
  if (node.type === "SequenceExpression") return unwrapped(node.expressions[node.expressions.length - 1]);
  return node.type === "CallExpression" && /^__(toESM|import)/.test(pathOf(node.callee)?.[0] ?? "") ? node.arguments[0] : node;
}

/** @type {(node: Node) => [string, Path][]} */
function aliasesOf(node) {
  if (node.type === "VariableDeclarator") return aliasesIn(Object.assign({}, node, { init: node.init && unwrapped(node.init) }));
  if (node.type !== "ImportDeclaration") return [];
  return node.specifiers.map((one) => {
    const member = one.type === "ImportSpecifier" ? (pathOf(one.imported) ?? []) : [];
    return [one.local.name, ["import", String(node.source.value), ...member]];
  });
}

class Bindings {
  /** @type {Map<Node, Node>} */
  #parents = new Map();
  /** @type {Map<Node, Map<string, Binding>>} */
  #scopes = new Map();

  /** @param {Node} program */
  constructor(program) {
    /** @param {Node} node */
    const visit = (node) => {
      const names = [...declarationsIn(node).flatMap(namesOf), ...(node === program ? ["this"] : [])];
      if (names.length > 0) this.#scopes.set(node, new Map(names.map((name) => [name, {}])));
      for (const [name, alias] of aliasesOf(node)) Object.assign(this.find(name, node) ?? {}, { alias });
      for (const child of childrenOf(node)) {
        this.#parents.set(child, node);
        visit(child);
      }
    };
    visit(program);
  }

  /** @param {Node} node */
  parentOf(node) {
    return this.#parents.get(node);
  }

  /** @type {(name: string, at: Node | undefined) => Binding | undefined} */
  find(name, at) {
    return at && (this.#scopes.get(at)?.get(name) ?? this.find(name, this.parentOf(at)));
  }

  /** @type {(names: string[], at: Node) => Binding[]} */
  findAll(names, at) {
    return [...new Set(names)].flatMap((name) => this.find(name, at) ?? []);
  }

  /**
   * The path of an expression, with its aliases followed back: `["require", "assert", "ok"]`.
   * @param {Node} node
   */
  originOf(node) {
    let path = pathOf(unwrapped(node)) ?? [];
    const seen = new Set();
    for (let binding; (binding = this.find(path[0], node))?.alias && !seen.has(binding); seen.add(binding)) {
      path = [...binding.alias, ...path.slice(1)];
    }
    return path;
  }
}

module.exports = { Bindings };
