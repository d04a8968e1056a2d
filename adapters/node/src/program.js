// Finds the program `lockstep`.
"use strict";
const { createHash } = require("node:crypto");
const os = require("node:os");
const path = require("node:path");
const { builtIn } = require("./application/runners/detect");

/** @type {typeof import("node:child_process")} */
const { spawnSync } = builtIn("node:child_process");
/** @type {typeof import("node:fs")} */
const fs = builtIn("node:fs");

/** Where the sources are after an install from a git URL. */
const root = path.resolve(__dirname, "../../..");
const compiler = path.join(root, "cmake/packages/compile.sh");

/** @param {string} file */
function isExecutable(file) {
  try {
    fs.accessSync(file, fs.constants.X_OK);
    return fs.statSync(file).isFile();
  } catch {
    return false;
  }
}

/**
 * Package managers put a link to our launcher on PATH, or a short script that calls it. It must not start itself.
 * @param {string} file
 */
function isLauncher(file) {
  const launcher = "bin/lockstep.js";
  if (fs.realpathSync(file).endsWith(launcher)) return true;
  return fs.statSync(file).size < 8192 && fs.readFileSync(file).includes(launcher);
}

/** @param {string} command a path, or a name on PATH */
function executables(command) {
  const folders = command.includes("/") ? ["."] : (process.env.PATH ?? "").split(path.delimiter);
  return folders.map((folder) => path.resolve(folder, command)).filter(isExecutable);
}

/** A folder for these sources that outlasts `npm ci`. */
function cacheFolder() {
  const hash = createHash("sha256").update(process.arch);
  /** @param {string} name */
  function add(name) {
    const file = path.join(root, name);
    if (fs.statSync(file).isFile()) hash.update(`${name}\0`).update(fs.readFileSync(file));
    else for (const entry of fs.readdirSync(file).sort()) add(path.join(name, entry));
  }
  ["CMakeLists.txt", "algorithms", "cli", "cmake", "courses", "extras", "lab", "scenarios", "sim"].forEach(add);
  const cache = process.env.XDG_CACHE_HOME || path.join(os.homedir(), ".cache");
  return path.resolve(cache, "lockstep", hash.digest("hex").slice(0, 16));
}

/**
 * The absolute path of LOCKSTEP_PROGRAM, else of the package's own program, else of the one on PATH.
 * Failing these, a package from a git URL compiles its own, which blocks for minutes.
 * @returns {string}
 */
function findProgram() {
  const given = process.env.LOCKSTEP_PROGRAM;
  if (given) {
    const [file] = executables(given);
    if (!file) throw new Error(`LOCKSTEP_PROGRAM is ${given}, which is not a program. Correct or unset it.`);
    if (!isLauncher(file)) return file;
  }
  const fromGit = path.basename(path.dirname(root)) === "node_modules" && fs.existsSync(compiler);
  const prefix = fromGit ? cacheFolder() : path.resolve(__dirname, "../program");
  const own = path.join(prefix, "bin/lockstep");
  const found = isExecutable(own) ? own : executables("lockstep").find((file) => !isLauncher(file));
  if (found) return found;
  if (fromGit && spawnSync("sh", [compiler, prefix], { stdio: ["ignore", 2, 2] }).status === 0) return own;
  throw new Error(
    `The program lockstep ${fromGit ? "could not be compiled" : "was not found"}. Put it on PATH, set ` +
      "LOCKSTEP_PROGRAM, or install the package that includes it: npm install ./lockstep-adapter-*-linux-*.tgz",
  );
}

module.exports = { findProgram };
