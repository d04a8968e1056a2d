// JavaScript cannot see the sockets of a native addon. In the test runner, one that can open them gets a warning.
"use strict";
const { existsSync, readFileSync } = require("node:fs");
const Module = require("node:module");
const { shorten } = require("../frames");
const { isGuarded } = require("../postgres/native");
const { warn } = require("./warnings");

const buildTools = /\/node_modules\/(@(rolldown|rollup|swc|unrs|oxc-[\w-]+|parcel|next|nx|tailwindcss)\/|lightningcss)/;
/** Strings of a binary that imports connect(), or links to a database's client library. */
const signs = ["\0connect\0", "\0libpq.", "\0libhiredis", "\0libmysqlclient", "\0libmariadb", "\0libodbc"];
/** @type {Set<string>} */
const seen = new Set();

function warnOfAddons() {
  for (const [file, addon] of Object.entries(Reflect.get(Module, "_cache"))) {
    if (!file.endsWith(".node") || seen.has(file)) continue;
    seen.add(file);
    if (buildTools.test(file) || isGuarded(addon) || !existsSync(file)) continue;
    const binary = readFileSync(file);
    if (!signs.some((sign) => binary.includes(sign))) continue;
    warn(`the native addon ${shorten(file)} can open its own connections, which Lockstep cannot keep from real servers`);
  }
}

module.exports = { warnOfAddons };
