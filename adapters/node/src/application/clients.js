// Observes ioredis and node-redis. They queue commands, so the stack of a write does not tell who issued it.
"use strict";
const Module = require("node:module");
const { ownFrames } = require("./frames");

/** @typedef {import("./frames").Frame} Frame */
/**
 * @typedef {object} Observer
 * @property {(args: unknown[], frames: Frame[]) => ((error?: unknown) => void) | void} issued may return a listener for the reply
 * @property {() => Frame[]} [frames] those that it wants; by default the user's
 * @property {(frames: Frame[]) => void} [connects]
 * @property {(file: string, exports: unknown) => void} [loaded] for each module that Node.js itself loads
 */

const createdAt = Symbol("frames");

/**
 * @param {any} owner
 * @param {string} name
 * @param {(self: any, ...args: any[]) => void} listener
 */
function before(owner, name, listener) {
  const original = owner?.[name];
  if (typeof original !== "function") return;
  owner[name] = function (/** @type {unknown[]} */ ...args) {
    listener(this, ...args);
    return original.apply(this, args);
  };
}

/**
 * A stack trace costs more than the rest of a command, and CLIENT is part of every handshake.
 * @param {any} command of ioredis
 */
const noteFrames = (command, frames = ownFrames) => (command[createdAt] = command.name === "client" ? [] : frames());

/** @type {(prototype: any, observer: Observer) => void} */
function observeIoredis(prototype, observer) {
  before(prototype, "connect", () => observer.connects?.(ownFrames()));
  before(prototype, "sendCommand", (_, command) => {
    const frames = command[createdAt];
    if (!frames) return; // It is sent again, from a queue.
    command[createdAt] = undefined;
    const settled = observer.issued([command.name, command.args[0]], frames);
    if (!settled) return;
    // A reaction to the command's promise would hide an unhandled rejection.
    before(command, "resolve", () => settled());
    before(command, "reject", (_, error) => settled(error));
  });
}

/** @type {(prototype: any, observer: Observer) => void} */
function observeNodeRedis(prototype, observer) {
  const addCommand = prototype?.addCommand;
  if (!addCommand) return;
  prototype.addCommand = function (/** @type {unknown[]} */ args, /** @type {unknown[]} */ ...rest) {
    const settled = observer.issued(args, (observer.frames ?? ownFrames)());
    /** @type {Promise<unknown>} */
    const reply = addCommand.call(this, args, ...rest);
    if (!settled) return reply;
    reply.then(() => settled(), settled);
    return reply.then(); // Its rejection is still unhandled.
  };
}

/** @param {Observer} observer */
function observeClients(observer) {
  /** @param {NodeJS.Module} module */
  const observe = ({ filename, exports }) => {
    observer.loaded?.(filename, exports);
    const prototype = () => (exports.default ?? exports).prototype;
    if (/\/built\/redis(\/index)?\.js$/i.test(filename)) observeIoredis(prototype(), observer);
    if (/\/built\/command\.js$/i.test(filename)) before(prototype(), "initPromise", (command) => noteFrames(command, observer.frames));
    if (/\/client\/commands-queue\.js$/.test(filename)) observeNodeRedis(prototype(), observer);
  };
  for (const module of Object.values(require.cache)) if (module?.loaded) observe(module);
  const prototype = /** @type {NodeJS.Module & {load(...args: unknown[]): void}} */ (Module.prototype);
  const { load } = prototype;
  prototype.load = function (...args) {
    load.apply(this, args);
    observe(this);
  };
}

module.exports = { observeClients };
