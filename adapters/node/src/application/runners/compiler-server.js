// The simulated processes ask the test runner what an import means and how a file is compiled: only it knows its configuration.
// A question is a line of JSON, [method, ...arguments], and its answer one with `value` or `error`.
"use strict";
const { once } = require("node:events");
const { mkdtempSync, rmSync } = require("node:fs");
const net = require("node:net");
const { tmpdir } = require("node:os");
const { createInterface } = require("node:readline");

/** @typedef {{code: string, map: import("node:module").SourceMapPayload, isModule: boolean}} Output */
/**
 * @typedef {object} Compiler
 * @property {(specifier: string, importer: string, way: "require" | "import") => Promise<string | undefined>} resolve
 * @property {(file: string) => Promise<Output>} compile
 */

/** The path of a socket has about 100 bytes at most. */
const longestFolder = 70;

class CompilerServer {
  /** @type {Map<string, Promise<object>>} for all searches of a test file */
  #answers = new Map();
  #compiler;

  /** @param {Compiler} compiler */
  constructor(compiler) {
    this.#compiler = compiler;
  }

  /** @param {string} question */
  async #compute(question) {
    try {
      const [method, ...args] = JSON.parse(question);
      return { value: await Reflect.get(this.#compiler, method)(...args) };
    } catch (error) {
      return { error: Object(error).message };
    }
  }

  /** @param {net.Socket} socket */
  #serve(socket) {
    const ignore = () => {}; // A child may be ended at any time.
    createInterface(socket.on("error", ignore)).on("error", ignore).on("line", async (question) => {
      if (!this.#answers.has(question)) this.#answers.set(question, this.#compute(question));
      socket.write(`${JSON.stringify(await this.#answers.get(question))}\n`);
    });
  }

  /** @type {<T>(action: (socket: string) => Promise<T>) => Promise<T>} */
  async during(action) {
    const folder = mkdtempSync(`${Buffer.byteLength(tmpdir()) > longestFolder ? "/tmp" : tmpdir()}/lockstep-`);
    const server = net.createServer((socket) => this.#serve(socket));
    try {
      await once(server.listen(`${folder}/compiler`), "listening");
      return await action(`${folder}/compiler`);
    } finally {
      server.close();
      rmSync(folder, { recursive: true, force: true });
    }
  }
}

module.exports = { CompilerServer };
