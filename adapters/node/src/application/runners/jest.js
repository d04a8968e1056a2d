// Application tests under Jest, which loads the adapter into the test file's sandbox.
"use strict";
const { createRequire } = require("node:module");
const { shorten } = require("../frames");
const { jestObject } = require("./detect");
const { flagsOf, runnerOf } = require("./framework");
const { guardHooks, noteApplicationTest } = require("./jest-hooks");
const { requirePackage } = require("./project");
const { compileTypeScript } = require("./typescript");

const api = createRequire(__filename)("@jest/globals");
const { testPath } = api.expect.getState();
const hasModules = "SourceTextModule" in require("node:vm");

if ("window" in globalThis) throw new Error("application tests need Jest's environment node: begin the file with /** @jest-environment node */");

/** @type {import("./compiler-server").Compiler} */
const compiler = {
  async resolve(specifier, importer, way) {
    try {
      const file = createRequire(importer).resolve(specifier); // It follows moduleNameMapper.
      return way === "import" && hasModules && file.includes("/node_modules/") ? undefined : file;
    } catch {
      return undefined;
    }
  },

  async compile(file) {
    const output = compileTypeScript(file, hasModules);
    if (output) return output;
    const babel = requirePackage(testPath, "jest", "@jest/core", "@jest/transform", "@babel/core");
    const options = { filename: file, sourceMaps: true, caller: { name: "lockstep", supportsStaticESM: hasModules } };
    if (!babel.loadPartialConfig(options)?.hasFilesystemConfig()) throw new Error("install the package typescript, in version 5 or 6");
    const { code, map } = babel.transformFileSync(file, options);
    return { code, map, isModule: false };
  },
};

guardHooks(api, () => requirePackage(testPath, "jest", "@jest/core/package.json").version);

module.exports = runnerOf({
  api,
  file: testPath,
  // Jest does not tell its configuration, but they are what it has loaded so far.
  setupFiles: Object.keys(require.cache).filter((file) => file !== testPath),
  globals: true,
  declare: (test, name, timeout, run) => noteApplicationTest(() => test(name, () => run(), timeout)),
  command(file) {
    const flags = flagsOf(/(^|\/)jest(\.js)?$/, ["-c", "--config", "--rootDir", "--preset", "--testMatch", "--testRegex", "--selectProjects"]);
    return [...(hasModules ? ["NODE_OPTIONS=--experimental-vm-modules"] : []), "npx", "jest", "--runTestsByPath", shorten(file), ...flags];
  },
  compiler,
  hasEnded: () => Boolean(jestObject.isEnvironmentTornDown?.()),
});
