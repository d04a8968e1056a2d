// A handler stands for another machine, but runs in the calling process. This keeps the two apart.
"use strict";
const { AsyncLocalStorage } = require("node:async_hooks");
const { refuse } = require("../../errors");

/** @type {AsyncLocalStorage<{recorder: string, number: number, draws: number}>} */
const storage = new AsyncLocalStorage();

const handlerAdvice = "A handler of sim.http() must depend only on its request and the earlier ones: use request.number, or its own calls()";

/** The request whose handler the running code belongs to. */
const currentHandler = () => storage.getStore();

/** @type {<T>(recorder: string, number: number, action: () => T) => T} */
const asHandler = (recorder, number, action) => storage.run({ recorder, number, draws: 0 }, action);

/** @param {string} what */
function refuseInHandler(what) {
  const handler = currentHandler();
  if (handler) refuse(`the handler of ${handler.recorder} uses ${what}. ${handlerAdvice}`);
}

module.exports = { asHandler, currentHandler, handlerAdvice, refuseInHandler };
