// Compiles one file with the project's own TypeScript and the nearest tsconfig.json.
"use strict";
const path = require("node:path");
const { requirePackage } = require("./project");
const { builtIn } = require("./detect");

/** @type {typeof import("node:fs")} */
const { readFileSync } = builtIn("node:fs");

/** @type {(ts: typeof import("typescript"), file: string) => import("typescript").CompilerOptions} */
function optionsFor(ts, file) {
  const found = ts.findConfigFile(path.dirname(file), ts.sys.fileExists);
  if (!found) return {};
  const { config } = ts.readConfigFile(found, ts.sys.readFile);
  return ts.parseJsonConfigFileContent(config, { ...ts.sys, readDirectory: () => [] }, path.dirname(found)).options;
}

/**
 * @param {string} file
 * @param {boolean} isModule
 * @returns {import("./compiler-server").Output | undefined} nothing if the project has no such compiler
 */
function compileTypeScript(file, isModule) {
  /** @type {typeof import("typescript")} */
  let ts;
  try {
    ts = requirePackage(file, "typescript");
  } catch {
    return undefined;
  }
  if (!ts.transpileModule) return undefined;
  const own = optionsFor(ts, file);
  const compilerOptions = {
    esModuleInterop: true,
    useDefineForClassFields: (own.target ?? 0) >= ts.ScriptTarget.ES2022,
    ...own,
    ...(own.jsx === ts.JsxEmit.Preserve && { jsx: ts.JsxEmit.ReactJSX }),
    target: ts.ScriptTarget.ES2022, // Only a real await leaves its caller on the stack.
    module: isModule ? ts.ModuleKind.ESNext : ts.ModuleKind.CommonJS,
    sourceMap: true,
    inlineSourceMap: false,
  };
  const { outputText, sourceMapText = "" } = ts.transpileModule(readFileSync(file, "utf8"), { fileName: file, compilerOptions });
  return { code: outputText, map: JSON.parse(sourceMapText), isModule };
}

module.exports = { compileTypeScript };
