// The same text for equal data in any process. It runs no getter, trap or other code of the user.
"use strict";
const { createHash } = require("node:crypto");
const { types } = require("node:util");

const maxLength = 200;
const maxDepth = 20;

/** @param {string} text */
function abridged(text) {
  if (text.length <= maxLength) return text;
  return `${text.slice(0, maxLength / 2).replace(/[\ud800-\udbff]$/, "")}... #${createHash("sha256").update(text).digest("hex").slice(0, 16)}`;
}

/** @type {(value: object | null, key: string) => any} */
const ownValue = (value, key) => (value && !types.isProxy(value) ? Object.getOwnPropertyDescriptor(value, key)?.value : undefined);

/**
 * An object with methods or accessors is a service, not data: it may have state that no assertion looks at.
 * @type {(value: any, parents?: unknown[]) => string}
 */
function render(value, parents = []) {
  if (typeof value === "string") return abridged(JSON.stringify(value));
  if (Object(value) !== value) return typeof value === "bigint" ? `${value}n` : String(value);
  if (typeof value === "function") return "<function>";
  if (types.isProxy(value)) return "<Proxy>";
  if (parents.includes(value) || parents.length > maxDepth) return "...";
  const inner = (/** @type {unknown} */ item) => render(item, [...parents, value]);
  /** @type {(open: string, items: string[], close: string) => string} */
  const list = (open, items, close) => abridged(open + items.join(", ") + close);
  if (types.isDate(value)) return `Date(${Date.prototype.getTime.call(value)})`;
  if (types.isUint8Array(value)) return list("Buffer(", [Buffer.prototype.toString.call(value, "hex")], ")");
  if (types.isSet(value)) return list("Set {", Array.from(Set.prototype.values.call(value), inner).sort(), "}");
  if (types.isMap(value)) return list("Map {", Array.from(Map.prototype.entries.call(value), (pair) => pair.map(inner).join(" => ")).sort(), "}");
  if (Array.isArray(value)) return list("[", Object.keys(value).map((key) => inner(ownValue(value, key))), "]");
  const prototype = Object.getPrototypeOf(value);
  const properties = Object.entries(Object.getOwnPropertyDescriptors(value));
  if ((prototype && prototype !== Object.prototype) || properties.some(([, it]) => it.get || typeof it.value === "function")) {
    const name = ownValue(ownValue(prototype, "constructor"), "name");
    return `<${(typeof name === "string" && name) || "Object"}>`;
  }
  return list("{", properties.map(([key, property]) => `${key}: ${inner(property.value)}`).sort(), "}");
}

module.exports = { abridged, render };
