// Node.js evaluates an ES module once and never frees it. Rewritten as a function, it can run once for each client.
// Every line keeps its number.
"use strict";
const { dependency } = require("./dependencies");

/** @typedef {import("acorn").AnyNode} Node */
/** @typedef {[start: number, end: number, text: string]} Edit */

/**
 * @param {string} source
 * @param {"module" | "commonjs"} sourceType
 */
function parse(source, sourceType) {
  /** @type {typeof import("acorn")} */
  const acorn = dependency("acorn");
  const program = acorn.parse(source, { ecmaVersion: "latest", sourceType, preserveParens: true });
  /** @type {Edit[]} */
  const edits = source.startsWith("#!") ? [[0, 2, "//"]] : [];
  let awaits = false;
  /** @type {(node: Node, isTopLevel: boolean) => void} */
  const visit = (node, isTopLevel) => {
    if (node.type === "ImportExpression") edits.push([node.start, node.start + "import".length, "$import"]);
    if (node.type === "MetaProperty" && node.meta.name === "import") edits.push([node.start, node.end, "$module.meta"]);
    awaits ||= isTopLevel && (node.type === "AwaitExpression" || (node.type === "ForOfStatement" && node.await));
    for (const child of Object.values(node).flat()) {
      if (typeof child?.type === "string") visit(child, isTopLevel && !node.type.includes("Function"));
    }
  };
  visit(program, true);
  return { statements: program.body, edits, awaits };
}

/**
 * @param {string} source
 * @param {Edit[]} edits
 */
function edited(source, edits) {
  let result = "";
  let copied = 0;
  for (const [start, end, text] of edits.sort((a, b) => a[0] - b[0] || a[1] - b[1])) {
    result += source.slice(copied, start) + text + source.slice(start, end).replace(/[^\n]/g, "");
    copied = end;
  }
  return result + source.slice(copied);
}

/**
 * The names that a declaration or a pattern binds.
 * @param {Node | null} [node]
 * @returns {string[]}
 */
function namesOf(node) {
  if (!node) return [];
  if (node.type === "Identifier") return [node.name];
  if (node.type === "VariableDeclaration") return node.declarations.flatMap(namesOf);
  if (node.type === "ObjectPattern") return node.properties.flatMap(namesOf);
  if (node.type === "ArrayPattern") return node.elements.flatMap(namesOf);
  if (node.type === "Property") return namesOf(node.value);
  if (node.type === "AssignmentPattern") return namesOf(node.left);
  if (node.type === "RestElement") return namesOf(node.argument);
  return /Declara/.test(node.type) && "id" in node ? namesOf(node.id) : [];
}

/** @param {import("acorn").Identifier | import("acorn").Literal} node */
const nameOf = (node) => (node.type === "Identifier" ? node.name : String(node.value));

/** @param {[name: string, expression: string][]} bindings */
const getters = (bindings) =>
  `{ __proto__: null, ${bindings.map(([name, value]) => `get ${JSON.stringify(name)}() { return ${value}; }`).join(", ")} }`;

/**
 * The body of a function of `$module` and `$import`. It returns a generator function, whose first step sets
 * `$module.namespace` and whose second step runs the module. `$module.imports` holds a namespace for each request.
 * @param {string} source
 */
function rewriteModule(source) {
  const { statements, edits, awaits } = parse(source, "module");
  /** @type {{specifier: string, exportsAll: boolean}[]} */
  const requests = [];
  /** @type {[string, string][]} */
  const imports = [];
  /** @type {[string, string][]} */
  const exports = [];
  for (const node of statements) {
    const from = `$module.imports[${requests.length}]`;
    const member = (/** @type {string} */ name) => `${from}[${JSON.stringify(name)}]`;
    if ("source" in node && node.source) {
      requests.push({ specifier: nameOf(node.source), exportsAll: node.type === "ExportAllDeclaration" && !node.exported });
    }
    if (node.type === "ImportDeclaration") {
      for (const one of node.specifiers) {
        const name = one.type === "ImportSpecifier" ? nameOf(one.imported) : "default";
        imports.push([one.local.name, one.type === "ImportNamespaceSpecifier" ? from : member(name)]);
      }
    } else if (node.type === "ExportAllDeclaration") {
      if (node.exported) exports.push([nameOf(node.exported), from]);
    } else if (node.type === "ExportNamedDeclaration") {
      for (const name of namesOf(node.declaration)) exports.push([name, name]);
      for (const { local, exported } of node.specifiers) {
        exports.push([nameOf(exported), node.source ? member(nameOf(local)) : nameOf(local)]);
      }
    } else if (node.type === "ExportDefaultDeclaration") {
      const [name] = node.declaration.type.endsWith("Declaration") ? namesOf(node.declaration) : [];
      exports.push(["default", name ?? "$default"]);
      edits.push([node.start, node.declaration.start, name ? ";" : ";const $default = "], [node.end, node.end, ";"]);
      continue;
    } else {
      continue;
    }
    edits.push([node.start, "declaration" in node && node.declaration ? node.declaration.start : node.end, ";"]);
  }
  const head = `with (${getters(imports)}) return ${awaits ? "async " : ""}function* () { "use strict"; if (typeof $hoisted === "function") $module.hoisted = $hoisted;`;
  return { requests, code: `${head} $module.namespace = ${getters(exports.sort())}; yield; ${edited(source, edits)}\n}` };
}

/**
 * The same CommonJS code, with calls of `$import` in the place of `import()`.
 * @param {string} source
 */
function rewriteScript(source) {
  return /\bimport\s*\(\s*[^\s]/.test(source) ? edited(source, parse(source, "commonjs").edits) : source;
}

module.exports = { edited, namesOf, rewriteModule, rewriteScript };
