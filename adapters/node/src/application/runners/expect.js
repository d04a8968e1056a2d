// The runner's own `expect` and `assert` in a simulated process.
"use strict";
const { types } = require("node:util");
const { refuse } = require("../../errors");
const { ownFrames } = require("../frames");
const { currentProcess } = require("../process");

/** These leave their verdict to the runner, which would never learn of it. */
const needsRunner = /^(soft|poll|assertions|hasAssertions|(to|match)\w*Snapshot)$/;

/**
 * As with node:assert, an assertion of the test file counts even if the application catches its error.
 * @param {Function} assertion
 * @param {string} testFile
 */
function watched(assertion, testFile) {
  /** @type {WeakMap<object, object>} */
  const targets = new WeakMap();

  /** @type {(step: () => any, frames: import("../frames").Frame[]) => unknown} */
  function follow(step, frames) {
    const onFailure = (/** @type {unknown} */ error) => {
      if (frames[0]?.file === testFile) currentProcess()?.onError(error, frames);
      throw error;
    };
    let link;
    try {
      link = step();
    } catch (error) {
      onFailure(error);
    }
    if (types.isPromise(link)) return link.catch(onFailure);
    if (Object(link) !== link || "asymmetricMatch" in link) return link;
    return chain(link, () => frames);
  }

  /** @type {(link: any, frames: () => import("../frames").Frame[]) => any} */
  function chain(link, frames) {
    const proxy = new Proxy(link, {
      apply: (_, self, args) => follow(() => Reflect.apply(link, targets.get(self) ?? self, args), frames()),
      get(_, key) {
        if (typeof key === "symbol" || key === "prototype" || key === "constructor") return link[key];
        if (needsRunner.test(key)) refuse(`expect's ${key}() does not work in a simulated process: use a plain expect(…) with a matcher such as toEqual()`);
        if (/^to[A-Z]/.test(key) && key !== "toJSON" && !(key in link)) {
          refuse(`expect has no matcher ${key}() in a simulated process, where no setup file runs: import the file that adds it`);
        }
        return follow(() => link[key], frames());
      },
    });
    targets.set(proxy, link);
    return proxy;
  }

  return chain(assertion, ownFrames);
}

module.exports = { watched };
