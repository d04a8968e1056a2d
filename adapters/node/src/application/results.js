"use strict";
const { lineOf, ownFrames } = require("./frames");
const { runnerName } = require("./runners/detect");

/** Vitest and Jest run compiled code. Only they know its lines, which they find through an error's own stack. */
const isCompiled = runnerName !== "node:test";

/**
 * An error whose stack has only the user's line. Without any, reporters would put the message in brackets.
 * @param {string} message
 */
function plainError(message, name = "Error") {
  if (isCompiled) return errorWithOwnStack(message, name);
  const [frame] = ownFrames();
  return Object.defineProperties(new Error(message), {
    name: { value: name, writable: true },
    stack: { value: `${name}: ${message}\n    at ${frame ? `${frame.file}:${frame.line}:${frame.column}` : process.argv[1]}`, writable: true },
  });
}

/** @type {(message: string, name: string) => Error} */
function errorWithOwnStack(message, name) {
  const lines = String(new Error().stack).split("\n").slice(1);
  const own = lines.filter((line) => line.includes("/") && !line.includes(__dirname) && !/node_modules|\bnode:/.test(line));
  return Object.assign(new Error(message), { name, stack: [`${name}: ${message}`, ...own].join("\n") });
}

/** @param {string} text about the user's running line */
const mistake = (text) => plainError([!isCompiled && lineOf(ownFrames()), text].filter(Boolean).join(": "));

/**
 * Returns a pass, and throws any other result.
 * @param {import("../../test").Result} result
 */
function unwrap(result) {
  if (result.outcome === "passed") return result;
  const error = plainError(result.report.trimEnd(), result.outcome === "failed" ? "Failure" : undefined);
  throw Object.defineProperty(error, "result", { value: result });
}

module.exports = { mistake, plainError, unwrap };
