"use strict";
const { inspect } = require("node:util");
const { currentHandler } = require("./http/handler");
const { decode, encode } = require("./values");

/** Recorders and their functions. */
const parts = new WeakSet();

/** @param {object} value */
const isRecorder = (value) => parts.has(value);

/** @param {unknown} value */
const show = (value) =>
  typeof value === "string" ? JSON.stringify(value) : inspect(value, { breakLength: Infinity, compact: true }).split("\n")[0];

/**
 * @param {import("./sim").Host} host
 * @param {string} name
 * @param {new (message: string) => Error} Failure
 * @returns {import("../../test").Recorder}
 */
function createRecorder(host, name, Failure) {
  /** @param {any[]} args */
  function record(...args) {
    const options = Object(args.at(-1));
    if (args.length > 1 && /^idempotency(K|_k)ey$/.test(Object.keys(options).join())) args.pop();
    const given = options.idempotencyKey ?? options.idempotency_key ?? null;
    let value, key;
    try {
      value = encode(args);
      key = given === null || given === "" ? undefined : encode(given);
    } catch (error) {
      return host.refuse(`${name} cannot record ${/** @type {Error} */ (error).message}: pass it data`);
    }
    return host.request({ do: "record", recorder: name, value, text: args.map(show).join(", "), key }).then(({ failed, number }) => {
      if (failed) throw new Failure(`${name} failed (a simulated fault)`);
      return number;
    });
  }

  parts.add(record);
  return Object.assign(createReaders(host, name, (args) => args), { record });
}

/**
 * @param {import("./sim").Host} host
 * @param {string} name
 * @param {(value: any, index: number) => unknown[]} argsOf a recorded value
 * @returns {Omit<import("../../test").Recorder, "record">}
 */
function createReaders(host, name, argsOf) {
  /**
   * @template T
   * @param {"calls" | "log"} method
   * @param {(args: unknown[], records: import("../protocol").Records, index: number) => T} convert
   */
  function reader(method, convert) {
    // An assertion on the length of the function or its promise could pass for any effects.
    const length = { get: () => host.refuse(`${method} is an async function: write (await ${name}.${method}()).length`) };
    const read = () => {
      /** @type {Promise<import("../protocol").Records>} */
      const reply = host.request({ do: "read", recorder: name, log: method === "log", earlier: Boolean(currentHandler()) });
      const visible = (currentHandler()?.number ?? Infinity) - 1;
      const effects = reply.then((records) =>
        records.values.slice(0, visible).map((value, index) => convert(argsOf(decode(value), index), records, index)),
      );
      return Object.defineProperties(effects, { length });
    };
    return Object.defineProperties(read, { length });
  }

  const recorder = {
    calls: reader("calls", (args) => (args.length === 1 ? args[0] : args)),
    log: reader("log", (args, records, index) => ({ args, process: records.processes[index], time: records.times_us[index] / 1000 })),
  };
  for (const part of [recorder, ...Object.values(recorder)]) parts.add(part);
  return recorder;
}

module.exports = { createReaders, createRecorder, isRecorder };
