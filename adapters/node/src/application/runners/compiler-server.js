// The simulated processes ask the test runner what an import means and how a file is compiled: only it knows its configuration.
// A question is a line of JSON, [method, ...arguments], and its answer one with `value` or `error`.
// The socket is an abstract one, so that no signal can leave a file behind. Any user can connect to it, and so the first line is a token.
"use strict";
const { randomUUID } = require("node:crypto");
const { once } = require("node:events");
const net = require("node:net");
const { createInterface } = require("node:readline");

/** @typedef {{code: string, map: import("node:module").SourceMapPayload, isModule: boolean}} Output */
/**
 * @typedef {object} Compiler
 * @property {(specifier: string, importer: string, way: "require" | "import") => Promise<string | undefined>} resolve
 * @property {(file: string) => Promise<Output>} compile
 */
/** @typedef {{path: string, token: string}} Address */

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

  /** @type {(socket: net.Socket, token: string) => void} */
  #serve(socket, token) {
    const ignore = () => {}; // A child may be ended at any time.
    /** @type {string | undefined} */
    let firstLine;
    createInterface(socket.on("error", ignore)).on("error", ignore).on("line", async (question) => {
      if ((firstLine ??= question) !== token) return void socket.destroy();
      if (question === token) return void socket.write("{}\n");
      if (!this.#answers.has(question)) this.#answers.set(question, this.#compute(question));
      socket.write(`${JSON.stringify(await this.#answers.get(question))}\n`);
    });
  }

  /** @type {<T>(action: (address: Address) => Promise<T>) => Promise<T>} */
  async during(action) {
    const address = { path: `\0lockstep-${randomUUID()}`, token: randomUUID() };
    const server = net.createServer((socket) => this.#serve(socket, address.token));
    try {
      await once(server.listen(address.path), "listening");
      return await action(address);
    } finally {
      server.close();
    }
  }
}

module.exports = { CompilerServer };
