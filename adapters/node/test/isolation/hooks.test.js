// tests/program/node_isolation_test.sh runs this folder in each runner. All tests here share their clients.
"use strict";
const { test } = require("lockstep-adapter/test");
const { api, body, isRunner } = require("./support");

const { declareHooks, use } = isRunner ? require("./hooks") : {};
const { close } = isRunner ? require("./servers") : {};
if (isRunner && api.before) require("./setup");

/** @type {(name: string, declare: () => void) => void} */
const concurrently = (name, declare) => (api.before ? api.describe(name, { concurrency: true }, declare) : (api.describe.concurrent ?? api.describe)(name, declare));

concurrently("outer", () => {
  api.describe("with clients that its hooks open", () => {
    (api.before ?? (isRunner ? api.beforeAll : () => {}))(close);
    test("first application", body);
  });
  for (const name of ["one", "another"]) (api.it.concurrent ?? api.it)(`${name} ordinary`, () => use("ordinary:test"));
  api.describe("with clients that are connected", () => {
    if (isRunner) declareHooks(api, "application:nested");
    test("second application", body);
  });
  api.it("last ordinary", () => use("ordinary:test"));
});
