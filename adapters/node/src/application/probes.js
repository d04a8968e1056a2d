// Rewrites a test file so that it tells an Inspection which values reach its assertions. Only inspection runs use the result.
// An observed expression becomes `$probe.close($probe.open(site), expression)`, which adds no tick and no line.
"use strict";
const { edited, namesOf } = require("../rewrite");
const { assertionAt, conjunctsOf, fails, isLiteral } = require("./assertions");
const { Bindings } = require("./bindings");
const { childrenOf, freeUses, parse, pathOf } = require("./syntax");

/** @typedef {import("acorn").AnyNode} Node */
/** @typedef {import("./bindings").Binding} Binding */
/**
 * An observed expression.
 * @typedef {object} Site
 * @property {"call" | "entry" | "condition" | "statement" | "return" | "assertion" | "claim" | "returned claim"} kind
 *   A claim is one conjunct of an asserted condition.
 * @property {number} start its offset in the file
 * @property {Binding[]} uses
 * @property {Binding[]} changes the variables whose values may depend on it
 * @property {boolean} isSimulated whether it reads even if it sends no request, as the clock or a stream does
 * @property {boolean} [needsValues] whether it is an assertion that cannot look into a promise
 */

const clocks = /^(Date\.now|performance\.now|process\.(hrtime|uptime)|Temporal\.Now)\b/;

/** @type {(node: Node) => boolean} */
const readsClock = (node) =>
  clocks.test(pathOf(node)?.join(".") ?? "") ||
  (node.type === "NewExpression" && pathOf(node.callee)?.join() === "Date" && node.arguments.length === 0) ||
  childrenOf(node).some(readsClock);

/**
 * `a` for `a.b[c].d()`, and the names of a pattern.
 * @type {(node: Node) => string[]}
 */
function rootsOf(node) {
  if (node.type === "MemberExpression") return rootsOf(node.object);
  if (node.type === "CallExpression") return rootsOf(node.callee);
  if (node.type === "ChainExpression") return rootsOf(node.expression);
  return node.type === "ThisExpression" ? ["this"] : namesOf(node);
}

/** @type {(node: Node) => Node} */
const awaited = (node) =>
  node.type === "AwaitExpression" ? awaited(node.argument) : node.type === "ChainExpression" ? node.expression : node;

class Prober {
  /** @type {Site[]} */
  sites = [];
  /** @type {Map<Node, [before: string, after: string][]>} the outermost first */
  #wrappers = new Map();
  /** @type {Map<Node, [before: string, after: string]>} */
  #argumentWrappers = new Map();
  /** @type {Set<Node>} assertions and the links of their chains */
  #asserting = new Set();
  /** @type {import("../rewrite").Edit[]} */
  edits = [];
  #bindings;
  #code;

  /** @param {string} code */
  constructor(code) {
    const program = parse(code);
    this.#code = code;
    this.#bindings = new Bindings(program);
    this.#visit(program);
  }

  /**
   * What code assigns, and the receivers and arguments of the calls whose results it ignores.
   * @type {(node: Node) => Binding[]}
   */
  #changedIn(node) {
    const names = node.type === "AssignmentExpression" ? rootsOf(node.left) : node.type === "UpdateExpression" ? rootsOf(node.argument) : [];
    const call = node.type === "ExpressionStatement" ? awaited(node.expression) : node.type === "ArrowFunctionExpression" && awaited(node.body);
    if (call && call.type === "CallExpression" && !assertionAt(call, this.#bindings)) {
      names.push(...[...(call.callee.type === "Identifier" ? [] : [call.callee]), ...call.arguments].flatMap(rootsOf));
    }
    return [...this.#bindings.findAll(names, node), ...childrenOf(node).flatMap((child) => this.#changedIn(child))];
  }

  /** @type {(kind: Site["kind"], node: Node, changes?: Binding[]) => number} */
  #site(kind, node, changes = []) {
    const uses = this.#bindings.findAll(freeUses(node).map(([name]) => name), node);
    return this.sites.push({ kind, start: node.start, uses, changes, isSimulated: readsClock(node) }) - 1;
  }

  /** @type {(node: Node, before: string, after: string) => void} */
  #wrap(node, before, after) {
    this.#wrappers.set(node, [...(this.#wrappers.get(node) ?? []), [before, after]]);
  }

  /** @type {(kind: Site["kind"], node: Node, changes?: Binding[]) => number} */
  #observe(kind, node, changes) {
    const site = this.#site(kind, node, changes);
    this.#wrap(node, ` $probe.close($probe.open(${site}), (`, "))");
    return site;
  }

  /** @type {(kind: "claim" | "returned claim", condition: Node, wanted?: boolean) => void} */
  #claim(kind, condition, wanted) {
    for (const part of conjunctsOf(condition, wanted)) if (!isLiteral(part)) this.#observe(kind, part);
  }

  /** @type {(node: Node, changes: Binding[]) => void} */
  #return(node, changes) {
    this.#observe("return", node, changes);
    this.#claim("returned claim", node);
  }

  /** @type {(node: Node, assertion: import("./assertions").Assertion) => void} */
  #assertion(node, { calls, arity, isCondition, isHelper, takesPromise }) {
    for (let link = node; link !== calls[0].callee; link = childrenOf(link)[0]) this.#asserting.add(link);
    const given = calls[0].arguments.slice(0, arity);
    if (isCondition && given.length > 0 && given[0].type !== "SpreadElement") return this.#claim("claim", given[0]);
    if (!isHelper && [...given, ...calls.slice(1).flatMap((call) => call.arguments)].every(isLiteral)) return;
    const site = this.#observe("assertion", node);
    this.sites[site].needsValues = !takesPromise;
    calls.forEach((call, index) => {
      this.#argumentWrappers.set(call, [`...$probe.give(${site}, [`, `], ${index ? Infinity : arity}, ${index === calls.length - 1})`]);
    });
  }

  /** @param {import("acorn").CallExpression} node */
  #call(node) {
    const site = this.#observe("call", node);
    const { callee } = node;
    // A search of a collection compares too.
    const isSearch = callee.type === "MemberExpression" && /^(every|some|includes|has)$/.test(pathOf(callee.property)?.[0] ?? "");
    if (isSearch && callee.object.type !== "Super") this.#wrap(callee.object, " $probe.operand((", "))");
    this.#argumentWrappers.set(node, [`...$probe.pass(${site}, [`, `], ${isSearch})`]);
  }

  /** @param {import("acorn").Function & Node} node */
  #function(node) {
    const { body, params } = node;
    const entry = `$probe.enter(${this.#site("entry", node, this.#bindings.findAll(params.flatMap(namesOf), node))})`;
    if (body.type === "BlockStatement") {
      const first = body.body.find((statement) => !("directive" in statement));
      if (first) this.#wrap(first, `;${entry};`, "");
    } else {
      this.#wrap(body, `(${entry}, `, ")");
      this.#return(body, this.#changedIn(node));
    }
  }

  /**
   * Whether a node is a link of `a?.b.c()`, which must not be split.
   * @type {(node: Node) => boolean}
   */
  #isOptional(node) {
    const parent = this.#bindings.parentOf(node);
    if (parent?.type === "ChainExpression") return true;
    return Boolean(parent && /^(Member|Call)Expression$/.test(parent.type) && childrenOf(parent)[0] === node && this.#isOptional(parent));
  }

  /** @param {Node} node */
  #plan(node) {
    switch (node.type) {
      case "FunctionDeclaration":
      case "FunctionExpression":
      case "ArrowFunctionExpression":
        return this.#function(node);
      case "VariableDeclarator":
        // An anonymous function would not get its name.
        if (!node.init || /(Function|Class)Expression$/.test(node.init.type)) return;
        return void this.#observe("statement", node.init, [...this.#bindings.findAll(namesOf(node.id), node), ...this.#changedIn(node)]);
      case "ExpressionStatement":
        return void (node.directive ?? this.#observe("statement", node.expression, this.#changedIn(node)));
      case "ReturnStatement":
        return void (node.argument && this.#return(node.argument, this.#changedIn(node)));
      case "IfStatement":
        this.#observe("condition", node.test, this.#changedIn(node));
        if (fails(node.consequent, this.#bindings)) this.#claim("claim", node.test, false);
        else if (fails(node.alternate, this.#bindings)) this.#claim("claim", node.test);
        return;
      case "ConditionalExpression":
      case "DoWhileStatement":
      case "ForStatement":
      case "WhileStatement":
        return void (node.test && this.#observe("condition", node.test, this.#changedIn(node)));
      case "SwitchStatement":
        return void this.#observe("condition", node.discriminant, this.#changedIn(node));
      case "ForInStatement":
      case "ForOfStatement": {
        const changes = [...this.#bindings.findAll(namesOf(node.left), node), ...this.#changedIn(node)];
        this.sites[this.#observe("condition", node.right, changes)].isSimulated ||= "await" in node && node.await;
        return;
      }
      case "TryStatement": {
        if (!node.handler) return;
        const site = this.#site("condition", node, [...this.#bindings.findAll(namesOf(node.handler.param), node.handler), ...this.#changedIn(node)]);
        this.sites[site].isSimulated = true; // The origin of an error is not followed.
        return this.#wrap(node, `{ $probe.close($probe.open(${site}));`, "}");
      }
      case "BinaryExpression":
        if (!/^([!=]==?|[<>]=?|in)$/.test(node.operator) || node.left.type === "PrivateIdentifier") return;
        return [node.left, node.right].forEach((side) => this.#wrap(side, " $probe.operand((", "))"));
      case "CallExpression":
      case "MemberExpression": {
        if (this.#asserting.has(node) || this.#isOptional(node)) return;
        if (node.type === "MemberExpression" && /^(should|must)$/.test(pathOf(node.property)?.[0] ?? "")) {
          return this.#wrap(node.object, ` $probe.give(${this.#observe("assertion", node.object)}, [(`, ")], 1, true)[0]");
        }
        const assertion = assertionAt(node, this.#bindings);
        if (assertion) this.#assertion(node, assertion);
        else if (node.type === "CallExpression") this.#call(node);
      }
    }
  }

  /** @type {(at: number, text: string) => void} */
  #insert(at, text) {
    this.edits.push([at, at, text]);
  }

  /**
   * Insertions at the same offset stay in this order.
   * @param {Node} node
   */
  #visit(node) {
    this.#plan(node);
    const wrappers = this.#wrappers.get(node) ?? [];
    for (const [before] of wrappers) this.#insert(node.start, before);
    const around = this.#argumentWrappers.get(node);
    for (const child of childrenOf(node)) {
      this.#visit(child);
      if (around && "callee" in node && child === node.callee) this.#insert(this.#argumentsOf(node), around[0]);
    }
    if (around) this.#insert(node.end - 1, around[1]);
    for (const [, after] of wrappers.reverse()) this.#insert(node.end, after);
  }

  /**
   * The offset after the parenthesis that opens the arguments.
   * @param {import("acorn").CallExpression | import("acorn").NewExpression} call
   */
  #argumentsOf({ callee }) {
    return callee.end + (/^(\s|\)|\/\/.*|\/\*[^]*?\*\/)*\(/.exec(this.#code.slice(callee.end))?.[0].length ?? 0);
  }
}

/** @param {string} code */
function addProbes(code) {
  const { sites, edits } = new Prober(code);
  return { code: edited(code, edits), sites };
}

module.exports = { addProbes };
