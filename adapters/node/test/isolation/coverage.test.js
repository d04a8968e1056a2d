"use strict";
const { test } = require("lockstep-adapter/test");
const assert = require("node:assert/strict");
const { api, body, isRunner } = require("./support");

assert.equal(Boolean(process.env.NODE_V8_COVERAGE), isRunner);

api.it("an ordinary test before", () => {});
test("application", body);
api.it("an ordinary test after", () => {});
