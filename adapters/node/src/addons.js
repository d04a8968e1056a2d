// Work that a native addon gives to another thread takes no virtual time: its process waits until that work has called back.
"use strict";
const { AsyncResource, asyncWrapProviders, createHook } = require("node:async_hooks");
const { readFileSync } = require("node:fs");
const { fail, wording } = require("./errors");
const { loader, running } = require("./process");

const patienceMs = 20000;
const { now } = Date;
/** @type {Map<number, {type: string, place: string, since: number}>} by async id */
const pending = new Map();

/** @param {string} type of an async resource */
const isOfNode = (type) => type in asyncWrapProviders || /^(TickObject|Timeout|Immediate|Microtask)$/.test(type);

const hook = createHook({
  init(id, type, trigger, resource) {
    if (isOfNode(type) || resource instanceof AsyncResource || running.process === loader) return;
    pending.set(id, { type, place: wording.place(), since: now() });
  },
  after: (id) => void pending.delete(id),
});

/** The hook slows every promise down, so only an addon that can start such work turns it on. */
function installAddons() {
  const { dlopen } = process;
  process.dlopen = (...args) => {
    dlopen.apply(process, args);
    const binary = readFileSync(args[1]);
    if (["napi_create_async_work", "uv_queue_work"].some((symbol) => binary.includes(symbol))) hook.enable();
  };
}

function isAddonWorking() {
  for (const { type, place, since } of pending.values()) {
    if (now() - since > patienceMs) fail(`${place}a native addon (${type}) waits for something outside the simulation`);
  }
  return pending.size > 0;
}

module.exports = { installAddons, isAddonWorking };
