"use strict";
const { ownFrames } = require("./frames");

/**
 * An error whose stack has only the user's line. Without any, reporters would put the message in brackets.
 * @param {string} message
 */
function plainError(message, name = "Error") {
  const [frame] = ownFrames();
  return Object.defineProperties(new Error(message), {
    name: { value: name, writable: true },
    stack: { value: `${name}: ${message}\n    at ${frame ? `${frame.file}:${frame.line}:${frame.column}` : process.argv[1]}`, writable: true },
  });
}

/**
 * Returns a pass, and throws any other result.
 * @param {import("../../test").Result} result
 */
function unwrap(result) {
  if (result.outcome === "passed") return result;
  const error = plainError(result.report.trimEnd(), result.outcome === "failed" ? "Failure" : undefined);
  throw Object.defineProperty(error, "result", { value: result });
}

module.exports = { plainError, unwrap };
