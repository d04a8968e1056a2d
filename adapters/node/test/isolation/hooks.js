// Each kind of hook that a runner has. A label begins with whom the hook runs for.
"use strict";
const { close, use } = require("./servers");

/** @type {(api: any, suite: string) => void} */
function declareHooks(api, suite) {
  const { before, after, beforeAll = before, afterAll = after, beforeEach, afterEach, aroundAll, aroundEach, vi } = api;
  const ofSuite = (kind) => use(`${suite}:${kind}`);
  const ofTest = (context, kind) => {
    const name = context?.task?.name ?? context?.name ?? api.expect.getState().currentConcurrentTestName?.() ?? api.expect.getState().currentTestName;
    return use(`${name.endsWith("ordinary") && suite === "both" ? "ordinary" : "application"}:${kind}`);
  };
  const last = (kind) => ofSuite(kind).then(close);

  afterAll(() => last("afterAll"));
  if (vi) {
    beforeAll(() => ofSuite("beforeAll").then(() => () => last("cleanupAll")));
    beforeEach(async ({ task, onTestFinished }) => {
      onTestFinished(() => ofTest({ task }, "onTestFinished"));
      await ofTest({ task }, "beforeEach");
      return () => ofTest({ task }, "cleanupEach");
    });
    afterEach(({ task }) => ofTest({ task }, "afterEach"));
    aroundEach?.((run, { task }) => ofTest({ task }, "aroundEach").then(() => run()).then(() => ofTest({ task }, "aroundEach")));
    aroundAll?.((run) => ofSuite("aroundAll").then(() => run()).then(() => last("aroundAll")));
    // eslint-disable-next-line no-empty-pattern -- Vitest reads the pattern.
    const fixture = ({}, provide) => ofSuite("fixture").then(() => provide(1)).then(() => last("fixture"));
    if (aroundAll && suite !== "application:nested") api.test.extend({ data: [fixture, { scope: "file" }] }).beforeAll(({ data }) => void data);
    return;
  }
  beforeAll(() => ofSuite("beforeAll"));
  if (before) {
    beforeEach((t) => ofTest(t, "beforeEach").then(() => t.after(() => ofTest(t, "t.after"))));
    afterEach((t, done) => void ofTest(t, "afterEach").then(done));
    return;
  }
  beforeEach(function* () {
    yield ofTest(undefined, "beforeEach");
  });
  afterEach((done) => void ofTest(undefined, "afterEach").then(done));
}

module.exports = { declareHooks, use };
