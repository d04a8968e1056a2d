// The setup file of Vitest and Jest. For node:test, the test file loads it.
"use strict";
const { declareHooks } = require("./hooks");

if (process.env.FILE_HOOKS) declareHooks(globalThis.describe ? globalThis : require("node:test"), process.env.FILE_HOOKS);
