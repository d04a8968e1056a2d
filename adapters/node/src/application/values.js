// Copies recorded values between processes. The bytes of v8.serialize depend on how V8 happens to store a value.
"use strict";
const { types } = require("node:util");

/**
 * @param {any} value
 * @param {unknown[]} parents
 * @returns {unknown} a string, a boolean, null, or a type with its content
 */
function tag(value, parents) {
  const type = typeof value;
  if (value === null || type === "string" || type === "boolean") return value;
  if (type === "number" || type === "bigint" || type === "undefined") return [type, String(value)];
  if (type !== "object") throw new TypeError(`a ${type}`);
  if (types.isPromise(value)) throw new TypeError("a promise");
  if (parents.includes(value)) throw new TypeError("a circular structure");
  const all = (/** @type {Iterable<unknown>} */ items) => Array.from(items, (item) => tag(item, [...parents, value]));
  if (types.isDate(value)) return ["Date", String(value.getTime())];
  if (types.isUint8Array(value)) return ["Buffer", Buffer.from(value).toString("base64")];
  if (value instanceof Error) return ["Error", all(Object.entries({ ...value, name: value.name, message: value.message }))];
  if (Array.isArray(value)) return ["Array", all(value)];
  if (value instanceof Set) return ["Set", all(value)];
  if (value instanceof Map) return ["Map", all(value)];
  if (value instanceof URLSearchParams || value instanceof RegExp) return String(value);
  if (typeof value.toJSON === "function") return all([value.toJSON()])[0];
  return ["Object", all(Object.entries(value))];
}

/** @type {Record<string, (content: any) => unknown>} */
const revivers = {
  number: Number,
  bigint: BigInt,
  undefined: () => undefined,
  Date: (time) => new Date(Number(time)),
  Buffer: (text) => Buffer.from(text, "base64"),
  Error: (entries) => Object.assign(new Error(), revivers.Object(entries)),
  Array: (items) => items.map(revive),
  Set: (items) => new Set(items.map(revive)),
  Map: (entries) => new Map(entries.map(revive)),
  Object: (entries) => Object.fromEntries(entries.map(revive)),
};

/** @type {(tagged: unknown) => any} */
const revive = (tagged) => (Array.isArray(tagged) ? revivers[tagged[0]](tagged[1]) : tagged);

/** @param {unknown} value */
const encode = (value) => JSON.stringify(tag(value, []));

/** @param {string} text */
const decode = (text) => revive(JSON.parse(text));

module.exports = { decode, encode };
