// Finds the user's own lines in a stack.
"use strict";
const { readFileSync } = require("node:fs");
const { findSourceMap } = require("node:module");
const path = require("node:path");
const { fileURLToPath } = require("node:url");

/** @typedef {{file: string, line: number, column: number, name: string | null, compiledLine?: number}} Frame */

const adapter = path.dirname(__dirname) + path.sep;
const project = process.cwd() + path.sep;
const maxFrames = 50;
/** @type {Map<string, {line: number, column: number, length: number}[]>} text that instrumentation added to a file, in order */
const insertions = new Map();
/** @type {Map<string, import("node:module").SourceMap>} of the files that Vitest or Jest has compiled */
const sourceMaps = new Map();
/** @type {WeakMap<object, Frame[]>} */
const origins = new WeakMap();

/** @param {string} name */
const toPath = (name) => (name.startsWith("file:") ? fileURLToPath(name) : name);

/** @param {string} file */
const shorten = (file) => (file.startsWith(project) ? file.slice(project.length) : file);

/** @type {(site: NodeJS.CallSite, folders: string[]) => boolean} */
function isOutside(site, folders) {
  const file = toPath(site.getFileName() ?? "");
  return file.startsWith("/") && !file.startsWith(adapter) && !folders.some((folder) => file.includes(folder));
}

/**
 * @param {NodeJS.CallSite} site
 * @returns {Frame}
 */
function toFrame(site) {
  const compiled = site.getFileName() ?? "";
  const file = toPath(compiled).replace(/(\.[cm]?[jt]sx?)\.cjs$/, "$1");
  const frame = { file, line: site.getLineNumber() ?? 1, column: site.getColumnNumber() ?? 1, name: site.getFunctionName() };
  for (const { line, column, length } of insertions.get(file) ?? []) {
    if (line === frame.line && column < frame.column) frame.column -= length;
  }
  return compiled === file ? frame : beforeCompiling(frame);
}

/** @param {Frame} frame of a file that may have a source map */
function beforeCompiling(frame) {
  /** @type {{originalLine?: number, originalColumn?: number} | undefined} */
  const entry = (sourceMaps.get(frame.file) ?? findSourceMap(`${frame.file}.cjs`))?.findEntry(frame.line - 1, frame.column - 1);
  return entry?.originalLine === undefined ? frame : { ...frame, compiledLine: frame.line, line: entry.originalLine + 1, column: (entry.originalColumn ?? 0) + 1 };
}

/**
 * V8 formats a captured stack when it is first read.
 * @param {object} holder
 * @returns {NodeJS.CallSite[]}
 */
function sitesOf(holder) {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (_, sites) => sites;
  const sites = Reflect.get(holder, "stack");
  Error.prepareStackTrace = prepareStackTrace;
  return sites;
}

function callSites() {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = maxFrames;
  const holder = {};
  Error.captureStackTrace(holder, callSites);
  Error.stackTraceLimit = stackTraceLimit;
  return sitesOf(holder);
}

/** The user's frames that call or await the running code, the innermost first. */
const ownFrames = (sites = callSites()) => sites.filter((site) => isOutside(site, ["/node_modules/"])).map(toFrame);

/** @param {string[]} packages */
function framesOutside(packages) {
  const folders = packages.map((name) => `/node_modules/${name}/`);
  return callSites().filter((site) => isOutside(site, folders)).map(toFrame);
}

/** Lets `originOf` know where errors were created. */
function trackErrors() {
  Error.stackTraceLimit = maxFrames;
  Error.prepareStackTrace = (error, sites) => {
    origins.set(error, ownFrames(sites));
    // The adapter's frames differ between runs, and an application may store a stack in Redis.
    const lines = sites.filter((site) => site.getFileName()?.startsWith("/") && !site.getFileName()?.startsWith(adapter));
    const texts = lines.map(toFrame).map(({ name, file, line, column }) => `${name ?? "<anonymous>"} (${file}:${line}:${column})`);
    return [Error.prototype.toString.call(error), ...texts].join("\n    at ");
  };
}

/** @param {unknown} error */
const originOf = (error) => (error instanceof Error && error.stack && origins.get(error)) || [];

/** @param {unknown} error that may have arisen in a package, where a traceback does not look */
function libraryOriginOf(error) {
  const [, place = ""] = /^ +at .*\((.*):\d+\)$/m.exec(Object(error).stack) ?? [];
  return place.includes("/node_modules/") ? `It was thrown at ${shorten(place)}.\n` : "";
}

/**
 * Gives an error that arose outside the user's code the frames of the call that it rejects.
 * @param {unknown} error
 * @param {Frame[]} frames
 */
function attribute(error, frames) {
  if (error instanceof Error && originOf(error).length === 0) origins.set(error, frames);
}

/** @param {Frame[]} frames */
const lineOf = ([frame]) => (frame ? `${shorten(frame.file)}:${frame.line}` : "");

/** @type {(file: string, line: number, column: number) => string} */
const lineAt = (file, line, column) => lineOf([beforeCompiling({ file, line, column, name: null })]);

/** @param {Frame} frame */
function sourceLine({ file, line }) {
  try {
    return readFileSync(file, "utf8").split("\n")[line - 1].trim().slice(0, 200);
  } catch {
    return ""; // Generated code has no file.
  }
}

/** @param {Frame[]} frames */
const traceback = (frames) =>
  frames.map((frame) => `at ${frame.name ? `${frame.name} (${lineOf([frame])})` : lineOf([frame])}\n  ${sourceLine(frame)}`).join("\n");

module.exports = { attribute, callSites, framesOutside, insertions, libraryOriginOf, lineAt, lineOf, originOf, ownFrames, shorten, sitesOf, sourceLine, sourceMaps, traceback, trackErrors };
