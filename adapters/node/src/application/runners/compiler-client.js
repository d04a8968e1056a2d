// Asks compiler-server.js. Loading a module is synchronous and sockets are not, so another thread has the connection.
"use strict";
const { SourceMap } = require("node:module");
const { MessageChannel, Worker, receiveMessageOnPort } = require("node:worker_threads");
const { fail } = require("../../errors");
const { shorten, sourceMaps } = require("../frames");

/**
 * @param {import("./compiler-server").Address} address
 * @param {string[]} substituted modules that are no files here
 * @returns {Omit<import("../../sources").Toolchain, "hoist">}
 */
function connectToCompiler(address, substituted) {
  const { port1, port2: port } = new MessageChannel();
  const answers = new Int32Array(new SharedArrayBuffer(4));
  new Worker(require.resolve("./compiler-thread"), { workerData: { ...address, port, answers }, transferList: [port], execArgv: [], env: {} }).unref();
  let questions = 1;
  Atomics.wait(answers, 0, 0); // for the answer to the token: once an addon is loaded, no thread can connect
  receiveMessageOnPort(port1);

  /** @type {(file: string, reason: string) => never} */
  const refuseFile = (file, reason) => fail(`${shorten(file)} cannot be compiled for the simulated processes: ${reason}`);

  /** @type {(file: string, question: string[]) => any} */
  function ask(file, question) {
    port1.postMessage(JSON.stringify(question));
    while (Atomics.load(answers, 0) === questions) Atomics.wait(answers, 0, questions);
    questions++;
    const { value, error } = JSON.parse(receiveMessageOnPort(port1)?.message);
    return error ? refuseFile(file, error) : value;
  }

  return {
    resolve: (specifier, importer, way) => (substituted.includes(specifier) ? specifier : ask(importer, ["resolve", specifier, importer, way])),
    compile(file) {
      if (/\.([cm]?js|json)$/.test(file)) return undefined;
      if (!/\.([cm]?ts|[jt]sx)$/.test(file)) refuseFile(file, "they import only JavaScript, TypeScript and JSON. Read it with node:fs");
      const output = ask(file, ["compile", file]);
      sourceMaps.set(file, new SourceMap(output.map));
      return output;
    },
  };
}

module.exports = { connectToCompiler };
