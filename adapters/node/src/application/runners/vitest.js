// Application tests under Vitest. Its module cannot be required and has no resolver, so this uses two globals of its worker.
"use strict";
const { existsSync, readFileSync } = require("node:fs");
const path = require("node:path");
const { shorten } = require("../frames");
const { flagsOf, runnerOf } = require("./framework");
const { importPackage } = require("./project");
const { compileTypeScript } = require("./typescript");
const { guardHooks, noteApplicationTest } = require("./vitest-hooks");

const { __vitest_index__: api, __vitest_worker__: worker } = /** @type {any} */ (globalThis);
if (!api || !worker.rpc) throw new Error("application tests cannot run in this version of Vitest: use version 3 to 5, or node --test");
if (worker.config.isolate === false) {
  throw new Error("application tests need Vitest's isolation, to keep their imports from real servers: run them with --isolate --pool=forks");
}

/** @type {import("./compiler-server").Compiler} */
const compiler = {
  async resolve(specifier, importer, way) {
    if (way === "require") return undefined;
    const { id = "" } = (await worker.rpc[worker.moduleCache ? "resolveId" : "resolve"](specifier, importer, "ssr")) ?? {};
    const file = id.replace(/\?v=\w+$/, "");
    if (/^\0|\?/.test(file)) throw new Error(`"${specifier}" needs a plugin of Vite, and none runs there`);
    return path.isAbsolute(file) && existsSync(file) ? file : undefined;
  },

  async compile(file) {
    const vite = await importPackage(worker.filepath, "vitest", "vite");
    const transform = vite.transformWithOxc ?? vite.transformWithEsbuild;
    const { code, map } = await transform(readFileSync(file, "utf8"), file, { sourcemap: true, target: "es2022" });
    // Only Vite itself can load the helpers of Oxc, as for decorators.
    if (!code.includes("@oxc-project/runtime")) return { code, map, isModule: !file.endsWith(".cts") };
    const output = compileTypeScript(file, true);
    if (!output) throw new Error("its syntax needs the package typescript, in version 5 or 6: install it");
    return output;
  },
};

guardHooks(api, worker.current);

module.exports = runnerOf({
  api,
  file: worker.filepath,
  setupFiles: worker.config.setupFiles ?? [],
  globals: Boolean(worker.config.globals),
  declare: (test, name, timeout, run) =>
    noteApplicationTest(() => test(name, { timeout, retry: 0, fails: false }, (/** @type {any} */ { signal }) => run(signal))),
  command(file) {
    const flags = flagsOf(/(^|\/)vitest(\.mjs)?$/, ["-c", "--config", "-r", "--root", "--dir", "--mode", "--project"]);
    return ["npx", "vitest", "run", shorten(file), ...flags, ...(worker.config.globals ? ["--globals"] : [])];
  },
  compiler,
});
