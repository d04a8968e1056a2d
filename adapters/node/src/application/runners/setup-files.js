// Finds what a setup file does in vain, since it runs only in the test runner. Its text may be TypeScript, and is not parsed.
"use strict";
const { existsSync, readFileSync } = require("node:fs");
const { shorten } = require("../frames");

const commentsAndStrings = /\/\/.*|\/\*[^]*?\*\/|(["'])(?:\\.|[^\\\n])*?\1/g;
const calls = /\b(?:(?:vi|jest)\.(?:mock|doMock|setMock|unstable_mockModule)|(?<hook>(?:before|after|around)(?:Each|All)))(?=\()/g;

/** @param {string} code that begins with a call */
function firstCall(code) {
  let depth = 0;
  const end = [...code.matchAll(/[()]/g)].find(([parenthesis]) => (depth += parenthesis === "(" ? 1 : -1) === 0);
  return code.slice(0, end?.index);
}

/** @type {(file: string) => {at: string, message: string}[]} */
function warningsAbout(file) {
  if (file.includes("/node_modules/") || !/\.[cm]?[jt]sx?$/.test(file) || !existsSync(file)) return [];
  const text = readFileSync(file, "utf8");
  const code = text.replace(commentsAndStrings, (part) => part.replace(/./g, " "));
  return [...code.matchAll(calls)].flatMap(({ 0: name, index, groups }) => {
    const line = code.slice(0, index).split("\n").length;
    if (text.split("\n")[line - 1].includes("lockstep: ignore")) return [];
    const call = firstCall(code.slice(index));
    const checks = /\b(expect(\(|\.soft|\.poll)|assert)/.test(call) || (name.startsWith("after") && /\bthrow\b/.test(call));
    if (groups?.hook && !checks) return [];
    const advice = groups?.hook ? "move its assertions into sim.atEnd()" : "they use the real module, unless the test file imports this file";
    return { at: `${shorten(file)}:${line}`, message: `${name}() in a setup file does not reach the simulated processes: ${advice}` };
  });
}

module.exports = { warningsAbout };
